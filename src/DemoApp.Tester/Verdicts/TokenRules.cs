using DemoApp.Tester.Learning;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for what became of the writes that have the <c>{id}</c> of one URL's requests.</summary>
/// <param name="judgedUntil">Later requests are left out, because their writes may still be on their way.</param>
internal sealed class TokenRules(Observation seen, UrlBaseline url, TimeSpan judgedUntil)
{
    private readonly List<RequestSample> requests = seen.GetRequests(url).FindAll(seen.Covers);

    private readonly HashSet<long> written = [.. seen.Exchanges.Where(exchange => exchange.WasApplied).SelectMany(write => write.Tokens)];

    private readonly List<LedgerEntry> owed =
        [.. seen.Baseline.Ledger.Entries.Where(entry => entry.Url == url.Url && entry.Trail is not null)];

    /// <summary>Whether Redis has each id in each write, also those of the jobs that still wait.</summary>
    public bool IsBalanced => FindLost() is null && owed.TrueForAll(entry => !FindIncomplete(entry).Any());

    private List<RequestSample> Accepted =>
        field ??= requests.FindAll(request => request.StartedAt < judgedUntil && url.IsAccepted(request));

    private bool IsGet => seen.Options.Requests.EffectiveMethod == HttpMethod.Get;

    /// <summary>What took a job or a message early enough for the worker to have finished it.</summary>
    private List<Exchange> Takes =>
        field ??= [.. seen.Exchanges.Where(take => take.Taken is not [] && take.EndedAt < seen.ReturnedAt + seen.BackWithin)];

    /// <summary>The commands that may stand in for an owed write. One that the requests cause anyway makes up for no other.</summary>
    private List<Exchange> Replays => field ??= [.. seen.Exchanges.Where(write => write.Tokens is not [] && !IsUsual(write))];

    /// <summary>A request that was accepted must have its <c>{id}</c> in some write, and wherever it surely puts it.</summary>
    public string? FindLost()
    {
        if (url.MayLoseTokens)
        {
            return null;
        }
        var own = owed.Where(entry => entry.Trail!.IsSurelyOwn);
        if (own.MaxBy(CountMissing) is { Write.Name: var write } worst && CountMissing(worst) > CountMissing(written))
        {
            return $"{DescribeLost(CountMissing(worst), $" in {write}")} If this write may be lost, add --ignore '{write}'.";
        }
        var hint = IsGet ? " If these writes only fill a cache, use {n} in place of {id}." : "";
        return CountMissing(written) == 0 ? null : DescribeLost(CountMissing(written), "") + hint;
    }

    /// <summary>Any other write may be a worker's, which no response has promised. A job that nobody took owes none yet.</summary>
    public Doubt? FindMissing()
    {
        var taken = Takes.SelectMany(take => take.Taken).ToHashSet();
        if (owed.MaxBy(CountOverdue) is not { } worst || CountOverdue(worst) == 0)
        {
            return null;
        }
        return new(
            $"Writes are missing for {Wording.Count(CountOverdue(worst), "successful request")} to {url.Url}. Before the fault, "
            + $"each request led to {Wording.Count(worst.Trail!.Count, "write")} with its {{id}} ({worst.Write.Name}).",
            "Whoever sends it, such as a worker, must retry it after an error. "
            + $"If this write may be lost, add --ignore '{worst.Write.Name}'.");

        int CountOverdue(LedgerEntry entry) =>
            FindIncomplete(entry).Count(request => !entry.Trail!.FollowsJob || taken.Contains(request.Number));
    }

    public IEnumerable<Cost?> FindCosts() =>
        url.MayLoseTokens ? [FindUncached()] : [FindOnlyOnOldMaster(), FindWrittenAlthoughFailed(), FindWrittenTwice()];

    private string DescribeLost(int count, string place) =>
        $"{LedgerRules.CountLost(count)}: {url.Url} answered with success, "
        + $"and the {{id}} had not reached Redis{place} {Wording.Format(seen.Now - seen.ReturnedAt)} after it was available again.";

    private bool IsUsual(Exchange write) => seen.Baseline.Ledger.Excused.Any(excused => excused.Write.Matches(write))
        || seen.Baseline.Ledger.Entries.Any(entry => entry.Url == url.Url && entry.Write.Matches(write));

    private int CountMissing(HashSet<long> tokens) => Accepted.Count(request => !tokens.Contains(request.Number));

    /// <summary>An id has arrived if any command has stored it under a usual key of the write.</summary>
    private int CountMissing(LedgerEntry entry) =>
        CountMissing([.. FindTokens(entry.Write), .. entry.Trail!.Keys.SelectMany(key => FindStored(seen.Exchanges, entry, key))]);

    private static IEnumerable<long> FindStored(IEnumerable<Exchange> exchanges, LedgerEntry entry, string key) => exchanges
        .Where(exchange => exchange.WasApplied).SelectMany(exchange => exchange.KeyWrites)
        .Where(write => write.Pattern == key || IsRenamed(entry.Write, key, write.Pattern)).SelectMany(write => write.Stored);

    /// <summary>Whether a new process uses that pattern in place of the key, as it does for a new session.</summary>
    private static bool IsRenamed(Expectation write, string key, string pattern) => write is { IsPrefix: true, Activity.Target: var start }
        && key.StartsWith(start, StringComparison.Ordinal) && pattern.StartsWith(start, StringComparison.Ordinal);

    /// <summary>Returns each id as often as other commands have stored it under all usual keys of the write.</summary>
    private IEnumerable<long> FindReplayed(LedgerEntry entry)
    {
        var byKey = entry.Trail!.Keys.Select(key => FindStored(Replays, entry, key).ToLookup(token => token)).ToList();
        var tokens = byKey.SelectMany(stored => stored.Select(ofToken => ofToken.Key)).Distinct();
        return tokens.SelectMany(token => Enumerable.Repeat(token, byKey.Min(stored => stored[token].Count())));
    }

    private IEnumerable<long> FindTokens(Expectation write) =>
        seen.Exchanges.Where(sent => sent.WasApplied && write.Matches(sent)).SelectMany(sent => sent.Tokens);

    /// <summary>Returns the accepted requests whose id is in fewer such writes than it was before the fault.</summary>
    private IEnumerable<RequestSample> FindIncomplete(LedgerEntry entry)
    {
        var counts = FindTokens(entry.Write).Concat(FindReplayed(entry)).CountBy(token => token).ToDictionary();
        var backlog = entry.Trail is { FollowsJob: true, IsSurelyOwn: false } ? FindBacklog() : [];
        return Accepted.Concat(backlog).Where(request => counts.GetValueOrDefault(request.Number) < entry.Trail!.Count);
    }

    /// <summary>Returns the older requests whose jobs a worker has fetched only in this scenario.</summary>
    private IEnumerable<RequestSample> FindBacklog()
    {
        var fetched = Takes.Where(take => take.IsFetch).SelectMany(fetch => fetch.Taken).ToHashSet();
        return seen.Baseline.ProbeRequests.Union(seen.EarlierRequests).Union(seen.Requests.Where(request => !seen.Covers(request)))
            .Where(request => request.Url == url.Url && url.IsAccepted(request) && fetched.Contains(request.Number));
    }

    private Cost? FindUncached() => CountMissing(written) == 0 ? null : new(
        $"It served {Wording.Count(CountMissing(written), "request")} without storing the {{id}}. "
        + "It writes the id only to a cache, to a lock or with an ignored command, so this is no loss.");

    /// <summary>No client can avoid all of these, so they fail no scenario.</summary>
    private Cost? FindOnlyOnOldMaster()
    {
        var kept = seen.Exchanges.Where(exchange => exchange.WasApplied && !seen.IsUnreplicated(exchange))
            .SelectMany(write => write.Tokens).ToHashSet();
        var accepted = requests.FindAll(url.IsAccepted);
        var lost = accepted.Count(request => written.Contains(request.Number) && !kept.Contains(request.Number));
        return lost == 0 ? null : new(
            $"{lost} of {accepted.Count} accepted writes are lost: only the old master got them, after its replica was promoted. "
            + "With min-replicas-to-write 1 it refuses them, and so does the new master unless there is a second replica.");
    }

    private Cost? FindWrittenAlthoughFailed()
    {
        var count = requests.Count(request => !request.IsOpen && !url.IsAccepted(request) && written.Contains(request.Number));
        return count == 0 ? null : new($"Written although the request failed: {Wording.Count(count, "request")} to {url.Url}.");
    }

    /// <summary>One request may cause several writes, so only more than before the fault count.</summary>
    private Cost? FindWrittenTwice()
    {
        var writes = Baseline.CountTokenWrites(seen.Exchanges)
            .ToLookup(ofToken => ofToken.Key.Token, ofToken => (ofToken.Key.Command, Count: ofToken.Value));
        var count = requests.Count(request => writes[request.Number].Any(
            write => write.Count > seen.Baseline.WritesPerToken.GetValueOrDefault(write.Command, int.MaxValue)));
        return count == 0 ? null : new($"Written twice: {Wording.Count(count, "request")} to {url.Url}.");
    }
}
