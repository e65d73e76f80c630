using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester.Verdicts;

/// <summary>Which of the application's URLs and work are back, and what must happen until that is known for all of them.</summary>
internal sealed class RecoveryStatus
{
    /// <summary>The watch outlasts a limit by this much, so that a near miss is reported with its time.</summary>
    private static readonly TimeSpan WatchMargin = Expectation.MinStreak + TimeSpan.FromSeconds(2);

    private readonly List<Recovery> recoveries;

    public RecoveryStatus(Observation seen)
    {
        Seen = seen;
        recoveries = [.. seen.Baseline.Urls.Select(
            url => new Recovery(url, null, new StatusRules(seen, url).FindReturn() - seen.ReturnedAt, seen.BackWithin))];
        var rules = new ReturnRules(seen);
        foreach (var expected in seen.Baseline.Expectations)
        {
            var backAt = rules.Find(expected);
            if (backAt is null && expected.IsOwn && seen.PausedAt is null && rules.Find(expected, trustsRequests: true) is not null)
            {
                HasUnprovenWork = true;
            }
            else
            {
                recoveries.Add(new(null, expected, backAt - seen.ReturnedAt, seen.GetLimit(expected)));
            }
        }
        var workers = recoveries.Where(recovery => recovery is { Expectation.IsWorker: true, After: not null });
        Readers = [.. workers.Select(recovery => new ReaderRules(seen, recovery.Expectation!, rules)).Where(queue => queue.Needed > 1)];
        var pollers = workers.Where(recovery => recovery is { IsLate: false, Expectation.PollRate: not null });
        Pollers = [.. pollers.Select(recovery => new PollerRules(seen, recovery, rules))];
    }

    public Observation Seen { get; }

    /// <summary>The queues that several workers read, and at least one of them reads again.</summary>
    public IReadOnlyList<ReaderRules> Readers { get; }

    /// <summary>The queues that were polled at a known rate, and whose first poller is back in time.</summary>
    public IReadOnlyList<PollerRules> Pollers { get; }

    public bool AreReadersBack => Readers.All(queue => queue.Recovery.After is not null);

    /// <summary>Leaves out the work for which only a pause in the requests can tell.</summary>
    public IReadOnlyList<Recovery> Recoveries => recoveries;

    /// <summary>The time from the database's return until all of <see cref="Recoveries"/> worked again; null if one does not.</summary>
    public TimeSpan? BackAfter => recoveries.TrueForAll(recovery => recovery.After is not null)
        ? recoveries.Select(recovery => recovery.After).DefaultIfEmpty(TimeSpan.Zero).Max() : null;

    public LedgerRules Writes => field ??= new(Seen, BackAfter);

    /// <summary>Whether all else is back, and the requests must pause, because their commands hide a worker's or a loss.</summary>
    public bool NeedsPause => WorkNeedsPause || (IsBack && Writes.NeedsPause);

    public bool IsBack => !HasUnprovenWork && BackAfter is not null && AreReadersBack && Pollers.All(queue => queue.IsBack);

    /// <summary>Whether whatever is not back by now has missed its limit.</summary>
    public bool IsOverdue
    {
        get
        {
            var limits = recoveries.Select(recovery => recovery.Limit + (recovery.Expectation?.ConfirmationTime ?? TimeSpan.Zero));
            var end = Seen.ReturnedAt + limits.Append(Seen.Options.MaxWait).Max();
            var ownRounds = Seen.Baseline.Expectations.Where(expected => expected.IsOwn).Select(expected => 2 * expected.ConfirmationTime);
            var pauseEnd = Seen.QuietFrom + ownRounds.DefaultIfEmpty().Max();
            var readersEnd = Readers.Where(queue => queue.Recovery.After is null).Max(queue => (TimeSpan?)queue.Deadline);
            var pollersEnd = Pollers.Where(queue => !queue.IsBack).Max(queue => (TimeSpan?)queue.Deadline);
            return !NeedsPause && Seen.Now >= new[] { end, pauseEnd, readersEnd, pollersEnd, Seen.Failover?.DemotedAt }.Max() + WatchMargin;
        }
    }

    private bool HasUnprovenWork { get; }

    private bool WorkNeedsPause => BackAfter is not null
        && (HasUnprovenWork || Readers.Any(queue => queue.NeedsPause) || Pollers.Any(queue => queue.NeedsPause));

    /// <summary>
    /// Whether the work may only have changed because a worker's backlog has ended: the worker now sleeps between its fetches, or
    /// no longer sends the commands of a job.
    /// </summary>
    public bool IsExplainedByBacklog(Recovery late) => late.Expectation is { Activity.IsLasting: false } expected
        && Seen.FindError(expected) is null
        && Seen.Baseline.Workers.Any(worker => !Fills(expected, worker) && HasWorkedOff(worker, expected));

    private static bool Fills(Expectation expected, Expectation worker) =>
        expected.Queues is [] && worker.Queues.Contains(expected.Activity.Target);

    private bool HasWorkedOff(Expectation worker, Expectation late)
    {
        var fetches = Seen.Exchanges.Where(exchange => exchange.IsForwarded && worker.IsSameJob(exchange)).ToList();
        if (worker is { WasIdle: false, TookJobs: true, Blocks: false } && fetches.Exists(FoundNothing))
        {
            return true;
        }
        var since = (Seen.PausedAt ?? Seen.Now) - worker.MaxPause;
        return worker.TookJobs && late is { IsWorker: false, Kind: ActivityKind.Command }
            && recoveries.Exists(recovery => recovery.Expectation == worker && !recovery.IsLate)
            && !fetches.Exists(fetch => fetch.GotJob && fetch.LastedUntil(since));

        bool FoundNothing(Exchange fetch) => fetch.IsEmpty && fetch.SentAt >= Seen.ReturnedAt;
    }
}
