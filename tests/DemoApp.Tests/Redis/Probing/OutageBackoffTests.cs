using DemoApp.Redis.Probing;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

public sealed class OutageBackoffTests
{
    private static readonly TimeSpan Quickest = TimeSpan.FromMilliseconds(50);
    private readonly TestClock clock = new();

    [Theory]
    [InlineData(10, 50)]
    [InlineData(90, 50)]
    [InlineData(180, 100)]
    [InlineData(600, 333)]
    [InlineData(3600, 500)]
    public void Pause_TheLongerTheOutage_TheLonger(int seconds, int milliseconds)
    {
        var pace = new OutageBackoff(Quickest, clock);
        pace.Begin();
        clock.Advance(TimeSpan.FromSeconds(seconds));
        Assert.Equal(milliseconds, (int)pace.Pause.TotalMilliseconds);
    }

    [Fact]
    public async Task Change_InALongOutage_EndsThePauseAndMakesTheNextOnesShort()
    {
        var pace = new OutageBackoff(Quickest, clock);
        clock.Advance(TimeSpan.FromHours(1));
        var pause = pace.WaitAsync(TestContext.Current.CancellationToken);
        Assert.False(pause.IsCompleted);

        pace.Hurry();

        await pause;
        Assert.Equal(Quickest, pace.Pause);
        clock.Advance(TimeSpan.FromSeconds(11));
        Assert.NotEqual(Quickest, pace.Pause);
    }

    [Fact]
    public void Pause_SetLongerThanTheLongest_StaysAsItIsSet()
    {
        var pace = new OutageBackoff(TimeSpan.FromSeconds(2), clock);
        clock.Advance(TimeSpan.FromHours(1));
        Assert.Equal(TimeSpan.FromSeconds(2), pace.Pause);
    }
}
