namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>
/// The increments of one replica to one cell, as one total: it counts from its base. Both sides are joined by their sequence, so a run
/// may come in any order, twice, or in part.
/// </summary>
internal struct Run(RunKey key)
{
    public readonly RunKey Key = key;

    /// <summary>The owner's last effect that is known; 0 when only a removal has come yet.</summary>
    public long Last;

    public long Bits;

    public ulong Time;

    public RunBase Base;

    public readonly bool IsLive => Last > Base.Sequence;

    public readonly Stamp Stamp => new(Time, Key.Start.Replica);

    /// <summary>The effect whose being known somewhere means that this run is.</summary>
    public readonly Dot Marker => new(Key.Start.Replica, Last > 0 ? Last : Base.Sequence);

    public readonly Int128 Whole => (Int128)Bits - (Base.IsNone ? 0 : Base.Bits);

    public readonly double Double => BitConverter.Int64BitsToDouble(Bits) - (Base.IsNone ? 0 : BitConverter.Int64BitsToDouble(Base.Bits));

    public bool Raise(long last, long bits, ulong time)
    {
        if (last <= Last)
        {
            return false;
        }

        (Last, Bits, Time) = (last, bits, time);
        return true;
    }

    public bool Rebase(RunBase other)
    {
        // Of two removals that saw the same, the lesser name is kept: any, but everywhere the same one.
        if (other.Sequence < Base.Sequence || other.IsNone || (other.Sequence == Base.Sequence && other.By.CompareTo(Base.By) >= 0))
        {
            return false;
        }

        Base = other;
        return true;
    }

    public bool Join(in Run other) => Raise(other.Last, other.Bits, other.Time) | Rebase(other.Base);
}

/// <summary>
/// The name of a run of increments in a cell: the effect of its owner that began it. A run adds whole numbers or doubles.
/// </summary>
internal readonly record struct RunKey(Dot Start, bool IsDouble) : IComparable<RunKey>
{
    public int CompareTo(RunKey other) => Start.CompareTo(other.Start) is var order and not 0 ? order : IsDouble.CompareTo(other.IsDouble);
}

/// <summary>
/// From where a run counts: its total (<paramref name="Bits"/>) at the owner's effect <paramref name="Sequence"/> was removed by the effect
/// <paramref name="By"/>. Joined by the greater sequence.
/// </summary>
internal readonly record struct RunBase(long Sequence, long Bits, Dot By)
{
    public bool IsNone => Sequence == 0;
}

/// <summary>A run as it was seen when it was removed: last effect and total bits. The removing effect is the one it comes in.</summary>
internal readonly record struct RunReset(RunKey Run, long Sequence, long Bits);

/// <summary>A run of increments of one element that a removal of the whole key has seen.</summary>
internal readonly record struct ElementReset(Part Part, byte[] Element, RunReset Reset);

/// <summary>
/// The author's run after the increment: its total so far, and the base the author knows. Totals instead of amounts, so that a late or
/// doubled one changes nothing; the base, so that a peer that forgot the run counts it right. The last effect is the effect itself.
/// </summary>
internal sealed record Increment(RunKey Run, long Bits, RunBase Base);
