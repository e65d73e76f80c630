using DemoApp.Clusters;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Clusters;

public sealed class ApiProbePaceTests
{
    private readonly FakeTimeProvider time = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(20, 2)]
    [InlineData(30, 10)]
    public async Task Wait_ByTheTimeSinceTheLastUse_IsShortOrLong(int unused, int seconds)
    {
        var pace = new ApiProbePace(time);
        time.Advance(TimeSpan.FromSeconds(100));
        pace.NoteUse();
        time.Advance(TimeSpan.FromSeconds(unused));

        var wait = pace.WaitAsync(Ct);
        time.Advance(TimeSpan.FromSeconds(seconds - 1));
        Assert.False(wait.IsCompleted);
        time.Advance(TimeSpan.FromSeconds(1));
        await wait.WaitAsync(TimeSpan.FromSeconds(10), Ct);
    }

    [Fact]
    public async Task Use_AfterAnIdleTime_EndsTheWaitOfEveryCluster_Once()
    {
        var pace = new ApiProbePace(time);
        time.Advance(TimeSpan.FromSeconds(60));
        var waits = Task.WhenAll(pace.WaitAsync(Ct), pace.WaitAsync(Ct));

        pace.NoteUse();
        await waits.WaitAsync(TimeSpan.FromSeconds(10), Ct);

        time.Advance(TimeSpan.FromSeconds(60));
        Assert.False(pace.WaitAsync(Ct).IsCompleted);
    }
}
