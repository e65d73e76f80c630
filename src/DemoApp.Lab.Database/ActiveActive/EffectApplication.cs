using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive;

/// <summary>
/// Brings an effect into the state. Every step commutes with every other: entries go by name, whether they have come or are still to come;
/// runs are joined by their greatest; so the order does not matter.
/// </summary>
internal sealed class EffectApplication(KeyStore store)
{
    public void Apply(Effect effect)
    {
        var state = store.GetOrAdd(effect.Key);
        var before = KeySummary.From(state);
        if (effect.Removal is { } removal)
        {
            Remove(state, removal, effect.Dot);
        }

        foreach (var change in effect.Cells)
        {
            Change(state, effect, change);
        }

        if (effect.Expiry is { } expiry)
        {
            Change(state, effect.Dot, expiry);
        }

        if (effect.HyperLogLog is { } registers)
        {
            state.HyperLogLog ??= new HyperLogLogState();
            state.HyperLogLog.Apply(registers, effect.Dot, effect.Stamp, store.Context);
            state.TrimPart(Part.HyperLogLog);
        }

        store.Pending.Forget(effect.Dot);
        store.Settle(state, before);
    }

    /// <summary>Returns true if the removal of a string has arrived before the effect that writes it.</summary>
    public bool IsTextRemoved(byte[] key, Dot dot) =>
        store.Find(key)?.Removed?.Contains(dot) == true || store.Pending.Covers(dot, key, Part.Text, []);

    private void Change(KeyState state, Effect effect, CellChange change)
    {
        var cell = state.GetOrAdd(effect.Part, change.Element);
        var before = CellSummary.From(effect.Part, cell);
        foreach (var dot in change.Removed)
        {
            if (!cell.Remove(dot) && !store.Context.Contains(dot))
            {
                store.Pending.Add(dot, new PendingRemoval(state.Key, effect.Part, change.Element));
            }
        }

        foreach (var reset in change.Resets)
        {
            cell.RunOf(reset.Run).Rebase(new RunBase(reset.Sequence, reset.Bits, effect.Dot));
        }

        if (change.Increment is { } increment)
        {
            ref var run = ref cell.RunOf(increment.Run);
            run.Raise(effect.Dot.Sequence, increment.Bits, effect.Time);
            run.Rebase(increment.Base);
        }

        if (change.Writes && !IsRemoved(state, effect.Dot, effect.Part, change.Element))
        {
            cell.Add(new Entry(effect.Dot, effect.Time, change.Content));
        }

        store.Suspect(state, effect.Part, change.Element, cell);
        state.Update(effect.Part, change.Element, cell, before);
    }

    private void Change(KeyState state, Dot dot, ExpiryChange change)
    {
        foreach (var removed in change.Removed)
        {
            if (!store.Context.Contains(removed))
            {
                store.Pending.Add(removed, new PendingRemoval(state.Key, Part.Expiry, []));
            }
        }

        if (change.Removed.Length > 0 && state.Expiry.Length > 0)
        {
            state.Expiry = [.. state.Expiry.Where(entry => !change.Removed.Contains(entry.Dot))];
        }

        if (change.At is { } at && !IsRemoved(state, dot, Part.Expiry, []))
        {
            state.Expiry = [.. state.Expiry, new ExpiryEntry(dot, at)];
        }
    }

    private void Remove(KeyState state, KeyRemoval removal, Dot by)
    {
        foreach (var dot in removal.Beyond)
        {
            if (!store.Context.Contains(dot))
            {
                store.Pending.Add(dot, new PendingRemoval(state.Key, Part.None, []));
            }
        }

        KeySweep.Remove(state, dot => removal.Seen.Contains(dot) || removal.Beyond.Contains(dot));
        foreach (var (part, element, reset) in removal.Resets)
        {
            var cell = state.GetOrAdd(part, element);
            var before = CellSummary.From(part, cell);
            cell.RunOf(reset.Run).Rebase(new RunBase(reset.Sequence, reset.Bits, by));
            store.Suspect(state, part, element, cell);
            state.Update(part, element, cell, before);
        }

        if (removal.EndsHyperLogLog)
        {
            (state.HyperLogLog ??= new HyperLogLogState()).Delete(by);
        }

        if (!Covers(store.Context.Contiguous, removal.Seen))
        {
            (state.Removed ??= new VersionVector()).Join(removal.Seen);
        }
    }

    private bool IsRemoved(KeyState state, Dot dot, Part part, byte[] element) =>
        state.Removed?.Contains(dot) == true || store.Pending.Covers(dot, state.Key, part, element);

    private static bool Covers(VersionVector have, VersionVector wanted)
    {
        foreach (var (replica, sequence) in wanted.Entries)
        {
            if (have[replica] < sequence)
            {
                return false;
            }
        }

        return true;
    }
}
