using DemoApp.Tester.Learning;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for one write of the ledger. They compare its total with what the requests to all URLs owe.</summary>
internal sealed class TotalRules
{
    private readonly Observation seen;
    private readonly ILookup<string, LedgerEntry> entries;
    private readonly List<RequestSample> requests;
    private readonly List<Exchange> applied;

    public TotalRules(Observation seen, IGrouping<Expectation, LedgerEntry> ofWrite)
    {
        this.seen = seen;
        Write = ofWrite.Key;
        entries = ofWrite.ToLookup(entry => entry.Url);
        requests = [.. seen.Requests.Where(request => entries.Contains(request.Url) && seen.Covers(request))];
        var from = requests.FirstOrDefault()?.StartedAt - WireLog.Resolution;
        applied = [.. seen.Exchanges.Where(exchange => exchange.WasApplied && exchange.SentAt >= from && Write.Matches(exchange))];
    }

    public Expectation Write { get; }

    /// <summary>Whether Redis has all that is owed, even if each request that is still under way succeeds.</summary>
    public bool IsBalanced => FindShortfall(request => IsAccepted(request) || seen.IsUndecided(request)) == 0;

    /// <summary>A write may follow its response, so the latest requests do not count.</summary>
    public int Missing => FindShortfall(request => IsAccepted(request) && request.EndedAt < seen.Now - RequestPause.Aftermath);

    /// <summary>The writes that may be an accepted request's. An <c>{id}</c> shows those of a request that has failed.</summary>
    private List<Exchange> Credited => field ??= applied.FindAll(write => write.Tokens is [] || !write.Tokens.All(FailedNumbers.Contains));

    private HashSet<long> FailedNumbers => field ??= [.. requests.Where(HasFailed).Select(request => request.Number)];

    private bool HasTokens => entries.All(ofUrl => seen.Options.Requests.HasToken(ofUrl.Key));

    /// <summary>Totals do not show which writes are missing, or whether they matter, so this is a doubt and no failure.</summary>
    public Doubt? FindMissing()
    {
        if (Missing is not (> 0 and var missing))
        {
            return null;
        }
        var count = (int)Math.Ceiling((double)missing / requests.Max(GetMin));
        var hint = HasTokens ? "" : "Put {id} into the request, so that the test can check each write. ";
        return new(
            $"Writes are missing: at least {Wording.Count(count, "request")} succeeded without {Write.Name}.",
            $"{hint}If this write may be lost, add --ignore '{Write.Name}'.");
    }

    /// <summary>The requests of <c>--check-during</c> would count as a surplus. With <c>{id}</c>, other remarks say more.</summary>
    public Cost? FindSurplus()
    {
        if (HasTokens || seen.Options.CheckDuring is not null || !requests.Exists(HasFailed))
        {
            return null;
        }
        var surplus = applied.Sum(write => write.Count) - requests.Where(request => !HasFailed(request)).Sum(GetMax);
        return surplus <= 0 ? null : new(
            $"Redis got {Wording.Count(surplus, "more write")} ({Write.Name}) than there were successful requests. "
            + "Use {id} to check each write.");
    }

    /// <summary>
    /// Returns how many lost writes a balanced total can hide, because other writes make up for them: those of requests that failed, those
    /// that a client repeated after a missing reply, and those of a check.
    /// </summary>
    /// <param name="backAt">When the write worked again. Only requests that met the fault count as possible losses.</param>
    public int FindTolerance(TimeSpan backAt)
    {
        var atRisk = requests.Where(request => IsAccepted(request) && request.LastedUntil(seen.BeganAt) && request.StartedAt <= backAt);
        if (seen.Options.CheckDuring is not null)
        {
            return atRisk.Sum(GetMin);
        }
        var unaccounted = seen.Requests.Sum(GetMax) - applied.Where(write => write.Succeeded).Sum(write => write.Count);
        return Math.Clamp(unaccounted, 0, atRisk.Sum(GetMin));
    }

    /// <summary>No write precedes its request, so the total must hold from each request on. A surplus then hides no later loss.</summary>
    private int FindShortfall(Func<RequestSample, bool> owes)
    {
        var (owed, shortfall) = (0, 0);
        foreach (var request in requests.Where(owes).Reverse())
        {
            owed += GetMin(request);
            var written = Credited.Where(write => write.SentAt >= request.StartedAt - WireLog.Resolution).Sum(write => write.Count);
            shortfall = Math.Max(shortfall, owed - written);
        }
        return shortfall;
    }

    private bool IsAccepted(RequestSample request) => seen.Baseline.IsAccepted(request);

    private bool HasFailed(RequestSample request) => !request.IsOpen && !IsAccepted(request);

    private int GetMin(RequestSample request) => entries[request.Url].Sum(entry => entry.Min);

    private int GetMax(RequestSample request) => entries[request.Url].Sum(entry => entry.Max);
}
