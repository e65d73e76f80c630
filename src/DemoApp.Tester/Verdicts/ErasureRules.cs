using DemoApp.Tester.Learning;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rule that an accepted request's <c>{id}</c> must stay in a key to which the healthy writes only ever added.</summary>
internal sealed class ErasureRules
{
    private readonly Observation seen;

    /// <summary>Each has the ids among the erased ones that had to stay, and at least one.</summary>
    private readonly List<(Erasure Erasure, List<long> Tokens)> losses = [];

    public ErasureRules(Observation seen)
    {
        this.seen = seen;
        var keys = seen.Baseline.Ledger.GrowingKeys;
        if (keys is [])
        {
            return;
        }
        foreach (var erasure in new KeyHistory(seen.Exchanges).FindErasures().Where(IsJudged))
        {
            var owed = FindOwed(erasure.Key.Pattern);
            if (erasure.Tokens.Where(owed.Contains).ToList() is [_, ..] lost)
            {
                losses.Add((erasure, lost));
            }
        }

        bool IsJudged(Erasure erasure) => keys.Contains(erasure.Key.Pattern) && !erasure.IsRotation
            && erasure.Write.IsWork && erasure.Write.SentAt >= seen.BeganAt && !seen.IsUnreplicated(erasure.Write);
    }

    /// <summary>Whether each id is still there. If not, the application may yet put it back.</summary>
    public bool IsBalanced => losses is [];

    /// <summary>The accepted requests of this process whose ids the fault itself has left in Redis.</summary>
    private List<RequestSample> Durable => field ??= [.. FindRequests().Where(seen.Baseline.IsAccepted).Where(IsDurable)];

    /// <summary>The writes that fill a key again follow its deletion at once, so the very latest erasures do not count.</summary>
    public IEnumerable<(string Problem, string? Advice)> FindLost()
    {
        var settled = losses.Where(loss => loss.Erasure.Write.SentAt < seen.Now - RequestPause.Aftermath);
        foreach (var alike in settled.GroupBy(loss => ($"{loss.Erasure.Write.Activity}", loss.Erasure.Key.Pattern)))
        {
            var (write, key) = alike.Key;
            var count = alike.SelectMany(loss => loss.Tokens).Distinct().Count();
            var problem = $"{LedgerRules.CountLost(count)}: Redis had stored the {{id}}, and {write} erased it. "
                + $"Before the fault, the writes to {key} only added ids.";
            yield return (problem, Advice.ForErasure(write, alike.Select(loss => loss.Erasure)));
        }
    }

    private HashSet<long> FindOwed(string key)
    {
        var urls = seen.Baseline.Ledger.Entries.Where(entry => entry.Trail?.Keys.Contains(key) is true).Select(entry => entry.Url).ToList();
        return [.. Durable.Where(request => urls.Contains(request.Url)).Select(request => request.Number)];
    }

    /// <summary>The probes went to the first process, and the test may have emptied Redis since.</summary>
    private IEnumerable<RequestSample> FindRequests()
    {
        var requests = seen.EarlierRequests.Concat(seen.Requests).ToList();
        var firstAt = requests.Min(request => (TimeSpan?)request.StartedAt);
        return requests.Concat(seen.Baseline.ProbeRequests.Where(probe => probe.StartedAt > firstAt));
    }

    private bool IsDurable(RequestSample request)
    {
        if (seen.Scenario.LosesData)
        {
            return request.StartedAt >= seen.ReturnedAt;
        }
        return seen.Failover is null || FindFirstWrite(request) is not { } write || !seen.IsUnreplicated(write);
    }

    private Exchange? FindFirstWrite(RequestSample request) =>
        seen.Exchanges.FirstOrDefault(write => write.WasApplied && write.Tokens.Contains(request.Number));
}
