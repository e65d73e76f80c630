using DemoApp.Lab.Database.ActiveActive.DataTypes;

namespace DemoApp.Lab.Database.ActiveActive;

/// <summary>
/// One replicated change of one key, made once at one replica and applied once at every other, in any order.
/// Everything it removes is named: a change never takes away what its author had not seen. Immutable; arrays are never written to.
/// </summary>
internal sealed record Effect
{
    public required Dot Dot { get; init; }

    /// <summary>The time of the clock; the stamp's replica is the dot's.</summary>
    public required ulong Time { get; init; }

    public required byte[] Key { get; init; }

    public Stamp Stamp => new(Time, Dot.Replica);

    /// <summary>Removes what was seen of the whole key, before the rest of the effect.</summary>
    public KeyRemoval? Removal { get; init; }

    /// <summary>The part that <see cref="Cells"/> belong to.</summary>
    public Part Part { get; init; }

    public CellChange[] Cells { get; init; } = [];

    public ExpiryChange? Expiry { get; init; }

    public HyperLogLogChange? HyperLogLog { get; init; }

    public TextPatch? Patch => Cells is [var only] ? only.Patch : null;

    /// <summary>Returns the same effect with the whole string in place of its <see cref="Patch"/>.</summary>
    /// <param name="text">Null if the write is void, because its removal has arrived before it.</param>
    public Effect WithText(byte[]? text) => this with
    {
        Cells = [Cells[0] with { Patch = null, Writes = text is not null, Content = text is null ? default : Content.Of(text) }],
    };
}

/// <summary>A change of one text, field or member: what was seen is removed, then written or added to.</summary>
internal sealed record CellChange
{
    /// <summary>Field or member; empty for the text of a key.</summary>
    public required byte[] Element { get; init; }

    /// <summary>Entries that were seen and go.</summary>
    public Dot[] Removed { get; init; } = [];

    /// <summary>Runs of increments that were seen and count no more, up to where they were seen.</summary>
    public RunReset[] Resets { get; init; } = [];

    /// <summary>True when an entry is written, with <see cref="Content"/>.</summary>
    public bool Writes { get; init; }

    public Content Content { get; init; }

    /// <summary>Stands in place of <see cref="Content"/> for a small change of a long string.</summary>
    public TextPatch? Patch { get; init; }

    public Increment? Increment { get; init; }
}

/// <summary>
/// What its author had seen of a key: all entries up to the vector, and those named beyond it; the runs of increments as they stood.
/// Small however many elements the key has, but for counters in it.
/// </summary>
internal sealed class KeyRemoval
{
    public required VersionVector Seen { get; init; }

    public Dot[] Beyond { get; init; } = [];

    public ElementReset[] Resets { get; init; } = [];

    /// <summary>True when its author saw a HyperLogLog here: DEL wins over what is added to it concurrently.</summary>
    public bool EndsHyperLogLog { get; init; }
}
