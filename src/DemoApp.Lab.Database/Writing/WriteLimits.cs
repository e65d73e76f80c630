using System.Collections.Frozen;
using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.Commands;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// Decides before a command runs whether to refuse it, with Redis' error: writes that need memory when the limit is reached, and all writes
/// while the disks are full.
/// </summary>
internal sealed class WriteLimits(Replica replica)
{
    private const string OutOfMemory = "OOM command not allowed when used memory > 'maxmemory'.";

    /// <summary>As in Redis, a write up to this size is accepted until the limit is exceeded.</summary>
    private const long MaxSmallWriteBytes = 64 * 1024;

    /// <summary>One byte of a request adds at most this many bytes, because even a one-byte element has overhead.</summary>
    private const int MaxExpansionFactor = 16;

    /// <summary>The writes that Redis does not flag with denyoom.</summary>
    private static readonly FrozenSet<string> AllowedWhenFull = new[]
    {
        "DEL", "UNLINK", "HDEL", "SREM", "ZREM", "SPOP", "SMOVE", "ZPOPMIN", "ZPOPMAX", "ZMPOP", "GETDEL", "GETEX", "EXPIRE", "PEXPIRE",
        "EXPIREAT", "PEXPIREAT", "PERSIST", "RENAME", "RENAMENX", "LPOP", "RPOP", "LMPOP", "LREM", "LTRIM",
        "ZREMRANGEBYSCORE", "ZREMRANGEBYRANK", "ZREMRANGEBYLEX",
    }.ToFrozenSet(StringComparer.Ordinal);

    private long expected;
    private long added;
    private long reserved;
    private bool isNearLimit;

    /// <summary>The limit for <see cref="Replica.Used"/>, in bytes.</summary>
    public long MaxMemory { get; set; } = long.MaxValue;

    /// <summary>The error reply to every write while all disks are full; otherwise null.</summary>
    public string? DiskRefusal { get; set; }

    /// <summary>True if memory and disk suffice for the expected requests.</summary>
    public bool HasCapacity => !isNearLimit && DiskRefusal is null;

    /// <summary>Returns true for a command that is refused at the memory limit.</summary>
    public static bool NeedsMemory(CommandInfo command) => command.Rule is not null && !AllowedWhenFull.Contains(command.Name);

    /// <summary>Announces the size of the next requests. Far from the limit, they need no individual check.</summary>
    public void Expect(long bytes)
    {
        expected += bytes * MaxExpansionFactor;
        isNearLimit = replica.Used + reserved > MaxMemory - expected;
    }

    /// <summary>Drops the estimates once the replica includes the accepted writes.</summary>
    public void ResetEstimates() => (expected, added) = (0, 0);

    /// <summary>Reserves memory for a command that runs in the background.</summary>
    /// <returns>The bytes to pass to <see cref="Release"/>.</returns>
    public long Reserve(WriteCommand command)
    {
        var bytes = Math.Max(0, command.Info.Rule!.Adds(command.Args, replica));
        reserved += bytes;
        return bytes;
    }

    public void Release(long bytes) => reserved -= bytes;

    /// <returns>The error reply, or null if the command may run.</returns>
    public string? GetRefusal(CommandInfo info, byte[][] command)
    {
        if ((HasCapacity && !info.Grows) || info.Rule is not { OnlyReads: false } rule)
        {
            return null;
        }

        return AllowedWhenFull.Contains(info.Name) || TryAdmit(rule.Adds(command, replica)) ? DiskRefusal : OutOfMemory;
    }

    /// <returns>The error reply for the whole transaction, or null if it may run.</returns>
    public string? GetRefusal(IReadOnlyList<WriteCommand> transaction)
    {
        for (var i = 0; i < transaction.Count; i++)
        {
            if (GetRefusal(transaction[i].Info, transaction[i].Args) is { } refusal)
            {
                return $"EXECABORT Transaction discarded because of: {refusal}";
            }
        }

        return null;
    }

    private bool TryAdmit(long more)
    {
        var used = replica.Used + reserved + added;
        if (used > MaxMemory || (more > MaxSmallWriteBytes && used + more > MaxMemory))
        {
            return false;
        }

        added += Math.Max(more, 0);
        return true;
    }
}
