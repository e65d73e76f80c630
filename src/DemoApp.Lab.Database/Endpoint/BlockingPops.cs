using System.Globalization;
using System.Text;
using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Writing;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>
/// Pops that wait: tried without waiting, and again whenever one of their keys was written to, at whatever site, until the time is over. The
/// client gets nothing else meanwhile; what it sends is kept.
/// </summary>
internal sealed class BlockingPops(Conversation client)
{
    /// <summary>The table refuses them, because they must not reach the writer as they are; in a transaction they stay refused.</summary>
    public static bool Takes(CommandInfo command) => BlockingPop.GetMinArguments(command.Name) > 0;

    public async ValueTask AnswerAsync(CommandInfo command, byte[][] args)
    {
        if (args.Length < BlockingPop.GetMinArguments(command.Name))
        {
            client.Error($"ERR wrong number of arguments for '{command.Name.ToLowerInvariant()}' command");
            return;
        }

        var pop = BlockingPop.Parse(command.Name, args);
        if (!double.TryParse(Encoding.ASCII.GetString(pop.Timeout), NumberStyles.Float, CultureInfo.InvariantCulture, out var seconds))
        {
            client.Error("ERR timeout is not a float or out of range");
            return;
        }

        if (!(seconds >= 0 && seconds < 1e9))
        {
            client.Error(seconds < 0 ? "ERR timeout is negative" : "ERR timeout is out of range");
            return;
        }

        var started = client.Context.Time.GetTimestamp();
        while (true)
        {
            using var written = client.Live.Writer.Keys.WaitFor(pop.Keys);
            if (await PopAsync(pop))
            {
                return;
            }

            var passed = client.Context.Time.GetElapsedTime(started);
            var left = seconds == 0 ? Timeout.InfiniteTimeSpan : TimeSpan.FromSeconds(seconds) - passed;
            if (seconds > 0 && left <= TimeSpan.Zero)
            {
                client.Replies.Append(client.Protocol == 3 ? "_\r\n"u8 : "*-1\r\n"u8);
                return;
            }

            await client.Output.FlushAsync();
            if (!await client.ListenAsync(written.Task.WaitAsync(left, client.Context.Time, client.Ended)))
            {
                throw new OperationCanceledException("The client left.");
            }

            client.Ended.ThrowIfCancellationRequested();
        }
    }

    /// <summary>One try over all keys; true when it was answered.</summary>
    private async ValueTask<bool> PopAsync(BlockingPop pop)
    {
        foreach (var (command, key) in pop.Attempts)
        {
            // In RESP2 the member and the score of a sorted set are in one flat array.
            client.Job.Protocol = key is null ? client.Protocol : 2;
            client.Job.Commands.Add(new WriteCommand(CommandTable.Find(command[0]), command));
            client.Live.Writer.Add(client.Job);
            try
            {
                await client.Job.WaitAsync();
                if (Answer(client.Job.Replies.Span, key))
                {
                    return true;
                }
            }
            finally
            {
                client.Job.Reset();
            }
        }

        return false;
    }

    private bool Answer(ReadOnlySpan<byte> reply, byte[]? key)
    {
        var at = 0;
        if (!RespReader.TryRead(reply, ref at, out var value) || value.IsNull || value.Items is [])
        {
            return false;
        }

        if (key is null || value.IsError)
        {
            client.Replies.Append(reply);
            return true;
        }

        byte[][] popped = value.Bytes is { } element ? [element] : [.. value.Items!.Select(item => item.Bytes!)];
        client.Replies.Append(popped.Length == 1 ? "*2\r\n"u8 : "*3\r\n"u8);
        client.AppendBulk(key);
        client.AppendBulk(popped[0]);
        if (popped is [_, var score])
        {
            if (client.Protocol == 3)
            {
                client.Replies.Append([(byte)',', .. score, .. "\r\n"u8]);
            }
            else
            {
                client.AppendBulk(score);
            }
        }

        return true;
    }
}
