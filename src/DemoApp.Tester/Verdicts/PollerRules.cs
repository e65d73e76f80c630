using DemoApp.Tester.Learning;
using static DemoApp.Tester.Wording;

namespace DemoApp.Tester.Verdicts;

/// <summary>The rules for whether a queue is polled as often as before the fault, once one of its pollers is back.</summary>
internal sealed class PollerRules
{
    /// <summary>A busy machine slows each poller a little, and the loss of one in two halves the rate.</summary>
    private const double MinShare = 0.75;

    private readonly Observation seen;
    private readonly PollRate before;
    private readonly int count;

    /// <summary>From then on, the reads can be compared with those before the fault.</summary>
    private readonly TimeSpan comparableFrom;

    /// <param name="worker">It is back, and has a <see cref="Expectation.PollRate"/>.</param>
    public PollerRules(Observation seen, Recovery worker, ReturnRules returns)
    {
        this.seen = seen;
        Worker = worker.Expectation!;
        before = Worker.PollRate!;
        var emptyReads = returns.FindSignsOfLife(Worker).Where(read => read.IsEmpty && Worker.IsRead(read));
        count = PollRate.CountReads(emptyReads, seen.Now - before.Window, seen.Now);

        // A client may resend a read for a poller that has given up, so the first reads after the return do not count.
        var settledAt = seen.ReturnedAt + worker.After!.Value + Worker.MaxPause;
        comparableFrom = new[] { settledAt, seen.QuietFrom }.Max()!.Value;
    }

    public Expectation Worker { get; }

    /// <summary>The requests' jobs would keep a poller from finding its queue empty.</summary>
    public bool NeedsPause => seen.Baseline.Urls is not [] && seen.PausedAt is null;

    public bool IsBack => IsMeasured && count >= MinShare * before.Count;

    public bool HasDropped => IsMeasured && !IsBack;

    /// <summary>The pollers first work off the jobs of the fault, and find the queue empty only after that.</summary>
    public TimeSpan Deadline => comparableFrom + seen.BackWithin + before.Window;

    private bool IsMeasured => !NeedsPause && seen.Now >= comparableFrom + before.Window;

    public Doubt DescribeDoubt() => new(
        $"{Worker.Name} found its queue empty at least {before.Count} times in {Format(before.Window)} before the fault, and only "
        + $"{Count(count, "time")} after it. Some pollers may have stopped, or are still busy.",
        "Start each poller with its own --worker. If they need longer to work off their jobs, raise --back-within.");
}
