using System.Collections.Frozen;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Commands;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// Which writes are refused at the moment, in Redis' words: those that need memory when there is none left, and all while the disk is full.
/// Looked at before a command runs.
/// </summary>
internal sealed class WriteLimits(Replica replica)
{
    private const string OutOfMemory = "OOM command not allowed when used memory > 'maxmemory'.";

    /// <summary>As in Redis, what adds little is taken until the limit is passed.</summary>
    private const long Little = 64 * 1024;

    /// <summary>A byte of a request is at most so many of the state: an element of one byte has an overhead.</summary>
    private const int Swelling = 16;

    /// <summary>The writes that Redis does not flag with denyoom.</summary>
    private static readonly FrozenSet<string> Freeing = new[]
    {
        "DEL", "UNLINK", "HDEL", "SREM", "ZREM", "SPOP", "SMOVE", "ZPOPMIN", "ZPOPMAX", "ZMPOP", "GETDEL", "GETEX", "EXPIRE", "PEXPIRE",
        "EXPIREAT", "PEXPIREAT", "PERSIST", "RENAME", "RENAMENX", "LPOP", "RPOP", "LMPOP", "LREM", "LTRIM", "ZREMRANGEBYSCORE", "ZREMRANGEBYRANK", "ZREMRANGEBYLEX",
    }.ToFrozenSet(StringComparer.Ordinal);

    private long expected;
    private long added;
    private long reserved;
    private bool isNear;

    /// <summary>How many bytes the keys may take, see <see cref="Replica.Used"/>.</summary>
    public long Memory { get; set; } = long.MaxValue;

    /// <summary>The answer to every write while no disk takes any; else null.</summary>
    public string? Disk { get; set; }

    /// <summary>Memory and disk have room for the requests that are expected.</summary>
    public bool HasRoom => !isNear && Disk is null;

    /// <summary>True for a command that is refused while the memory is full.</summary>
    public static bool NeedsMemory(CommandInfo command) => command.Rule is not null && !Freeing.Contains(command.Name);

    /// <summary>Some requests of so many bytes come next. Far from the limit they need not be looked at one by one.</summary>
    public void Expect(long bytes)
    {
        expected += bytes * Swelling;
        isNear = replica.Used + reserved > Memory - expected;
    }

    /// <summary>What was taken has been added to the state.</summary>
    public void Settle() => (expected, added) = (0, 0);

    /// <summary>Sets memory aside for a command that runs beside the others.</summary>
    /// <returns>How much.</returns>
    public long Reserve(WriteCommand command)
    {
        var bytes = Math.Max(0, command.Info.Rule!.Adds(command.Args, replica));
        reserved += bytes;
        return bytes;
    }

    /// <summary>The command has run, or will not.</summary>
    public void Free(long bytes) => reserved -= bytes;

    /// <returns>The error line; null: the command may run.</returns>
    public string? Refuses(CommandInfo info, byte[][] command)
    {
        if ((HasRoom && !info.Grows) || info.Rule is not { OnlyReads: false } rule)
        {
            return null;
        }

        return Freeing.Contains(info.Name) || Fits(rule.Adds(command, replica)) ? Disk : OutOfMemory;
    }

    /// <returns>The error line for the whole transaction; null: it may run.</returns>
    public string? Refuses(IReadOnlyList<WriteCommand> transaction)
    {
        for (var i = 0; i < transaction.Count; i++)
        {
            if (Refuses(transaction[i].Info, transaction[i].Args) is { } refusal)
            {
                return $"EXECABORT Transaction discarded because of: {refusal}";
            }
        }

        return null;
    }

    private bool Fits(long more)
    {
        var used = replica.Used + reserved + added;
        if (used > Memory || (more > Little && used + more > Memory))
        {
            return false;
        }

        added += Math.Max(more, 0);
        return true;
    }
}
