using DemoApp.Tester.Learning;
using DemoApp.Tester.Requests;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for what became of one URL's writes.</summary>
/// <param name="judgedUntil">Later requests are left out, because their writes may still be on their way.</param>
internal sealed class WriteRules(Observation seen, UrlBaseline url, TimeSpan judgedUntil)
{
    private readonly List<RequestSample> requests =
        seen.GetRequests(url).FindAll(request => request.StartedAt >= seen.BeganAt - Observation.LeadIn);

    private readonly HashSet<long> written = [.. seen.Exchanges.Where(exchange => exchange.WasApplied).SelectMany(write => write.Tokens)];

    private List<RequestSample> Accepted => requests.FindAll(request => request.StartedAt < judgedUntil && url.IsAccepted(request));

    private int UnwrittenCount => Accepted.Count(request => !written.Contains(request.Number));

    /// <summary>A write may follow its response, so the latest requests do not count.</summary>
    private int MinWrites => requests.Count(request => url.IsAccepted(request) && request.EndedAt < seen.Now - (4 * Rhythm.Burst));

    private int MaxWrites => requests.Count(request => url.IsAccepted(request) || request.IsOpen);

    private bool IsGet => seen.Options.Requests.EffectiveMethod == HttpMethod.Get;

    /// <summary>A POST that reads before it writes more likely checks for a duplicate, and its write matters.</summary>
    private bool IsCache => IsGet && url.ReadsBeforeWriting;

    /// <summary>The write whose total is compared with the requests, if they have no <c>{id}</c> to follow.</summary>
    private Expectation? CountedWrite
    {
        get
        {
            if (url.WritesTokens || requests is [])
            {
                return null;
            }
            return IsGet ? url.CountedWrite : url.CountedWrite ?? url.WriteAfterRead;
        }
    }

    /// <summary>Timing does not prove which URL writes, so a remark on the totals must hold whichever it is.</summary>
    private IEnumerable<WriteRules> PossibleWriters =>
        seen.Baseline.Urls.Where(other => !other.OnlyPings).Select(other => new WriteRules(seen, other, judgedUntil)).Append(this);

    /// <summary>A request that was accepted must have its <c>{id}</c> in a write that reached Redis.</summary>
    public string? FindLost()
    {
        if (!url.WritesTokens || IsCache || UnwrittenCount == 0)
        {
            return null;
        }
        return $"{UnwrittenCount} of {Accepted.Count} accepted writes were lost: {url.Url} answered with success, "
            + $"and their {{id}} had not reached Redis {Wording.Format(seen.Now - seen.ReturnedAt)} after it was available again."
            + (IsGet ? " If these writes only fill a cache, use {n} in place of {id}." : "");
    }

    /// <summary>Totals do not show which writes are missing, or whether they matter, so this is a doubt and no failure.</summary>
    public Doubt? FindMissing()
    {
        if (CountedWrite is not { } write)
        {
            return null;
        }
        var missing = PossibleWriters.Min(rules => rules.MinWrites) - CountApplied(write);
        if (missing <= 0)
        {
            return null;
        }
        var hint = seen.Options.Requests.HasToken(url.Url) ? "" : "Put {id} into the request, so that the test can follow each write. ";
        return new(
            $"Writes are missing: at least {Wording.Count(missing, "request")} succeeded without {write.Name}.",
            $"{hint}If this write may be lost, add --ignore '{write.Name}'.");
    }

    public IEnumerable<Remark> FindRemarks()
    {
        Remark?[] remarks = url.WritesTokens switch
        {
            true when IsCache => [FindUncached()],
            true => [FindOnlyOnOldMaster(), FindWrittenAlthoughFailed(), FindWrittenTwice()],
            false => [FindMissing(), FindSurplus()],
        };
        return remarks.OfType<Remark>();
    }

    private Cost? FindUncached() => UnwrittenCount == 0 ? null : new(
        $"It served {Wording.Count(UnwrittenCount, "request")} without storing the {{id}}. "
        + "A GET that reads a key before it writes that key counts as a cache, so this is no loss.");

    /// <summary>No client can avoid all of these, so they fail no scenario.</summary>
    private Cost? FindOnlyOnOldMaster()
    {
        var kept = seen.Exchanges
            .Where(exchange => exchange.WasApplied && !(seen.IsOnOldMaster(exchange) && exchange.SentAt > seen.Failover!.ReplicaLeftAt))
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

    /// <summary>The requests of <c>--check-during</c> would count as a surplus.</summary>
    private Cost? FindSurplus()
    {
        if (CountedWrite is not { } write || seen.Options.CheckDuring is not null)
        {
            return null;
        }
        var atMost = PossibleWriters.Max(rules => rules.MaxWrites);
        var surplus = CountApplied(write) - atMost;
        if (surplus <= 0 || atMost >= requests.Count)
        {
            return null;
        }
        var hint = seen.Options.Requests.HasToken(url.Url) ? "" : " Use {id} to follow each write.";
        return new($"Redis got {Wording.Count(surplus, "more write")} ({write.Name}) than there were successful requests.{hint}");
    }

    private int CountApplied(Expectation write) => seen.Exchanges
        .Where(exchange => write.Matches(exchange) && exchange.WasApplied && exchange.SentAt >= requests[0].StartedAt)
        .Sum(exchange => exchange.Count);
}
