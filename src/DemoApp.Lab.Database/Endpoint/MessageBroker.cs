using System.Runtime.InteropServices;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Links;
using DemoApp.Lab.Database.Resp;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>The three namespaces of pub/sub.</summary>
internal enum ChannelKind
{
    Plain,
    Pattern,
    Shard,
}

/// <summary>Delivers published messages to the subscribers of one cluster. It is thread-safe.</summary>
internal sealed class MessageBroker
{
    private readonly Dictionary<byte[], HashSet<Conversation>>[] subscribers =
        [new(ByteKeys.Instance), new(ByteKeys.Instance), new(ByteKeys.Instance)];

    private readonly Lock gate = new();

    /// <summary>Adds or removes a subscriber. The messages that it got until now go to its replies, ahead of the confirmation.</summary>
    public void SetSubscribed(Conversation client, ChannelKind kind, byte[] channel, bool isSubscribed)
    {
        lock (gate)
        {
            client.Output.MergeMessages();
            var channels = subscribers[(int)kind];
            if (isSubscribed)
            {
                (CollectionsMarshal.GetValueRefOrAddDefault(channels, channel, out _) ??= []).Add(client);
            }
            else if (channels.TryGetValue(channel, out var clients) && clients.Remove(client) && clients.Count == 0)
            {
                channels.Remove(channel);
            }
        }
    }

    /// <param name="onDelivered">Runs before any later message is delivered.</param>
    /// <returns>The number of subscriptions that got the message.</returns>
    public int Publish(ChannelMessage published, Action? onDelivered = null)
    {
        var (kind, channel, message) = (published.IsSharded ? ChannelKind.Shard : ChannelKind.Plain, published.Channel, published.Payload);
        lock (gate)
        {
            var count = subscribers[(int)kind].TryGetValue(channel, out var clients)
                ? Deliver(clients, kind == ChannelKind.Shard ? "smessage" : "message", [channel, message])
                : 0;
            foreach (var (pattern, listeners) in subscribers[(int)ChannelKind.Pattern])
            {
                if (kind == ChannelKind.Plain && Glob.IsMatch(pattern, channel))
                {
                    count += Deliver(listeners, "pmessage", [pattern, channel, message]);
                }
            }

            onDelivered?.Invoke();
            return count;
        }
    }

    /// <summary>Implements PUBSUB.</summary>
    public RespValue Describe(byte[][] args)
    {
        var subcommand = args[1].ToText().ToUpperInvariant();
        var channels = subscribers[(int)(subcommand.StartsWith("SHARD", StringComparison.Ordinal) ? ChannelKind.Shard : ChannelKind.Plain)];
        lock (gate)
        {
            return (subcommand, args.Length) switch
            {
                ("CHANNELS" or "SHARDCHANNELS", <= 3) =>
                    Reply.Bulks(channels.Keys.Where(channel => args.Length == 2 || Glob.IsMatch(args[2], channel))),
                ("NUMSUB" or "SHARDNUMSUB", _) => Reply.Array([.. args[2..].SelectMany(channel =>
                    new[] { Reply.Bulk(channel), Reply.Integer(channels.GetValueOrDefault(channel)?.Count ?? 0) })]),
                ("NUMPAT", 2) => Reply.Integer(subscribers[(int)ChannelKind.Pattern].Count),
                _ => Subcommands.AnswerOther(args, "CHANNELS NUMPAT NUMSUB SHARDCHANNELS SHARDNUMSUB"),
            };
        }
    }

    private static int Deliver(HashSet<Conversation> clients, string type, byte[][] parts)
    {
        var message = new RespValue((byte)'>', null, [Reply.Text(type), .. parts.Select(Reply.Bulk)]);
        foreach (var client in clients)
        {
            if (!client.Output.TryPush(message, client.Protocol))
            {
                client.Kill();
            }
        }

        return clients.Count;
    }
}
