using DemoApp.Tester.Learning;

namespace DemoApp.Tester.Verdicts;

/// <summary>Says which writes a pass is about, which it is not about and why, and how many losses it can hide.</summary>
internal sealed class CoverageRules(RecoveryStatus status)
{
    /// <summary>A queue library makes many writes for one job. With <c>--verbose</c>, all are named.</summary>
    private const int MaxNamed = 4;

    private readonly Observation seen = status.Seen;
    private readonly Ledger ledger = status.Seen.Baseline.Ledger;

    public IEnumerable<Cost> Describe()
    {
        var unfollowed = ledger.Unfollowed.GroupBy(write => write.Reason, write => write.Write);
        string[] lines = [DescribeFollowed(), DescribeExcused(), .. unfollowed.Select(DescribeUnfollowed)];
        return lines.Where(line => line is not "").Select(line => new Cost(line));
    }

    private static string Explain(Excuse excuse) => excuse switch
    {
        Excuse.Fill => "a cache's fill",
        Excuse.Lock => "a released lock",
        Excuse.Upkeep => "an expiry or a trim",
        _ => "--ignore",
    };

    private static string Explain(BlindSpot reason) => reason switch
    {
        BlindSpot.StreamEntries => "which names a stream's entries, and cannot carry the {id}",
        BlindSpot.Worker => "which a worker sends without each request's {id}",
        BlindSpot.SharedPort => "which may be a worker's, and lacks the {id}",
        BlindSpot.Background => "which is also sent while no request runs, and lacks the {id}",
        _ => "which only some requests cause, or which comes late and lacks the {id}",
    };

    private string DescribeFollowed()
    {
        var unfollowed = ledger.Unfollowed.Select(write => write.Write).ToList();
        var byToken = ledger.Entries.Where(entry => entry.Trail is not null).Select(entry => entry.Write).Except(unfollowed).ToList();
        var totals = status.Writes.Totals.Where(total => !unfollowed.Contains(total.Write)).ToList();
        var byObstacle = byToken.ToLookup(FindObstacle);
        List<string> sentences = byObstacle.Contains(null) ? [$"Checked by {{id}}: {Name(byObstacle[null])}."] : [];
        sentences.AddRange(byObstacle.Where(writes => writes.Key is not null)
            .Select(writes => $"The {{id}} arrived with {Name(writes)}, and the test could not read it back: {writes.Key}."));
        if (totals is not [])
        {
            var tolerance = totals.Max(total => total.FindTolerance(FindReturn(total.Write)));
            var each = totals.Count > 1 ? " each" : "";
            var hidden = tolerance == 0 ? "" : $", which can hide up to {Wording.Count(tolerance, "lost write")}{each}";
            sentences.Add($"Only counted: {Name(totals.Select(total => total.Write))}{hidden}.");
        }
        return string.Join(' ', sentences);
    }

    private string? FindObstacle(Expectation write) =>
        seen.Reading.Findings.FirstOrDefault(finding => finding.Obstacle is not null && write.Matches(finding.Placement.Write))?.Obstacle;

    private string DescribeExcused()
    {
        var parts = ledger.Excused.GroupBy(write => write.Reason, write => write.Write).OrderBy(alike => alike.Key)
            .Select(alike => $"{Name(alike)} ({Explain(alike.Key)})");
        return ledger.Excused is [] ? "" : $"Not owed: {string.Join("; ", parts)}.";
    }

    /// <summary>No total limits the loss. Such a write may follow its response, so the requests just before the fault count too.</summary>
    private string DescribeUnfollowed(IGrouping<BlindSpot, Expectation> writes)
    {
        var backAt = writes.Max(FindReturn);
        var atRisk = seen.Baseline.Urls.Sum(url => seen.GetRequests(url).Count(sent => url.IsAccepted(sent) && sent.StartedAt <= backAt));
        var remedy = writes.Key switch
        {
            BlindSpot.StreamEntries => "If it matters, look for pending entries with --check and XPENDING.",
            BlindSpot.SharedPort when seen.Options.Workers is [] =>
                "If it matters, let it carry the request's {id}, or start the worker with --worker.",
            _ => "If it matters, let it carry the request's {id}, or verify it with --check.",
        };
        return $"Not checked: {Name(writes)}, {Explain(writes.Key)}. "
            + $"That can hide the lost writes of up to {Wording.Count(atRisk, "request")}.\n{remedy}";
    }

    /// <summary>Returns when the URLs and that write worked again. A worker that is back later loses no request's write.</summary>
    private TimeSpan FindReturn(Expectation write) => status.Recoveries
        .Where(recovery => recovery.Url is not null || recovery.Expectation == write)
        .Max(recovery => (seen.ReturnedAt + recovery.After) ?? seen.Now);

    private string Name(IEnumerable<Expectation> writes)
    {
        var names = writes.Select(write => write.Name).Distinct().ToList();
        return Wording.Join(names, seen.Options.IsVerbose ? names.Count : MaxNamed);
    }
}
