using System.Threading.Channels;
using DemoApp.Features.Operations.Model;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

public sealed class StepTimeoutTests
{
    private static readonly StepTimeout Minute = new(TimeSpan.FromMinutes(1), "Calico does not run");
    private readonly TestClock clock = new();
    private readonly Channel<int> seen = Channel.CreateUnbounded<int>();

    [Fact]
    public async Task Step_ThatSeesNothingWithinItsLimit_EndsAndSaysWhy()
    {
        var waiting = Minute.NextAsync(seen.Reader, TimeSpan.FromSeconds(20), clock, TestContext.Current.CancellationToken);
        clock.Advance(TimeSpan.FromSeconds(39));
        Assert.False(waiting.IsCompleted);

        clock.Advance(TimeSpan.FromSeconds(1));

        Assert.Equal(Minute.Why, (await Assert.ThrowsAsync<TimeoutException>(() => waiting)).Message);
    }

    [Fact]
    public async Task Step_WhoseLimitHasPassed_StillTakesWhatWasSeenAlready()
    {
        seen.Writer.TryWrite(1);
        Assert.Equal(1, await Minute.NextAsync(seen.Reader, TimeSpan.FromMinutes(2), clock, TestContext.Current.CancellationToken));
    }
}
