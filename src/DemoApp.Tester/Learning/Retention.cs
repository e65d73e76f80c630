using DemoApp.Tester.ReadBack;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Learning;

/// <summary>A pattern of keys that got one URL's ids while Redis was healthy.</summary>
/// <param name="KeepsIds">It is false if ids replaced each other there, were deleted, or came with a write that is not owed.</param>
internal sealed record UsualKey(string Url, string Pattern, bool KeepsIds);

/// <summary>Which keys keep the requests' ids while Redis is healthy. Only those must keep them in a fault.</summary>
internal sealed record Retention(IReadOnlyList<UsualKey> Keys)
{
    public static readonly Retention None = new([]);

    /// <param name="requests">Those of the watch, and the probes.</param>
    /// <param name="watchedFrom">The start of the watch. Before it, the application may still have been clearing its keys.</param>
    public static Retention Learn(Reading healthy, IReadOnlyList<RequestSample> requests, Ledger ledger, TimeSpan watchedFrom)
    {
        var byNumber = requests.ToDictionary(request => request.Number);
        var dropped = healthy.Missing.Where(IsDroppedOnPurpose).ToLookup(placement => placement.Pattern, FindUrl);
        var usual =
            from placement in healthy.Findings.Select(finding => finding.Placement)
            let url = FindUrl(placement)
            where url is not null
            group placement by (Url: url, placement.Pattern) into alike
            select new UsualKey(alike.Key.Url, alike.Key.Pattern, !Drops(alike.Key.Url, alike.Key.Pattern) && alike.Any(IsOwed));
        return new([.. usual]);

        string? FindUrl(Placement placement) => byNumber.GetValueOrDefault(placement.Token)?.Url;

        // A slow worker may only have finished the very first requests, whose URLs are not recorded. They count for each URL.
        bool Drops(string url, string pattern) => dropped[pattern].Any(other => other is null || other == url);

        bool IsOwed(Placement placement) => !ledger.Entries
            .Any(entry => entry.Excuse is not null && entry.Url == FindUrl(placement) && entry.Write.Matches(placement.Write));

        bool IsDroppedOnPurpose(Placement placement) => placement.Removal is not { Kind: RemovalKind.Erasure } erasure
            || (erasure.Write!.SentAt >= watchedFrom && !IsRace(placement, erasure));

        // On a busy machine, two requests may write back the same old value. That does not show that ids are meant to go.
        bool IsRace(Placement placement, Removal erasure) => byNumber.TryGetValue(placement.Token, out var erased)
            && erasure.Added.Select(byNumber.GetValueOrDefault).Any(writer => writer is not null && erased.LastedUntil(writer.StartedAt));
    }

    /// <summary>
    /// A key with a new name, such as a new session's, is judged like the most similar one that has gone out of use. If there is none,
    /// it is a key that only a fault needs, such as a spool.
    /// </summary>
    /// <param name="inUse">The patterns that still get ids after the fault.</param>
    public bool KeepsIds(string url, string pattern, IReadOnlySet<string> inUse)
    {
        var ofUrl = Keys.Where(key => key.Url == url).ToList();
        var usual = ofUrl.Find(key => key.Pattern == pattern)
            ?? ofUrl.Where(key => !inUse.Contains(key.Pattern)).MaxBy(key => MeasureSimilarity(key.Pattern, pattern));
        return usual is { KeepsIds: true };
    }

    /// <summary>Returns how many characters they share at their start and at their end.</summary>
    private static int MeasureSimilarity(string first, string second) => first.AsSpan().CommonPrefixLength(second)
        + first.Reverse().Zip(second.Reverse()).TakeWhile(pair => pair.First == pair.Second).Count();
}
