using System.Text;
using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Scripts;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Checks and executes a script's redis.call commands.</summary>
/// <param name="cancellation">Is notified when the script writes.</param>
/// <param name="execute">Executes a command, and replies in the given RESP version.</param>
/// <param name="isReadOnly">True for EVAL_RO, and for a script with the no-writes flag.</param>
internal sealed class ScriptCalls(ScriptCancellation cancellation, Func<WriteCommand, int, RespValue> execute, bool isReadOnly)
{
    private const string NotAllowed = "ERR This Redis command is not allowed from script";

    public RespValue Execute(byte[][] arguments, int protocol)
    {
        var info = CommandTable.Find(arguments);
        if (GetRefusal(info) is { } error)
        {
            return new RespValue((byte)'-', Encoding.UTF8.GetBytes(error), null);
        }

        if (info.Rule is { OnlyReads: false })
        {
            cancellation.MarkWritten();
        }

        return execute(new WriteCommand(info, arguments), protocol);
    }

    private string? GetRefusal(CommandInfo info) => info.Kind switch
    {
        CommandKind.Unknown => "ERR Unknown Redis command called from script",
        CommandKind.Refused => info.Refusal,
        CommandKind.Write when isReadOnly && !info.Rule!.OnlyReads => "ERR Write commands are not allowed from read-only scripts.",
        CommandKind.Read or CommandKind.Write => null,
        _ => info.Name is "PING" or "ECHO" or "TIME" or "PUBLISH" or "SPUBLISH" ? null : NotAllowed,
    };
}
