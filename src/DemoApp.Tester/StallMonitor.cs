using DemoApp.Tester.Verdicts;

namespace DemoApp.Tester;

/// <summary>
/// Measures for how long the test's own process does not run, as on a paused virtual machine. That time counts as the application's wait,
/// and cannot be subtracted, because the application's timeouts expire during it.
/// </summary>
internal sealed class StallMonitor : IDisposable
{
    private static readonly TimeSpan Heartbeat = TimeSpan.FromMilliseconds(50);

    /// <summary>Shorter gaps between two heartbeats are usual on a busy machine.</summary>
    private static readonly TimeSpan MinGap = TimeSpan.FromMilliseconds(200);

    /// <summary>The advised client settings leave about this margin to the default limits.</summary>
    private static readonly TimeSpan MinTotal = TimeSpan.FromMilliseconds(500);

    private readonly Lock gate = new();
    private readonly TimeProvider time;
    private readonly ITimer timer;
    private long lastBeat;
    private TimeSpan total;

    public StallMonitor(TimeProvider time)
    {
        this.time = time;
        lastBeat = time.GetTimestamp();
        timer = time.CreateTimer(_ => Measure(), null, Heartbeat, Heartbeat);
    }

    /// <summary>The verdict stays as it is, because a stall does not show that the application is sound.</summary>
    public ScenarioResult AddTo(ScenarioResult result)
    {
        var stalled = Measure();
        if (stalled < MinTotal)
        {
            return result;
        }
        if (result.Verdict == Verdict.Passed)
        {
            return result with { Stalled = stalled };
        }
        var remark = $"The test itself stalled for {Wording.Format(stalled)}, which may have caused this result. "
            + "Run it again when the machine is less busy.";
        return result with { Stalled = stalled, Remarks = [.. result.Remarks, remark] };
    }

    public void Dispose() => timer.Dispose();

    private TimeSpan Measure()
    {
        lock (gate)
        {
            var now = time.GetTimestamp();
            var gap = time.GetElapsedTime(lastBeat, now);
            lastBeat = now;
            if (gap >= MinGap)
            {
                total += gap;
            }
            return total;
        }
    }
}
