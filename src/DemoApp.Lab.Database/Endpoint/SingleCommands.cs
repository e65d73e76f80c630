using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Endpoint.Server;
using DemoApp.Lab.Database.Writing;

namespace DemoApp.Lab.Database.Endpoint;

/// <summary>Dispatches a command that cannot be run together with its neighbours.</summary>
internal static class SingleCommands
{
    public static async ValueTask AnswerAsync(Conversation client, WriteCommand command)
    {
        var (info, args) = command;
        client.Checks += ClientIdentity.IsOverhead(info, args) ? 1 : 0;
        if (GetRejection(client, command) is { } error)
        {
            client.Transaction.Reject(info, error);
        }
        else if (info.Kind is CommandKind.Transaction || (client.Transaction.IsOpen && info.Name is not ("QUIT" or "RESET")))
        {
            await client.Transaction.AnswerAsync(command);
        }
        else if (info.Kind is CommandKind.Server)
        {
            client.Write(ServerCommands.Run(client, command));
        }
        else if (info.Kind is CommandKind.Subscription)
        {
            client.Subscriptions.Answer(info.Name, args);
        }
        else if (info.Wait is not null)
        {
            await BlockingPops.AnswerAsync(client, command);
        }
        else if (info.Name is "SCRIPT" && args is [_, var subcommand] && subcommand.Is("KILL"))
        {
            client.Write(client.Live.Writer.Primary.Scripts.Cancellation.Kill() is { } reason ? Reply.Error(reason) : Reply.Ok);
        }
        else
        {
            client.Job.Commands.Add(command);
            await client.SubmitAsync(onlyReads: info.Kind is CommandKind.Read);
        }
    }

    private static string? GetRejection(Conversation client, WriteCommand command) => command.Info switch
    {
        // Redis checks a command's name and its number of arguments before the authentication.
        { Name: not ("HELLO" or "AUTH" or "RESET" or "QUIT"), Kind: not CommandKind.Unknown } info
            when !client.IsAuthenticated && info.AcceptsCount(command.Args.Length) => "NOAUTH Authentication required.",
        var info when info.Validate(command.Args) is { } error => error,
        { Kind: not CommandKind.Subscription, Name: not ("PING" or "QUIT" or "RESET") and var name } when client.OnlySubscribes =>
            $"ERR Can't execute '{name.ToLowerInvariant()}': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET " +
            "are allowed in this context",
        _ => client.Transaction.CheckSlots(command),
    };
}
