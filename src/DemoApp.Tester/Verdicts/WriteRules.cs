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

    public IEnumerable<string> FindRemarks()
    {
        if (url.WritesTokens && IsCache)
        {
            var remark = $"It served {Wording.Count(UnwrittenCount, "request")} without storing the {{id}}. "
                + "A GET that reads a key before it writes that key counts as a cache, so this is no loss.";
            return UnwrittenCount > 0 ? [remark] : [];
        }
        string?[] remarks = url.WritesTokens ? [FindOnlyOnOldMaster(), FindWrittenAlthoughFailed(), FindWrittenTwice()] : [CompareCounts()];
        return remarks.OfType<string>();
    }

    /// <summary>No client can avoid all of these, so they fail no scenario.</summary>
    private string? FindOnlyOnOldMaster()
    {
        var kept = seen.Exchanges
            .Where(exchange => exchange.WasApplied && !(seen.IsOnOldMaster(exchange) && exchange.SentAt > seen.Failover!.ReplicaLeftAt))
            .SelectMany(write => write.Tokens).ToHashSet();
        var accepted = requests.FindAll(url.IsAccepted);
        var lost = accepted.Count(request => written.Contains(request.Number) && !kept.Contains(request.Number));
        return lost == 0 ? null : $"{lost} of {accepted.Count} accepted writes are lost: only the old master got them, after its replica "
            + "was promoted. With min-replicas-to-write 1 it refuses them, and so does the new master unless there is a second replica.";
    }

    private string? FindWrittenAlthoughFailed()
    {
        var count = requests.Count(request => !request.IsOpen && !url.IsAccepted(request) && written.Contains(request.Number));
        return count == 0 ? null : $"Written although the request failed: {Wording.Count(count, "request")} to {url.Url}.";
    }

    /// <summary>One request may cause several writes, so only more than before the fault count.</summary>
    private string? FindWrittenTwice()
    {
        var writes = Baseline.CountTokenWrites(seen.Exchanges)
            .ToLookup(ofToken => ofToken.Key.Token, ofToken => (ofToken.Key.Command, Count: ofToken.Value));
        var count = requests.Count(request => writes[request.Number].Any(
            write => write.Count > seen.Baseline.WritesPerToken.GetValueOrDefault(write.Command, int.MaxValue)));
        return count == 0 ? null : $"Written twice: {Wording.Count(count, "request")} to {url.Url}.";
    }

    /// <summary>Without <c>{id}</c>, only the totals can be compared. The requests of <c>--check-during</c> would distort them.</summary>
    private string? CompareCounts()
    {
        if (url.CountedWrite is not { } write || requests is [] || seen.Options.CheckDuring is not null)
        {
            return null;
        }
        var applied = seen.Exchanges.Where(exchange => write.Matches(exchange) && exchange.WasApplied)
            .Where(exchange => exchange.SentAt >= requests[0].StartedAt).Sum(exchange => exchange.Count);
        // Timing does not prove which URL writes, so a remark must hold whichever it is.
        var ofEachUrl = seen.Baseline.Urls.Where(other => !other.OnlyPings).Select(other => new WriteRules(seen, other, judgedUntil))
            .Append(this).ToList();
        var (atLeast, atMost) = (ofEachUrl.Min(rules => rules.MinWrites), ofEachUrl.Max(rules => rules.MaxWrites));
        var hint = seen.Options.Requests.HasToken(url.Url) ? "" : " Use {id} to follow each write.";
        if (applied < atLeast)
        {
            return $"Writes are missing: at least {Wording.Count(atLeast - applied, "request")} succeeded without {write.Name}.{hint}";
        }
        if (applied > atMost && atMost < requests.Count)
        {
            return $"Redis got {Wording.Count(applied - atMost, "more write")} ({write.Name}) than there were successful requests.{hint}";
        }
        return null;
    }
}
