using System.Buffers;
using System.Text;
using DemoApp.Lab.Database;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Commands;
using Xunit;
using CommandTable = DemoApp.Lab.Database.Commands.CommandTable;
using Effect = DemoApp.Lab.Database.ActiveActive.Effect;
using StampClock = DemoApp.Lab.Database.ActiveActive.StampClock;

namespace DemoApp.Lab.Tests.Database.Commands;

/// <summary>A site with a real node: commands are executed on it and become effects, effects of others become commands.</summary>
internal sealed class NodeSite : IDisposable
{
    private readonly MemoryNode node = new();
    private readonly ArrayBufferWriter<byte> toNode = new();
    private readonly NodeView view;
    private readonly Author author;

    public NodeSite(string name)
    {
        view = new NodeView(toNode);
        Replica = new Replica(ReplicaId.Of(name, "node"), new StampClock(TimeProvider.System));
        author = new Author(Replica, view);
    }

    public Replica Replica { get; }

    /// <summary>Effects that the other site has not yet.</summary>
    public List<Effect> Unsent { get; } = [];

    public RespValue Do(params string[] words) => Do(words.Select(Encoding.UTF8.GetBytes).ToArray());

    public RespValue Do(byte[][] command)
    {
        var info = CommandTable.Find(command);
        if (info.Kind == CommandKind.Refused)
        {
            return new RespValue((byte)'-', Encoding.UTF8.GetBytes(info.Refusal!), null);
        }

        if (info.Rule is not { } rule)
        {
            return node.Ask(command);
        }

        var finds = rule.Search(command) is { } search && node.Ask(search) is not { Items: [] };
        if (!finds && rule.Waits(command, Replica) && rule.Answer(command, author) is { } answer)
        {
            Unsent.AddRange(author.Take());
            Flush();
            return answer;
        }

        var before = rule.Before(command);
        var after = rule.After(command);
        byte[][][] all = [.. before, command, .. after];
        var replies = Array.ConvertAll(all, node.Ask);
        var reply = replies[before.Count];
        if (!reply.IsError)
        {
            rule.Derive(new WriteOutcome(command, reply, replies[..before.Count], replies[(before.Count + 1)..]), author);
        }
        else
        {
            rule.Fail(command, author);
        }

        Unsent.AddRange(author.Take());
        Flush();
        return reply;
    }

    public void Receive(List<Effect> effects)
    {
        foreach (var effect in effects)
        {
            Replica.Apply(effect, view);
        }

        effects.Clear();
        Flush();
    }

    /// <summary>Every key as the node tells it, in order.</summary>
    public Task<string> DumpAsync() => DumpAsync(question => Task.FromResult(node.Ask(question)));

    public static async Task<string> DumpAsync(Func<byte[][], Task<RespValue>> ask)
    {
        var lines = new List<string>();
        foreach (var name in RandomCommands.AllKeys)
        {
            var key = Encoding.UTF8.GetBytes(name);
            var type = (await ask(["TYPE"u8.ToArray(), key])).Text;
            if (type == "none")
            {
                continue;
            }

            byte[][] question = type switch
            {
                "string" => ["GET"u8.ToArray(), key],
                "hash" => ["HGETALL"u8.ToArray(), key],
                "set" => ["SMEMBERS"u8.ToArray(), key],
                "list" => ["LRANGE"u8.ToArray(), key, "0"u8.ToArray(), "-1"u8.ToArray()],
                _ => ["ZRANGE"u8.ToArray(), key, "0"u8.ToArray(), "-1"u8.ToArray(), "WITHSCORES"u8.ToArray()],
            };
            var value = await ask(question);
            var until = (await ask(["PEXPIRETIME"u8.ToArray(), key])).Text;
            lines.Add($"{name} {type} {Show(type, value)} {until}");
        }

        return string.Join('\n', lines.Order(StringComparer.Ordinal));
    }

    public void Dispose() => node.Dispose();

    private static string Show(string type, RespValue value)
    {
        if (value.Items is { } items)
        {
            var texts = items.Select(item => item.Text).ToList();
            if (type == "list")
            {
                return string.Join(' ', texts);
            }

            var entries = type == "set" ? texts : texts.Chunk(2).Select(pair => string.Join('=', pair));
            return string.Join(' ', entries.Order(StringComparer.Ordinal));
        }

        // The same registers may be packed in two ways.
        return HyperLogLogBytes.Read(value.Bytes) is { } registers ? Convert.ToHexString(registers.Where(register =>
            register > 0).ToArray()) : value.Bytes!.Any(b => b is < 32 or > 126) ? Convert.ToHexString(value.Bytes!) : value.Text;
    }

    private void Flush()
    {
        var replies = node.Run(toNode.WrittenSpan);
        Assert.Equal(view.Commands, replies.Count);
        replies.ForEach(reply => reply.ThrowIfError());
        view.Reset();
        toNode.ResetWrittenCount();
    }
}
