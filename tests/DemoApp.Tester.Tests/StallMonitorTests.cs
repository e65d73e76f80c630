using DemoApp.Tester.Output;
using DemoApp.Tester.Verdicts;
using Xunit;

namespace DemoApp.Tester.Tests;

public sealed class StallMonitorTests
{
    private static readonly ScenarioResult Passed = new(Scenario.All[0], null) { Remarks = ["20 × 200"] };
    private static readonly ScenarioResult Failed = Passed with { Failures = ["A request took too long."] };

    [Theory]
    [InlineData(0, new[] { 50, 199, 199, 199, 199 })]
    [InlineData(0, new[] { 50, 499, 50 })]
    [InlineData(500, new[] { 200, 50, 300, 50 })]
    [InlineData(4000, new[] { 50, 4000 })]
    public void LongGaps_AddUp_AndExplainAFailure(int stalled, int[] gaps)
    {
        var result = Measure(Failed, gaps);

        Assert.Equal(stalled, result.Stalled.TotalMilliseconds);
        Assert.Equal(stalled == 0 ? 1 : 2, result.Remarks.Count);
        Assert.Equal(Verdict.Failed, result.Verdict);
    }

    [Fact]
    public void Stall_InAPassedScenario_IsOnlyInTheJUnitProperty()
    {
        var report = new TestReport(new([]), default) { Results = { Measure(Passed, 1500), Measure(Failed, 1000) } };

        var xml = JUnitReport.Create(report);

        Assert.Equal("""<property name="stalledSeconds" value="2.5" />""", $"{xml.Descendants("property").Single()}");
        Assert.Equal(Passed.Remarks, report.Results[0].Remarks);
        Assert.StartsWith("The test itself stalled for 1.0 s,", report.Results[1].Remarks[^1], StringComparison.Ordinal);
    }

    /// <summary>No heartbeat follows the last gap, because a scenario may end before the timer fires again.</summary>
    private static ScenarioResult Measure(ScenarioResult result, params int[] gaps)
    {
        var time = new ManualClock();
        using var monitor = new StallMonitor(time);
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
