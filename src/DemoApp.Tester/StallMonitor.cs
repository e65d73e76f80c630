using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;

namespace DemoApp.Tester;

/// <summary>Measures when the test's own process does not run, as on a paused virtual machine.</summary>
internal sealed class StallMonitor : IDisposable
{
    private static readonly TimeSpan Heartbeat = TimeSpan.FromMilliseconds(50);

    /// <summary>Shorter gaps between two heartbeats are usual on a busy machine.</summary>
    private static readonly TimeSpan MinGap = TimeSpan.FromMilliseconds(200);

    /// <summary>The advised client settings leave about this margin to the default limits.</summary>
    private static readonly TimeSpan MinTotal = TimeSpan.FromMilliseconds(500);

    private readonly Lock gate = new();
    private readonly WireLog log;
    private readonly ITimer timer;
    private TimeSpan lastBeat;
    private Stalls stalls = Stalls.None;

    public StallMonitor(WireLog log, TimeProvider time)
    {
        this.log = log;
        lastBeat = log.Now;
        timer = time.CreateTimer(_ => Measure(), null, Heartbeat, Heartbeat);
    }

    /// <summary>The present on a clock that stands still during stalls.</summary>
    public TimeSpan RunTime
    {
        get
        {
            var now = log.Now;
            return Measure().ToRunTime(now);
        }
    }

    /// <summary>Includes a stall that has just ended, because the caller may run before the next heartbeat does.</summary>
    public Stalls Measure()
    {
        lock (gate)
        {
            var now = log.Now;
            if (now - lastBeat >= MinGap)
            {
                // Only the heartbeat's delay counts, so that run time passes even on a machine that stalls all the time.
                stalls = new([.. stalls.Periods, (lastBeat + Heartbeat, now)]);
            }
            lastBeat = now;
            return stalls;
        }
    }

    /// <summary>Waits for a condition, with a timeout in run time.</summary>
    public async Task WaitAsync(TestLab lab, Func<bool> condition, TimeSpan timeout, CancellationToken ct)
    {
        var deadline = RunTime + timeout;
        var left = timeout;
        while (left > TimeSpan.Zero && !await lab.WaitAsync(condition, left, ct))
        {
            left = deadline - RunTime;
        }
    }

    /// <summary>Adds the total, unless it was too short to matter.</summary>
    public ScenarioResult AddTo(ScenarioResult result)
    {
        var total = Measure().Total;
        return total >= MinTotal || result.IsUnjudgedForStall ? result with { Stalled = total } : result;
    }

    public void Dispose() => timer.Dispose();
}
