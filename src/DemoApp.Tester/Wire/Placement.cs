namespace DemoApp.Tester.Wire;

/// <param name="Name">One character for each byte, because a key may be binary.</param>
internal readonly record struct DatabaseKey(int Database, string Name);

/// <summary>A request's <c>{id}</c> under one key, as Redis has confirmed it.</summary>
/// <param name="Pattern">The key, with <c>*</c> in place of each id.</param>
/// <param name="Write">The first write that brought the id to that key.</param>
internal sealed record Placement(long Token, DatabaseKey Key, string Pattern, Exchange Write)
{
    /// <summary>Whether the id is part of the key's name, so that it stays for as long as the key does.</summary>
    public bool IsInName { get; init; }

    /// <summary>It is false if only scripts with several keys have named the key, because they may just read it.</summary>
    public bool IsSurelyWritten { get; init; } = true;

    /// <summary>What would explain the id's absence; null if no later write has touched its key.</summary>
    public Removal? Removal { get; init; }

    public bool IsExcused => Removal?.Kind == RemovalKind.Excused;
}

internal enum RemovalKind
{
    /// <summary>A pop, a trim, the removal of chosen elements, a list that drops its oldest id, an expiry, or an ignored write.</summary>
    Excused,

    /// <summary>A write has deleted the key, or has put a value without the id in its place.</summary>
    Erasure,

    /// <summary>A script has run on the key.</summary>
    Script,

    /// <summary>Another write has changed the key, and the wire does not show what it has left.</summary>
    Change,
}

/// <param name="Write">Null if it is excused.</param>
internal sealed record Removal(RemovalKind Kind, Exchange? Write)
{
    public static readonly Removal Excused = new(RemovalKind.Excused, null);

    /// <summary>How many ids an erasure has found in the key.</summary>
    public int Found { get; init; }

    /// <summary>Whether an erasure has left none of them.</summary>
    public bool IsTotal { get; init; }

    /// <summary>The new ids that an erasure has put in their place.</summary>
    public IReadOnlyList<long> Added { get; init; } = [];
}
