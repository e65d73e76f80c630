using DemoApp.Tester.Learning;
using DemoApp.Tester.Wire;
using static DemoApp.Tester.Wording;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for whether as many workers read a queue as before the fault, once one of them is back.</summary>
internal sealed class ReaderRules
{
    private readonly Observation seen;
    private readonly Expectation worker;
    private readonly List<Exchange> reads;

    /// <summary>Each of these stands for one reader while it lasts.</summary>
    private readonly List<Exchange> present;

    public ReaderRules(Observation seen, Expectation worker, ReturnRules returns)
    {
        this.seen = seen;
        this.worker = worker;
        Needed = CountNeeded();
        reads = Needed > 1 ? FindReads(returns) : [];
        present = WaitAtOnce ? reads : FindLastingConnections();
        Recovery = new(null, worker, FindReturn() - seen.ReturnedAt, seen.GetLimit(worker));
    }

    public int Needed { get; }

    /// <summary>How soon all of them were back.</summary>
    public Recovery Recovery { get; }

    /// <summary>How many have read lately.</summary>
    public int Left => Concurrency.FindPeak(present.Where(read => read.LastedUntil(seen.Now - worker.MaxPause)));

    /// <summary>Busy workers do not wait at once, and requests move a worker between the connections of a pool.</summary>
    public bool NeedsPause => Recovery.After is null && HasUrls && seen.PausedAt is null && (HasJobs || !WaitAtOnce);

    /// <summary>By then they have shown that they are back in time. After a pause, they first get time to work off their backlog.</summary>
    public TimeSpan Deadline =>
        new[] { seen.ReturnedAt, seen.QuietFrom }.Max()!.Value + Recovery.Limit + worker.ConfirmationTime;

    /// <summary>
    /// Whether a missing reader can only have stopped. Wherever there are jobs, it may instead be busy with one, or belong to a pool that
    /// grows with the load. A number that has changed since the watch is not fixed either.
    /// </summary>
    public bool IsProof => WaitAtOnce && !HasJobs
        && Needed == worker.Readers.Count && Concurrency.FindPeak(FindReadsBeforeFault()) >= Needed;

    private bool WaitAtOnce => worker.Readers.WaitAtOnce;

    private bool HasUrls => seen.Baseline.Urls is not [];

    private bool HasJobs => worker.TookJobs || seen.Exchanges.Any(exchange => exchange.GotJob && worker.IsSameJob(exchange));

    /// <summary>Says how the number differs from that before the fault.</summary>
    public string Describe()
    {
        var before = WaitAtOnce ? $"{Needed} workers waited in {worker.Name}" : $"{Needed} connections sent {worker.Name}";
        if (Recovery.After is { } after)
        {
            return $"{before} before the fault, and as many again only after {Format(after)}.";
        }
        return Left < Needed ? $"{before} before the fault, and only {Left} after it."
            : $"{before} before the fault, and as many only briefly after it.";
    }

    /// <summary>Says why the difference is no proof, and how to get one.</summary>
    public Doubt DescribeDoubt() => new(
        $"{Describe()}\nThe test cannot tell a worker that has stopped from one that is busy, or from a pool that has shrunk.",
        "Start each worker with its own --worker, or give the pool a fixed size and short jobs.");

    /// <summary>A worker may have started after the watch. The second cluster has one port for all, so all are counted there.</summary>
    private int CountNeeded()
    {
        if (seen.Scenario.NeedsSecondCluster)
        {
            var others = seen.Baseline.Workers
                .Where(other => other.Activity.Worker != worker.Activity.Worker && other.Queues.Any(worker.Queues.Contains));
            return worker.Readers.Count + others.Sum(other => other.Readers.Count);
        }
        var atFault = WaitAtOnce ? FindReadsBeforeFault().Count(read => read.LastedUntil(seen.BeganAt)) : 0;
        return Math.Max(worker.Readers.Count, atFault);
    }

    private IEnumerable<Exchange> FindReadsBeforeFault() =>
        seen.Exchanges.Where(read => read is { Cluster: 0, WasApplied: true } && read.SentAt < seen.BeganAt && worker.IsRead(read));

    /// <summary>A read that the fault has cut off shows nothing about the time after it.</summary>
    private List<Exchange> FindReads(ReturnRules returns) =>
    [
        .. returns.FindSignsOfLife(worker).Where(worker.IsRead)
            .Where(read => read.SentAt > seen.ReturnedAt || read.IsOpen || read.Succeeded)
            .GroupBy(read => read.Connection).SelectMany(SkipFalseStart).OrderBy(read => read.SentAt),
    ];

    /// <summary>As for a single worker, one read before a pause is no return, and a pause beyond the limit undoes one.</summary>
    private IEnumerable<Exchange> SkipFalseStart(IEnumerable<Exchange> ofConnection)
    {
        var first = ofConnection.First();
        var limit = seen.GetLimit(worker);
        var restart = Rhythm.FindPauses(ofConnection)
            .Where(pause => pause.Length > (ReferenceEquals(pause.Before, first) ? worker.MaxPause : limit))
            .Select(pause => pause.After).LastOrDefault(first);
        return ofConnection.Where(read => read.SentAt >= restart.SentAt);
    }

    private List<Exchange> FindLastingConnections()
    {
        var quietFrom = HasUrls ? seen.QuietFrom : seen.ReturnedAt;
        return quietFrom is { } from ? [.. Concurrency.JoinByConnection(Readers.KeepQuietConnections(reads, from))] : [];
    }

    private TimeSpan? FindReturn()
    {
        var complete = Concurrency.FindComplete(present, Needed).ToList();
        if (complete is [])
        {
            return null;
        }
        var from = complete[0].Latest.SentAt;
        var until = complete.Max(moment => moment.FirstToEnd.EndedAt ?? seen.Now);
        if (seen.Now - until > worker.MaxPause || until - from < Expectation.MinStreak || !HasEachReadAgain(from))
        {
            return null;
        }
        // They may have been busy for a while before they all waited at once, so each counts from its connection's first read.
        var returns = Concurrency.FindComplete(Concurrency.JoinByConnection(present), Needed).Select(moment => moment.Latest.SentAt);
        return new[] { returns.FirstOrDefault(from), seen.ReturnedAt }.Max();
    }

    /// <summary>A client may resend a read for a worker that has given up, so a read that ends soon must be followed by another.</summary>
    private bool HasEachReadAgain(TimeSpan since) => !WaitAtOnce || worker.BlocksFor > Expectation.MaxAwaitedBlock
        || Concurrency.FindPeak(reads.Where(read => read.SentAt > since)) >= Needed;
}
