namespace DemoApp.Tester.Wire;

/// <summary>What a write does to the content of a key.</summary>
internal enum KeyEffect
{
    /// <summary>It stores something, and is not known to remove anything, as with RPUSH or a script.</summary>
    Add,

    /// <summary>It stores a value in place of the key's, or of one field's.</summary>
    Replace,

    Delete,

    /// <summary>It pops, trims or removes chosen elements, which an application does on purpose.</summary>
    Take,

    /// <summary>It changes only when the key expires.</summary>
    Expire,
}

/// <summary>What a command does to one key, or to one field of it.</summary>
/// <param name="Pattern">The key, with <c>*</c> in place of each id.</param>
/// <param name="Name">See <see cref="DatabaseKey.Name"/>.</param>
internal sealed record KeyWrite(KeyEffect Effect, string Pattern, string Name)
{
    /// <summary>Tells apart the fields of a hash, or the paths of a JSON document; null for the whole key.</summary>
    public int? FieldHash { get; init; }

    /// <summary>The numbers of the requests whose <see cref="RequestToken"/> is in the key's name.</summary>
    public IReadOnlyList<long> KeyTokens { get; init; } = [];

    /// <summary>The numbers of the requests whose <see cref="RequestToken"/> is in what it stores.</summary>
    public IReadOnlyList<long> ValueTokens { get; init; } = [];

    /// <summary>It is null if the key keeps its expiry, and <see cref="TimeSpan.MaxValue"/> if it then has none.</summary>
    public TimeSpan? TimeToLive { get; init; }

    /// <summary>The name of the key whose content it gets with its expiry, as with RENAME; null if the content is in the command.</summary>
    public string? Source { get; init; }

    /// <summary>The older tokens that it only writes back, beside a new one. <see cref="KeyHistory"/> sets it.</summary>
    public IReadOnlyList<long> WrittenBack { get; init; } = [];

    public bool Stores => Effect is KeyEffect.Add or KeyEffect.Replace;

    /// <summary>The tokens that have arrived under this key with it.</summary>
    public IEnumerable<long> Stored => Stores ? KeyTokens.Union(ValueTokens) : [];
}
