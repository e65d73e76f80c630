namespace DemoApp.Tester.Learning;

/// <summary>What each accepted request to one URL owes to Redis, of one command and key pattern.</summary>
/// <param name="Min">How many such writes it adds to the total. It is zero if the total shows no loss.</param>
/// <param name="Max">The most that one request was seen to cause.</param>
internal sealed record LedgerEntry(string Url, Expectation Write, int Min, int Max)
{
    /// <summary>Null unless the write carried the <c>{id}</c> of every healthy request.</summary>
    public TokenTrail? Trail { get; init; }

    /// <summary>Null unless the request may lose the write.</summary>
    public Excuse? Excuse { get; init; }

    /// <summary>Whether the request owes a write that its <c>{id}</c> does not account for, so that only the total shows a loss.</summary>
    public bool IsCounted => Min > (Trail?.Count ?? 0);

    public bool IsFollowed => Min > 0 || Trail is not null;
}

/// <summary>Why a request may lose a write.</summary>
internal enum Excuse
{
    Fill,
    Lock,
    Upkeep,
    Ignored,
}

/// <summary>Why neither an <c>{id}</c> nor a total shows the loss of a write.</summary>
internal enum BlindSpot
{
    /// <summary>It names entries of a stream, as XACK does, and so can carry no <c>{id}</c>.</summary>
    StreamEntries,

    /// <summary>It comes from a <c>--worker</c>.</summary>
    Worker,

    /// <summary>It comes after a worker on the application's port has taken a job.</summary>
    SharedPort,

    /// <summary>It also comes while the requests pause.</summary>
    Background,

    /// <summary>It does not follow each request at once.</summary>
    Irregular,
}

/// <summary>The writes that accepted requests owe, and all other writes with their reasons. <see cref="Probes"/> learns it.</summary>
internal sealed record Ledger(
    IReadOnlyList<LedgerEntry> Entries, IReadOnlyList<(Expectation Write, Excuse Reason)> Excused,
    IReadOnlyList<(Expectation Write, BlindSpot Reason)> Unfollowed)
{
    public static readonly Ledger Empty = new([], [], []);

    /// <summary>Puts other expectations in place of those that it names.</summary>
    public Ledger Replace(Func<Expectation, Expectation> replace) => this with
    {
        Entries = [.. Entries.Select(entry => entry with { Write = replace(entry.Write) })],
        Excused = [.. Excused.Select(excused => excused with { Write = replace(excused.Write) })],
        Unfollowed = [.. Unfollowed.Select(unfollowed => unfollowed with { Write = replace(unfollowed.Write) })],
    };
}
