using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;
using static DemoApp.Tester.Wording;

namespace DemoApp.Tester.Verdicts;

/// <summary>Applies all rules to what was seen in one scenario, and words the result.</summary>
internal sealed class Judge(RecoveryStatus status)
{
    /// <summary>A longer list would be hard to read. The HTML report has all.</summary>
    private const int MaxNamed = 3;

    private readonly Observation seen = status.Seen;

    /// <summary>Whether watching for longer would not change the verdict.</summary>
    public bool IsComplete
    {
        get
        {
            if (seen.ExitCode is not null || status.IsOverdue)
            {
                return true;
            }
            return status.IsBack && !Replica.HidesBehindSecondAddress
                && !seen.Requests.Any(request => seen.IsUndecided(request) && request.StartedAt < seen.ReturnedAt + status.BackAfter)
                && status.Writes.IsBalanced;
        }
    }

    private Dictionary<UrlBaseline, StatusRules> Statuses =>
        field ??= seen.Baseline.Urls.ToDictionary(url => url, url => new StatusRules(seen, url));

    private WaitRules Waits => field ??= new(seen);

    private JobRules Jobs => field ??= new(seen);

    private ReplicaRules Replica => field ??= new(seen);

    private Advice Advice => field ??= new(seen);

    /// <summary>A worker that is late itself has failed already, so its number adds nothing.</summary>
    private IEnumerable<ReaderRules> LateReaders => status.Readers.Where(queue => queue.Recovery.IsLate
        && !status.Recoveries.Any(recovery => recovery.Expectation == queue.Recovery.Expectation && recovery.IsLate));

    /// <summary>The requests pause only when all else is back, and without that pause the number may be too low.</summary>
    private IEnumerable<Doubt> DoubtfulReaders =>
        LateReaders.Where(queue => !queue.IsProof && !queue.NeedsPause).Select(queue => queue.DescribeDoubt());

    /// <summary>Fewer connections say the same as a lower rate, and more exactly.</summary>
    private IEnumerable<Doubt> DoubtfulPollers => status.Pollers
        .Where(queue => queue.HasDropped && !LateReaders.Any(readers => readers.Recovery.Expectation == queue.Worker))
        .Select(queue => queue.DescribeDoubt());

    private IEnumerable<(string Problem, string? Advice)> FailedRequests =>
    [
        .. status.Writes.FindLost().Select(problem => (problem, (string?)null)),
        .. new ReadBackRules(seen).FindLost(),
        .. Statuses.Values.Select(url => url.FindUnserved()).OfType<string>().Select(problem => (problem, Advice.ForUnserved())),
    ];

    public ScenarioResult Decide()
    {
        var isExplained = FindLate().ToLookup(status.IsExplainedByBacklog);
        var late = isExplained[false].ToList();
        var worker = FindStoppedWorker(late);
        Remark?[] remarks =
        [
            .. Statuses.Values.Select(url => url.Describe()),
            .. status.Writes.FindRemarks(),
            .. new ReadBackRules(seen).FindDoubts(),
            .. new GapRules(seen).Find([.. isExplained[true]]),
            .. DoubtfulReaders,
            .. DoubtfulPollers,
            worker is null ? DescribeUncounted() : null,
            worker is null ? Jobs.DescribeBacklog() : null,
            Jobs.DescribeUndelivered(),
        ];
        var result = new ScenarioResult(seen.Scenario, seen)
        {
            Summary = Summarize(),
            IsWaitUnmeasured = Waits.IsUnmeasured,
            Recoveries = status.Recoveries,
            Failures = [.. JoinByAdvice([.. FindFailures(late, worker), .. FailedRequests])],
            Details = worker is null || seen.ExitCode is not null ? [] : [.. DescribeWork(late).Select(failure => failure.Problem)],
            Remarks = [.. remarks.OfType<Remark>().Distinct()],
        };
        if (result.Verdict != Verdict.Passed)
        {
            return result;
        }
        if (new GapRules(seen).FindUnusualAllowance() is { } doubt)
        {
            return result with { Remarks = [.. result.Remarks, doubt] };
        }
        return result with { Remarks = [.. result.Remarks, .. new CoverageRules(status).Describe()] };
    }

    /// <summary>Returns the failures without their advice.</summary>
    public IEnumerable<string> FindProblems()
    {
        var late = FindLate().Where(recovery => !status.IsExplainedByBacklog(recovery)).ToList();
        return FindFailures(late, FindStoppedWorker(late)).Concat(FailedRequests).Select(failure => failure.Problem);
    }

    /// <summary>For the time from the start of <c>--check</c>, with its end as the return, says what has not stayed back.</summary>
    public IEnumerable<string> FindRelapses()
    {
        if (seen.ExitCode is { } code)
        {
            return [$"The application was back, and exited with code {code} before the scenario and its check had ended."];
        }
        var duringCheck = new ReturnRules(seen with { ReturnedAt = seen.BeganAt });
        var stopped = status.Recoveries
            .Where(recovery => (recovery.After is null || HasPaused(recovery)) && !status.IsExplainedByBacklog(recovery))
            .Select(recovery => recovery.Url?.Url ?? recovery.Expectation!.Name).ToList();
        return stopped is [] ? [] : [$"It was back, and stopped again during the check: {Join(stopped, MaxNamed)}."];

        bool HasPaused(Recovery recovery) => recovery.Expectation is { IsOwn: true } or { Activity.IsLasting: true }
            && Rhythm.FindPauses(duringCheck.FindSignsOfLife(recovery.Expectation)).Any(pause => pause.Length > recovery.Limit);
    }

    /// <summary>Says which queues have lost a reader during <c>--check</c>. That is no failure, because it may be busy.</summary>
    public IEnumerable<Doubt> FindMissingReaders() =>
        LateReaders.Where(queue => queue.Recovery.After is null).Select(queue => queue.DescribeDoubt()).Concat(DoubtfulPollers).Distinct();

    /// <summary>Problems with the same advice share an entry. The advice follows on lines of its own, and no line is repeated.</summary>
    private static IEnumerable<string> JoinByAdvice(List<(string Problem, string? Advice)> failures)
    {
        HashSet<string> given = [];
        foreach (var alike in failures.GroupBy(failure => failure.Advice ?? failure.Problem))
        {
            var advice = alike.First().Advice?.Split('\n') ?? [];
            yield return string.Join('\n', [string.Join(' ', alike.Select(failure => failure.Problem)), .. advice.Except(given)]);
            given.UnionWith(advice);
        }
    }

    /// <summary>A rate limit also stops the commands that the requests would cause.</summary>
    private IEnumerable<Recovery> FindLate()
    {
        var isRateLimited = Statuses.Values.Any(url => url.IsRateLimited);
        return status.Recoveries.Where(recovery => recovery.IsLate && (!isRateLimited || recovery.Expectation?.Activity.IsLasting is true));
    }

    private string Summarize()
    {
        if (seen.ExitCode is not null)
        {
            return $"longest wait {Waits.Describe()}, exited";
        }
        var election = seen.Failover is { } failover ? $"new master after {Format(failover.SwitchedAt - failover.CausedAt)}, then " : "";
        return $"longest wait {Waits.Describe()}, {election}{DescribeReturn()}";
    }

    private string DescribeReturn()
    {
        if (status.BackAfter is not { } after)
        {
            return $"not back after {Format(seen.Now - seen.ReturnedAt)}";
        }
        if (!status.AreReadersBack || status.Pollers.Any(queue => queue.HasDropped))
        {
            return $"partly back after {Format(after)}";
        }
        return $"back after {Format(status.Readers.Select(queue => queue.Recovery.After!.Value).Append(after).Max())}";
    }

    /// <summary>Only reads that wait at once prove the number of workers, so the verdict says what it covers without them.</summary>
    private Cost? DescribeUncounted()
    {
        var names = seen.Baseline.Workers.Where(worker => !worker.Readers.WaitAtOnce).Select(worker => worker.Name).Distinct().ToList();
        if (names is [] || seen.ExitCode is not null || LateReaders.Any() || DoubtfulPollers.Any())
        {
            return null;
        }
        return new($"The test can count only the lasting connections that send {Join(names, MaxNamed)}, not the workers behind them.\n"
            + "If workers share a connection, or connect for each read, start each with its own --worker.");
    }

    /// <summary>Deliveries also end when the requests queue nothing, which is not the worker's failure.</summary>
    private Recovery? FindStoppedWorker(List<Recovery> late) => late.Find(recovery => recovery.Expectation?.IsWorker is true)
        ?? late.Find(recovery => recovery.Expectation?.Kind == ActivityKind.Delivery && seen.Baseline.Workers.Any()
            && (Jobs.DescribeBacklog() is not null || late.TrueForAll(other => other.Url is null && !other.Expectation!.IsPrompted)));

    private IEnumerable<(string Problem, string? Advice)> FindFailures(List<Recovery> late, Recovery? worker)
    {
        if (seen.ExitCode is { } code)
        {
            yield return ($"The application exited with code {code}.", Advice.ForExit());
            yield break;
        }
        if (Waits.IsTooLong)
        {
            yield return ($"{NameLongestWait()} took longer than {Format(seen.Options.MaxWait)}.", Advice.ForLongWait());
        }
        foreach (var recovery in late.Where(recovery => recovery.Url is not null))
        {
            var who = Statuses.Count > 1 ? recovery.Url!.Url : "It";
            var change = Statuses[recovery.Url!].DescribeChange();
            yield return ($"{who} did not serve again within {Format(recovery.Limit)}{change}.", Advice.ForLateReturn(recovery));
        }
        foreach (var failure in worker is null ? DescribeWork(late) : [(DescribeWorker(worker), Advice.ForWorker(worker))])
        {
            yield return failure;
        }
        foreach (var queue in LateReaders.Where(queue => queue.IsProof))
        {
            yield return (queue.Describe(), Advice.ForWorker(queue.Recovery));
        }
        if (Replica.HidesBehindSecondAddress)
        {
            yield return ("It writes only to the second address, and has not left the replica at the first.", Advice.ForReplica());
        }
    }

    private string DescribeWorker(Recovery late)
    {
        var who = seen.Options.NameWorker(late.Expectation!.Activity.Worker);
        if (late.After is { } after)
        {
            var which = seen.Baseline.Workers.Count() > 1 ? $" ({late.Expectation!.Name})" : "";
            return $"{who} took jobs again only after {Format(after)}{which}.";
        }
        var error = seen.FindError(late.Expectation!) is { } failed ? $" {late.Expectation!.Name} now gets {failed.ErrorCode}." : "";
        if (Jobs.DescribeUntaken() is { } untaken)
        {
            return $"{who} stopped taking jobs: {untaken}.{error}";
        }
        return error is "" ? $"{who} stopped taking jobs ({late.Expectation!.Name})." : $"{who} stopped taking jobs.{error}";
    }

    /// <summary>Other late work explains late deliveries, so those are named only if they are alone.</summary>
    private IEnumerable<(string Problem, string? Advice)> DescribeWork(List<Recovery> late) => late
        .Where(recovery => recovery.Expectation is { } expected && (expected.Kind != ActivityKind.Delivery || late.Count == 1))
        .GroupBy(recovery => (Verb: GetVerb(recovery.Expectation!.Kind), Outcome: DescribeOutcome(recovery, recovery.Expectation)))
        .Select(alike =>
        {
            var names = Join([.. alike.Select(recovery => recovery.Expectation!.Name).Distinct()], MaxNamed);
            return ($"It {alike.Key.Verb} {names} before the fault, and {alike.Key.Outcome}.", Advice.ForLateReturn(alike.First()));
        });

    private string NameLongestWait() => Waits.LongestRequest switch
    {
        null => "A command",
        { Url: var url } when Statuses.Count > 1 => $"A request to {url}",
        _ => "A request",
    };

    private static string GetVerb(ActivityKind kind) => kind switch
    {
        ActivityKind.Subscription => "subscribed to",
        ActivityKind.Tracking => "had switched on",
        ActivityKind.BlockingRead => "waited in",
        ActivityKind.Delivery => "received",
        _ => "steadily sent",
    };

    private string DescribeOutcome(Recovery late, Expectation expected)
    {
        if (late.After is null && seen.FindError(expected) is { } failed)
        {
            return $"now gets {failed.ErrorCode}";
        }
        var successes = seen.Exchanges.Where(exchange => expected.Matches(exchange) && !seen.IsOnOldMaster(exchange))
            .Where(exchange => exchange.Succeeded && exchange.LastedUntil(seen.ReturnedAt)).ToList();
        var place = seen.Failover is null ? "again" : "on the new master";
        return (late.After ?? successes.FirstOrDefault()?.RepliedAt - seen.ReturnedAt) switch
        {
            null => $"never {place}",
            { } after when after > late.Limit => $"{place} only after {Format(after)}",
            _ when expected.Kind == ActivityKind.Subscription && successes.Exists(subscription => subscription.IsOpen) =>
                "on fewer connections after it",
            _ when expected is { IsOwn: true, IsPrompted: true } && seen.PausedAt is not null => "after it only for requests",
            _ => "only briefly after it",
        };
    }
}
