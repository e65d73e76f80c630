using Xunit;

namespace DemoApp.Tests.Running;

public sealed class RecordingClockTests
{
    /// <summary>Polly creates the token of a timeout without a limit, and sets the limit afterwards.</summary>
    [Fact]
    public async Task Timeout_ThatIsSetAfterItsCreation_IsNoDelay_AndNeverFires()
    {
        var (clock, ct) = (new RecordingClock(TimeSpan.FromSeconds(1)), TestContext.Current.CancellationToken);
        using var timeout = new CancellationTokenSource(Timeout.InfiniteTimeSpan, clock);
        timeout.CancelAfter(TimeSpan.FromMilliseconds(1));

        await Task.Delay(TimeSpan.FromMilliseconds(700), clock, ct);
        await Task.Delay(TimeSpan.FromMilliseconds(50), TimeProvider.System, ct);

        Assert.Equal((700, false), (Assert.Single(await clock.NextDelaysAsync(1)), timeout.IsCancellationRequested));
    }
}
