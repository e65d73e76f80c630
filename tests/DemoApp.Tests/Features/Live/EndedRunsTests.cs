using DemoApp.Features.Diagnosis;
using DemoApp.Features.Live;
using Xunit;

namespace DemoApp.Tests.Features.Live;

public sealed class EndedRunsTests
{
    private static readonly DateTimeOffset Start = new(2026, 3, 2, 9, 0, 0, TimeSpan.Zero);

    [Theory]
    [InlineData(100, "talk")]
    [InlineData(102, "talk")]
    [InlineData(300, "stumble")]
    [InlineData(400, null)]
    public void Ending_AmongSeveralRuns_NamesTheOneThatItsOutageBeganIn(int beganAt, string? report)
    {
        var runs = new EndedRuns();
        runs.Add("stumble", At(300), At(314));
        runs.Add("rehearsal", At(0), At(60));
        runs.Add("own name for the talk", At(100), At(200));
        runs.Add("talk", At(100), At(200));

        Assert.Equal(report, runs.AddReport(new Ending("a", At(beganAt), At(500), Downtime: true, Recovery: true)).Report);
    }

    private static DateTimeOffset At(int seconds) => Start.AddSeconds(seconds);
}
