using DemoApp.Tester.Clients;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Sentinel;
using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester;

/// <summary>Reads what the application has done since a fault began, and pauses the requests when the rules ask for that.</summary>
/// <param name="returnedAt">From when the application could use a database again.</param>
internal sealed class Observer(
    TestLab lab, Application application, Scenario scenario, Baseline baseline, TimeSpan beganAt, TimeSpan returnedAt)
{
    private TimeSpan? pausedAt;

    public Failover? Failover { get; init; }

    /// <summary>Null outside a scenario, where no limit is judged.</summary>
    public StallMonitor? StallMonitor { get; init; }

    public Observation Observe()
    {
        var since = new[] { beganAt - Observation.LeadIn, application.StartedAt }.Max();
        // The requests are read first, so that the writes of each one that has ended are in the log.
        var requests = application.Load.Read(since);
        var exchanges = lab.Log.Read(since);
        return new(scenario, lab.Options, baseline, beganAt, returnedAt, lab.Log.Now, exchanges, requests)
        {
            EarlierRequests = [.. application.Load.Read(application.StartedAt).Where(request => !request.LastedUntil(since))],
            Modes = [.. lab.First.History.Where(step => step.At >= beganAt)],
            Library = ClientLibrary.Find(lab.Log.Library),
            MayHaveReplacedOptions = application.MayHaveReplacedOptions,
            ExitCode = application.ExitCode,
            WorkerExits = [.. application.WorkerExits.Where(exit => exit.At >= beganAt)],
            ReachesOnlyReplica = lab.First.ReachesOnlyReplica,
            PausedAt = pausedAt,
            Failover = Failover,
            Stalls = StallMonitor?.Measure() ?? Stalls.None,
        };
    }

    public RecoveryStatus Poll() => Assess(Observe());

    /// <param name="isComplete">Must come true in time.</param>
    public async Task<Observation> WatchAsync(Func<RecoveryStatus, bool> isComplete, CancellationToken ct)
    {
        Observation seen = null!;
        await lab.WaitAsync(() => isComplete(Assess(seen = Observe())), TimeSpan.FromDays(1), ct);
        return seen;
    }

    /// <summary>The status is in run time, so that a stall does not use up the time in which the application can show a recovery.</summary>
    private RecoveryStatus Assess(Observation seen)
    {
        var status = new RecoveryStatus(seen.WithoutStalls());
        if (status.NeedsPause)
        {
            pausedAt = seen.Now;
            application.Load.IsPaused = true;
        }
        return status;
    }
}
