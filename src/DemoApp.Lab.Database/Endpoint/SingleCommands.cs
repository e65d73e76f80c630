using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Nodes;
using DemoApp.Lab.Database.Writing;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>The commands that are answered one at a time: each goes to the part that knows it, the rest to the session.</summary>
internal sealed class SingleCommands(Conversation client, Action dropped)
{
    private readonly Greeting greeting = new(client);
    private readonly Transactions transactions = new(client);
    private readonly BlockingPops pops = new(client);
    private readonly InfoAnswer info = new(client);

    public async ValueTask AnswerAsync(CommandInfo command, byte[][] args)
    {
        client.Rewrite(args);
        command = CommandTable.Find(args);
        if (command.Name is "HELLO" or "CLIENT")
        {
            client.Who.Observe(args);
        }
        else if (command.Name is "PING" or "AUTH")
        {
            client.Checks++;
        }

        if (command.Name is "HELLO" or "AUTH" or "RESET" or "QUIT")
        {
            greeting.Answer(command.Name, args);
        }
        else if (!client.IsAuthenticated)
        {
            client.Error("NOAUTH Authentication required.");
        }
        else if (client.Transaction.IsOpen || command.Name is "MULTI")
        {
            await transactions.QueueAsync(command, args);
        }
        else if (BlockingPops.Takes(command) && !client.OnlySubscribes)
        {
            await pops.AnswerAsync(command, args);
        }
        else if (command.Name is "PING" && !client.OnlySubscribes && client.Live.Writer.Disk.Refusal is { } full)
        {
            // As Redis: who asks how it is must hear it.
            client.Error(full);
        }
        else if (command.Kind is CommandKind.Refused && command.Refusal is { } refusal)
        {
            client.Error(refusal);
        }
        else if (command.Kind is CommandKind.Script)
        {
            await ScriptAsync(command, args);
        }
        else if (command.Kind is CommandKind.Transaction)
        {
            await transactions.WatchAsync(command, args);
        }
        else if (command.Name is "CLIENT" && args.Length == 3 && args[1].IsAny("NO-EVICT", "NO-TOUCH") && args[2].IsAny("ON", "OFF"))
        {
            // Nothing is evicted anyway.
            client.Replies.Append(Conversation.Ok);
        }
        else if (command.Name is "CLIENT" && ClientListResponse.Matches(args))
        {
            ClientListResponse.Write(client);
        }
        else if (command.Name is "INFO")
        {
            info.Answer(args);
        }
        else
        {
            if (command.Kind is CommandKind.PubSub && !command.Name.Contains("PUB", StringComparison.Ordinal))
            {
                client.Output.Share(dropped);
                client.Subscriptions.Update(command.Name, args);
            }

            var at = client.RunRewritten();
            if (command.HasOldNulls && client.Protocol == 3)
            {
                WriteAnew(at);
            }
        }
    }

    /// <summary>The last reply, in the form that RESP3 has.</summary>
    private void WriteAnew(int at)
    {
        var (start, written) = (0, new PinnedBuffer(256));
        if (RespReader.TryRead(client.Replies.Span[at..], ref start, out var reply))
        {
            RespWriter.WriteValue(written, reply, protocol: 3);
            client.Replies.Truncate(at);
            client.Replies.Append(written.Span);
        }
    }

    private async ValueTask ScriptAsync(CommandInfo command, byte[][] args)
    {
        if (command.Name is "SCRIPT" && args is [_, var form] && form.Is("KILL"))
        {
            if (client.Live.Writer.Primary.Scripts.Cancellation.Kill() is { } error)
            {
                client.Error(error);
            }
            else
            {
                client.Replies.Append(Conversation.Ok);
            }

            return;
        }

        client.Job.Protocol = client.Protocol;
        client.Job.Commands.Add(new WriteCommand(command, args));
        await client.SubmitAsync();
    }
}
