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

    public Observation Observe()
    {
        var since = new[] { beganAt - Observation.LeadIn, application.StartedAt }.Max();
        // The requests are read first, so that the writes of each one that has ended are in the log.
        var requests = application.Load.Read(since);
        var exchanges = lab.Log.Read(since);
        return new(scenario, lab.Options, baseline, beganAt, returnedAt, lab.Log.Now, exchanges, requests)
        {
            Modes = [.. lab.First.History.Where(step => step.At >= beganAt)],
            Library = ClientLibrary.Find(lab.Log.Library),
            ExitCode = application.ExitCode,
            WorkerExits = [.. application.WorkerExits.Where(exit => exit.At >= beganAt)],
            PausedAt = pausedAt,
            Failover = Failover,
        };
    }

    public RecoveryStatus Poll()
    {
        var status = new RecoveryStatus(Observe());
        if (status.NeedsPause)
        {
            pausedAt = status.Seen.Now;
            application.Load.IsPaused = true;
        }
        return status;
    }

    /// <param name="isComplete">Must come true in time.</param>
    public async Task<RecoveryStatus> WatchAsync(Func<RecoveryStatus, bool> isComplete, CancellationToken ct)
    {
        RecoveryStatus status = null!;
        await lab.WaitAsync(() => isComplete(status = Poll()), TimeSpan.FromDays(1), ct);
        return status;
    }
}
