using System.Text;
using DemoApp.Lab.Database.ActiveActive.DataTypes;
using DemoApp.Lab.Database.Commands;
using DemoApp.Lab.Database.Resp;
using DemoApp.Lab.Database.Scripts;

namespace DemoApp.Lab.Database.Writing;

/// <summary>EVAL and its kin, and SCRIPT, in their turn among the writes.</summary>
internal sealed class ScriptRunner(ScriptStore scripts, CommandRunner commands)
{
    private const string NoScript = "NOSCRIPT No matching script. Please use EVAL.";

    public void Answer(WriteJob job, WriteCommand command)
    {
        if ((command.Info.Name is "SCRIPT" ? Manage(job, command.Args) : Run(job, command.Args, command.Info.Name)) is { } error)
        {
            RespWriter.WriteError(job.Replies, error);
        }
    }

    private string? Run(WriteJob job, byte[][] command, string name)
    {
        if (!Args.TryParseLong(command[2], out var keys))
        {
            return Args.NotAnInteger;
        }

        if (keys < 0 || keys > command.Length - 3)
        {
            return keys < 0 ? "ERR Number of keys can't be negative" : "ERR Number of keys can't be greater than number of args";
        }

        string hash;
        if (!name.StartsWith("EVALSHA", StringComparison.Ordinal))
        {
            if (Add(command[1], isPinned: false, out hash) is { } error)
            {
                return error;
            }
        }
        else if (!scripts.Contains(hash = Encoding.ASCII.GetString(command[1]).ToLowerInvariant()))
        {
            return NoScript;
        }

        var (declared, isReadOnly) = (Shebang.GetFlags(scripts.GetSource(hash)), name.EndsWith("_RO", StringComparison.Ordinal));
        var slots = commands.Limits.StrictSlots ? new SlotScope() : null;
        if ((slots?.Add(command) ?? (declared is { } given ? GetRefusal(given, isReadOnly) : null)) is { } refusal)
        {
            return refusal;
        }

        var flags = (declared ?? ScriptFlags.None) | (isReadOnly ? ScriptFlags.NoWrites : ScriptFlags.None);
        var calls = new ScriptCalls(commands, job, scripts.Cancellation, flags, slots);
        var first = (int)keys + 3;
        scripts.Prepare(hash).Run(hash, command[3..first], command[first..], calls.Execute, job.Replies, job.Protocol);
        return null;
    }

    /// <summary>A script with a shebang declares what it does, so Redis refuses it before it starts.</summary>
    private string? GetRefusal(ScriptFlags flags, bool isReadOnly) => commands.Limits switch
    {
        { StrictSlots: true } when flags.HasFlag(ScriptFlags.NoCluster) =>
            $"ERR Can not run script on cluster, 'no-cluster' flag is set. {SlotScope.Advice}",
        { StrictSlots: true } when flags.HasFlag(ScriptFlags.AllowCrossSlotKeys) =>
            $"{Refusals.ActiveActive("allow-cross-slot-keys")}. {SlotScope.Advice}",
        _ when flags.HasFlag(ScriptFlags.NoWrites) => null,
        _ when isReadOnly => "ERR Can not execute a script with write flag using *_ro command.",
        var limits when !flags.HasFlag(ScriptFlags.AllowOom) && !limits.HasRoomFor(0) => WriteLimits.OutOfMemory,
        var limits => limits.DiskRefusal,
    };

    /// <returns>The error reply, or null if the script compiles.</returns>
    private string? Add(byte[] source, bool isPinned, out string hash)
    {
        hash = "";
        if (Shebang.Validate(source) is { } invalid)
        {
            return invalid;
        }

        hash = scripts.Add(source, isPinned, out var error);
        return error is null ? null : $"ERR Error compiling script (new function): {error}";
    }

    private string? Manage(WriteJob job, byte[][] command)
    {
        switch (command)
        {
            case [_, var form, var source] when form.Is("LOAD"):
                var error = Add(source, isPinned: true, out var hash);
                if (error is null)
                {
                    RespWriter.WriteBulk(job.Replies, Encoding.ASCII.GetBytes(hash));
                }

                return error;
            case [_, var form, _, ..] when form.Is("EXISTS"):
                RespWriter.WriteArrayHeader(job.Replies, command.Length - 2);
                foreach (var word in command[2..])
                {
                    var isKnown = scripts.Contains(Encoding.ASCII.GetString(word).ToLowerInvariant());
                    RespWriter.WriteValue(job.Replies, Reply.Integer(isKnown), job.Protocol);
                }

                return null;
            case [_, var form, .. var rest] when form.Is("FLUSH") && rest.Length < 2:
                if (rest is [var how] && !how.IsAny("SYNC", "ASYNC"))
                {
                    return "ERR SCRIPT FLUSH only support SYNC|ASYNC option";
                }

                scripts.Flush();
                job.Replies.Append("+OK\r\n"u8);
                return null;
            default:
                RespWriter.WriteValue(job.Replies, Subcommands.AnswerOther(command, "EXISTS FLUSH KILL LOAD", "DEBUG"), job.Protocol);
                return null;
        }
    }
}
