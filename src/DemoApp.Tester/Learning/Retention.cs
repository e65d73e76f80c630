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
    /// <param name="from">The start of the watch. Before it, the application may still have been clearing its keys.</param>
    public static Retention Learn(Reading healthy, IReadOnlyList<RequestSample> requests, Ledger ledger, TimeSpan from)
    {
        var byNumber = requests.ToDictionary(request => request.Number);
        // A slow worker may only have finished the very first requests, whose URLs are not recorded. They count for each URL.
        var dropped = healthy.Missing.Where(IsDroppedOnPurpose).Select(placement => (Url: FindUrl(placement), placement.Pattern)).ToHashSet();
        var usual = healthy.Findings.Select(finding => finding.Placement).Where(placement => FindUrl(placement) is not null)
            .GroupBy(placement => (Url: FindUrl(placement), placement.Pattern));
        return new([.. usual.Select(alike => new UsualKey(
            alike.Key.Url!, alike.Key.Pattern, !dropped.Contains(alike.Key) && !dropped.Contains((null, alike.Key.Pattern)) && alike.Any(IsOwed)))]);

        string? FindUrl(Placement placement) => byNumber.GetValueOrDefault(placement.Token)?.Url;

        bool IsOwed(Placement placement) =>
            !ledger.Entries.Any(entry => entry.Excuse is not null && entry.Url == FindUrl(placement) && entry.Write.Matches(placement.Write));

        bool IsDroppedOnPurpose(Placement placement) =>
            placement.Removal is not { Kind: RemovalKind.Erasure } erasure || (erasure.Write!.SentAt >= from && !IsRace(placement, erasure));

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
    private static int MeasureSimilarity(string first, string second) =>
        first.AsSpan().CommonPrefixLength(second) + first.Reverse().Zip(second.Reverse()).TakeWhile(pair => pair.First == pair.Second).Count();
}
