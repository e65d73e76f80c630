using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Writing;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>Answers a client's commands in order. Consecutive reads, writes and scripts run as one job, and the rest singly.</summary>
internal sealed class Pipeline(Conversation client, ReceiveBuffer received)
{
    private const int MaxCommands = 256;
    private const int LargeRequestBytes = 1 << 20;

    private readonly RequestFrame frame = new()
    {
        IsAuthenticated = () => client.IsAuthenticated,
        MaxBytes = client.Context.MaxRequestBytes,
    };

    private byte[] lastName = [];

    /// <summary>Answers all complete commands in the receive buffer.</summary>
    public async ValueTask AnswerAsync()
    {
        while (!client.Quits && frame.TryParse(received.Span))
        {
            client.ThrowIfKilled();
            client.Output.BeginReplies();
            if (frame.Count == 0)
            {
                // An empty line or array asks nothing.
                received.Consume(frame.Length);
                continue;
            }

            var command = Find(received.Span);
            if (client.TakesRuns && JoinsJob(command, received.Span))
            {
                await client.SubmitAsync(onlyReads: TakeJob());
            }
            else
            {
                var args = frame.Args(received.Span);
                received.Consume(frame.Length);
                client.Commands++;
                await SingleCommands.AnswerAsync(client, new(command, args));
            }

            if (client.Replies.Length > WriteJob.MaxReplyBytes)
            {
                await client.Output.FlushAsync();
            }
        }
    }

    /// <summary>SCRIPT KILL must not wait for the script, and a client library's own reads are counted apart.</summary>
    private bool JoinsJob(CommandInfo command, ReadOnlySpan<byte> data) => command.Kind is CommandKind.Read
        ? frame.Count != 2 || !ClientIdentity.IsLibraryKey(frame.Arg(data, 1))
        : command is { Kind: CommandKind.Write or CommandKind.Script, Wait: null, Name: not "SCRIPT" };

    /// <summary>Moves consecutive commands to the client's job. A large request is a job of its own, so that it can be staged.</summary>
    /// <returns>True if none of them writes.</returns>
    private bool TakeJob()
    {
        var data = received.Span;
        var (job, length, onlyReads) = (client.Job, 0, true);
        do
        {
            var info = Find(data[length..]);
            job.Commands.Add(new WriteCommand(info, frame.Args(data[length..], info.Word)));
            (length, onlyReads) = (length + frame.Length, onlyReads && info.Kind is CommandKind.Read);
        }
        while (length < LargeRequestBytes && job.Commands.Count < MaxCommands && TryParseNext(data[length..]) &&
            frame.Length < LargeRequestBytes && JoinsJob(Find(data[length..]), data[length..]));

        client.Commands += job.Commands.Count;
        job.Bytes = length;
        received.Consume(length);
        return onlyReads;
    }

    private bool TryParseNext(ReadOnlySpan<byte> data)
    {
        try
        {
            return frame.TryParse(data) && frame.Count > 0;
        }
        catch (RequestException)
        {
            // The commands before the malformed one are answered first. It is then parsed again.
            return false;
        }
    }

    /// <summary>Looks the parsed command up. Clients often repeat a command, so the last one is cached.</summary>
    private CommandInfo Find(ReadOnlySpan<byte> data)
    {
        var name = frame.Arg(data, 0);
        if (client.LastCommand is null || !name.SequenceEqual(lastName))
        {
            client.LastCommand = CommandTable.Find(name);
            lastName = client.LastCommand.Kind is CommandKind.Unknown ? [] : name.ToArray();
        }

        return client.LastCommand;
    }
}
