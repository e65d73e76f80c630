using DemoApp.Tester.Output;
using DemoApp.Tester.Verdicts;
using Xunit;

namespace DemoApp.Tester.Tests;

public sealed class StallMonitorTests
{
    private static readonly ScenarioResult Passed = new(Scenario.All[0], null) { Remarks = [new Cost("20 × 200")] };

    [Theory]
    [InlineData(0, new[] { 50, 199, 199, 199, 199 })]
    [InlineData(0, new[] { 50, 549, 50 })]
    [InlineData(500, new[] { 200, 50, 400, 50 })]
    [InlineData(3950, new[] { 50, 4000 })]
    public void LateHeartbeats_AddUp(int stalled, int[] gaps) => Assert.Equal(stalled, Measure(Passed, gaps).Stalled.TotalMilliseconds);

    [Fact]
    public void ShortStall_ThatCostTheVerdict_IsInTheTotal() =>
        Assert.Equal(250, Measure(Passed with { IsUnjudgedForStall = true }, 300).Stalled.TotalMilliseconds);

    [Fact]
    public void RunTime_OnAMachineThatAlwaysStalls_StillPasses()
    {
        var time = new ManualClock();
        using var monitor = new StallMonitor(new(time), time);

        for (var beat = 0; beat < 10; beat++)
        {
            time.Milliseconds += 1000;
            time.Fire!(null);
        }

        Assert.Equal(500, monitor.RunTime.TotalMilliseconds);
    }

    [Fact]
    public void Stall_InAPassedScenario_IsOnlyInTheJUnitProperty()
    {
        var report = new TestReport(new([]), default) { Results = { Measure(Passed, 1550), Measure(Passed, 1050) } };

        var xml = JUnitReport.Create(report);

        Assert.Equal("""<property name="stalledSeconds" value="2.5" />""", $"{xml.Descendants("property").Single()}");
        Assert.Equal(Passed.Remarks, report.Results[0].Remarks);
    }

    /// <summary>No heartbeat follows the last gap, because a scenario may end before the timer fires again.</summary>
    private static ScenarioResult Measure(ScenarioResult result, params int[] gaps)
    {
        var time = new ManualClock();
        using var monitor = new StallMonitor(new(time), time);
        foreach (var gap in gaps)
        {
            time.Fire!(null);
            time.Milliseconds += gap;
        }
        return monitor.AddTo(result);
    }

    /// <summary>Time passes without the timer firing, as in a suspended process.</summary>
    private sealed class ManualClock : TimeProvider
    {
        public long Milliseconds { get; set; }

        public TimerCallback? Fire { get; private set; }

        public override long TimestampFrequency => 1000;

        public override long GetTimestamp() => Milliseconds;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Fire = callback;
            return base.CreateTimer(callback, state, Timeout.InfiniteTimeSpan, period);
        }
    }
}
