namespace DemoApp.Tester.Wire;

/// <summary>What a write does to the content of a key.</summary>
internal enum KeyEffect
{
    /// <summary>It stores something beside what is there, as RPUSH does.</summary>
    Add,

    /// <summary>It stores a value in place of the key's, or of one field's.</summary>
    Replace,

    /// <summary>It may store something, and the wire does not show what it leaves, as with a script.</summary>
    Rewrite,

    Delete,

    /// <summary>It pops, trims or removes chosen elements, which an application does on purpose.</summary>
    Take,

    /// <summary>It changes only when the key expires.</summary>
    Expire,
}

/// <summary>What a command does to one key, or to one field of it.</summary>
/// <param name="Pattern">The key, with <c>*</c> in place of each id.</param>
/// <param name="KeyHash">Tells apart the keys that have the same pattern.</param>
internal sealed record KeyWrite(KeyEffect Effect, string Pattern, int KeyHash)
{
    /// <summary>Tells apart the fields of a hash, or the paths of a JSON document; null for the whole key.</summary>
    public int? FieldHash { get; init; }

    /// <summary>The numbers of the requests whose <see cref="RequestToken"/> is in the key's name.</summary>
    public IReadOnlyList<long> KeyTokens { get; init; } = [];

    /// <summary>The numbers of the requests whose <see cref="RequestToken"/> is in what it stores.</summary>
    public IReadOnlyList<long> ValueTokens { get; init; } = [];

    /// <summary>It is null if the key keeps its expiry, and <see cref="TimeSpan.MaxValue"/> if it then has none.</summary>
    public TimeSpan? TimeToLive { get; init; }

    /// <summary>The tokens that the key was known to hold before, the oldest first. <see cref="KeyContents"/> sets it.</summary>
    public IReadOnlyList<long> Before { get; init; } = [];

    /// <summary>Those of <see cref="Before"/> that the key no longer holds.</summary>
    public IReadOnlyList<long> Erased { get; init; } = [];

    public bool Stores => Effect is KeyEffect.Add or KeyEffect.Replace or KeyEffect.Rewrite;

    /// <summary>The tokens that have arrived under this key with it.</summary>
    public IEnumerable<long> Stored => Stores ? KeyTokens.Union(ValueTokens) : [];

    /// <summary>Whether it brings a new token, and leaves an older one in the key.</summary>
    public bool Collects => Erased.Count < Before.Count && ValueTokens.Except(Before).Any();

    /// <summary>The older tokens that it only writes back, beside a new one.</summary>
    public IEnumerable<long> WrittenBack => Effect == KeyEffect.Replace && Collects ? ValueTokens.Intersect(Before) : [];
}
