using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive;

/// <summary>
/// The keys of a replica, with what belongs to all of them: the dots seen, the removals to come, the cells to look at again.
/// </summary>
internal sealed class KeyStore
{
    private uint version;

    public KeyTable Keys { get; } = new();

    public KeyCounts Counts { get; } = new();

    public DotContext Context { get; } = new();

    public PendingRemovals Pending { get; set; } = new();

    /// <summary>Cells with runs that count no more.</summary>
    public Queue<(byte[] Key, Part Part, byte[] Element)> SuspectCells { get; } = new();

    /// <summary>Keys that have expired, with a removal to come, or with DELs of a HyperLogLog.</summary>
    public HashSet<KeyState> SuspectKeys { get; set; } = [];

    /// <inheritdoc cref="Replica.Written"/>
    public Action<KeyState>? Written { get; set; }

    /// <summary>What all keys weigh; see <see cref="MemoryUsage"/>.</summary>
    public long Used { get; private set; }

    public KeyState? Find(ReadOnlySpan<byte> key) => Keys.Find(key);

    public KeyState GetOrAdd(byte[] key)
    {
        if (Keys.Find(key) is not { } state)
        {
            Keys.Put(state = new KeyState(key));
        }

        return state;
    }

    /// <summary>Takes the place of another store of the replica: no version that it gave to a key comes again.</summary>
    public void GoOnFrom(KeyStore other)
    {
        foreach (var state in Keys)
        {
            state.Version += other.version;
        }

        version += other.version;
        Written = other.Written;
    }

    /// <summary>Must be called after each change of a key.</summary>
    public void Settle(KeyState state, KeySummary before)
    {
        var after = KeySummary.From(state);
        Used += after.Bytes - before.Bytes;
        Counts.Update(state.Key, before, after);
        state.Version = ++version;
        Written?.Invoke(state);
        if (state.IsUnused)
        {
            Keys.Remove(state.Key);
            SuspectKeys.Remove(state);
        }
        else if ((state.Expiry.Length > 0 && (!after.IsLive || after.ExpireAt <= Counts.Time))
            || state.Removed is not null || state.HyperLogLog is { Deletions.Entries.Length: > 0 })
        {
            SuspectKeys.Add(state);
        }
    }

    /// <summary>Takes the keys that have expired out of <see cref="Counts"/>, and queues them for <see cref="Stability"/>.</summary>
    public void Expire(long now)
    {
        if (now > Counts.Time)
        {
            foreach (var key in Counts.TakeExpired(now))
            {
                SuspectKeys.Add(Keys.Find(key)!);
            }
        }
    }

    public void Suspect(KeyState state, Part part, byte[] element, Cell cell)
    {
        if (!cell.IsSuspect && cell.HasDeadRun)
        {
            cell.IsSuspect = true;
            SuspectCells.Enqueue((state.Key, part, element));
        }
    }
}
