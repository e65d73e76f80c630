namespace DemoApp.Lab.Database.ActiveActive.DataTypes;

/// <summary>
/// All that is kept of a key: parts of different types side by side, of which the one with the latest live content is seen, and its expiry.
/// Most keys are strings, so a key is itself the cell of its <see cref="Text"/>, which saves an object for each.
/// </summary>
internal sealed class KeyState(byte[] key) : Cell
{
    private NotText? other;

    public byte[] Key => key;

    /// <summary>The hash code of <see cref="Key"/>.</summary>
    public int KeyHash { get; } = ByteKeys.Hash(key);

    public Cell? Text => IsEmpty ? null : this;

    public Elements? Hash
    {
        get => other?.Hash;
        set => Others(value).Hash = value;
    }

    public Elements? Set
    {
        get => other?.Set;
        set => Others(value).Set = value;
    }

    public Elements? SortedSet
    {
        get => other?.SortedSet;
        set => Others(value).SortedSet = value;
    }

    /// <summary>Elements by the names that <see cref="ListPositions"/> gives them.</summary>
    public Elements? List
    {
        get => other?.List;
        set => Others(value).List = value;
    }

    public HyperLogLogState? HyperLogLog
    {
        get => other?.HyperLogLog;
        set => Others(value).HyperLogLog = value;
    }

    public ExpiryEntry[] Expiry { get; set; } = [];

    /// <summary>A removal that came before effects it covers.</summary>
    public VersionVector? Removed
    {
        get => other?.Removed;
        set => Others(value).Removed = value;
    }

    /// <summary>Set anew by each change. A value comes again only after four billion changes in the replica.</summary>
    public uint Version { get; set; }

    /// <summary>True if no part holds anything, so that the key can be dropped.</summary>
    public bool IsUnused =>
        Text is null && Expiry.Length == 0 &&
        (other is null or { Hash: null, Set: null, SortedSet: null, List: null, HyperLogLog: null, Removed: null });

    /// <summary>The longest: PERSIST over all. <see cref="ExpiryChange.Never"/> when there is none.</summary>
    public long ExpireAt
    {
        get
        {
            if (Expiry.Length == 0)
            {
                return ExpiryChange.Never;
            }

            var longest = 0L;
            foreach (var entry in Expiry)
            {
                longest = Math.Max(longest, entry.At);
            }

            return longest;
        }
    }

    /// <summary>Nothing else is here: what most keys are can be seen at one look.</summary>
    public bool IsTextOnly => other is null;

    /// <summary>True if the key holds anything of another type than a string, visible or not.</summary>
    public bool HasOtherParts => other is not (null or { Hash: null, Set: null, SortedSet: null, List: null, HyperLogLog: null });

    public int LiveParts => int.PopCount(LiveMask);

    /// <summary>A bit for each live part, at the position of its number.</summary>
    public int LiveMask => Bit(Part.Text, Text?.IsLive == true) | (other is not { } parts ? 0 :
        Bit(Part.Hash, parts.Hash?.Live > 0) | Bit(Part.Set, parts.Set?.Live > 0) | Bit(Part.SortedSet, parts.SortedSet?.Live > 0) |
        Bit(Part.List, parts.List?.Live > 0) | Bit(Part.HyperLogLog, parts.HyperLogLog?.Registers is not null));

    public bool IsExpired(long now) => ExpireAt <= now;

    public bool HasLive(Part part) => (LiveMask & Bit(part, true)) != 0;

    public Elements? ElementsOf(Part part) => part switch
    {
        Part.Hash => Hash,
        Part.Set => Set,
        Part.SortedSet => SortedSet,
        Part.List => List,
        _ => null,
    };

    public Cell? Find(Part part, ReadOnlySpan<byte> element) => part == Part.Text ? Text : ElementsOf(part)?.Find(element);

    public Cell GetOrAdd(Part part, byte[] element) => part switch
    {
        Part.Text => this,
        Part.Hash => (Hash ??= new Elements(part)).GetOrAdd(element),
        Part.Set => (Set ??= new Elements(part)).GetOrAdd(element),
        Part.SortedSet => (SortedSet ??= new Elements(part)).GetOrAdd(element),
        Part.List => (List ??= new Elements(part)).GetOrAdd(element),
        _ => throw new ArgumentOutOfRangeException(nameof(part), part, "This part has no cells."),
    };

    /// <summary>Puts an element where there is none.</summary>
    public void Put(Part part, byte[] element, Cell cell)
    {
        switch (part)
        {
            case Part.Hash:
                (Hash ??= new Elements(part)).Put(element, cell);
                break;
            case Part.Set:
                (Set ??= new Elements(part)).Put(element, cell);
                break;
            case Part.SortedSet:
                (SortedSet ??= new Elements(part)).Put(element, cell);
                break;
            case Part.List:
                (List ??= new Elements(part)).Put(element, cell);
                break;
        }
    }

    /// <summary>Must be called after each change of a cell. It drops the cell if nothing is left in it.</summary>
    public void Update(Part part, byte[] element, Cell cell, CellSummary before)
    {
        ElementsOf(part)?.Update(element, cell, before);
        if (cell.IsEmpty)
        {
            Trim(part, element);
        }
    }

    /// <summary>Drops a cell with nothing in it, and a part with no cells.</summary>
    public void Trim(Part part, byte[] element)
    {
        if (part == Part.Text)
        {
            IsSuspect &= !IsEmpty;
            return;
        }

        var elements = ElementsOf(part);
        if (elements?.Find(element) is { IsEmpty: true })
        {
            elements.Remove(element);
        }

        TrimPart(part);
    }

    public void TrimPart(Part part)
    {
        switch (part)
        {
            case Part.Hash when Hash is { Count: 0 }:
                Hash = null;
                break;
            case Part.Set when Set is { Count: 0 }:
                Set = null;
                break;
            case Part.SortedSet when SortedSet is { Count: 0 }:
                SortedSet = null;
                break;
            case Part.List when List is { Count: 0 }:
                List = null;
                break;
            case Part.HyperLogLog when HyperLogLog is { IsEmpty: true }:
                HyperLogLog = null;
                break;
        }
    }

    public KeyState CloneKey() => CopyTo(new KeyState(key) { other = other?.Clone(), Expiry = Expiry, Version = Version });

    private static int Bit(Part part, bool isSet) => isSet ? 1 << (int)part : 0;

    private NotText Others(object? value) => other ?? (value is null ? NotText.Nothing : other = new NotText());

    /// <summary>What a key has that is no text. Most keys are texts: an object of its own keeps those small.</summary>
    private sealed class NotText
    {
        /// <summary>Takes nulls only.</summary>
        public static readonly NotText Nothing = new();

        public Elements? Hash { get; set; }

        public Elements? Set { get; set; }

        public Elements? SortedSet { get; set; }

        public Elements? List { get; set; }

        public HyperLogLogState? HyperLogLog { get; set; }

        public VersionVector? Removed { get; set; }

        public NotText Clone() => new()
        {
            Hash = Hash?.Clone(),
            Set = Set?.Clone(),
            SortedSet = SortedSet?.Clone(),
            List = List?.Clone(),
            HyperLogLog = HyperLogLog?.Clone(),
            Removed = Removed?.Clone(),
        };
    }
}

/// <summary>The parts of a key that live side by side. Written to files: never renumber.</summary>
internal enum Part : byte
{
    None = 0,
    Text = 1,
    Hash = 2,
    Set = 3,
    SortedSet = 4,
    HyperLogLog = 5,
    Expiry = 6,
    List = 7,
}
