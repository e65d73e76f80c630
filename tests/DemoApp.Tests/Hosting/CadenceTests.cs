using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Hosting;

public sealed class CadenceTests
{
    [Theory]
    [InlineData(2000, 0, 2000)]
    [InlineData(2000, 300, 1700)]
    [InlineData(2000, 1995, 2005)]
    [InlineData(10_000, 4300, 5700)]
    [InlineData(250, 300, 250)]
    public void Pause_OfASlowCheck_EndsAtTheNextMultipleOfItsInterval(int interval, int now, int expected)
    {
        var time = new FakeTimeProvider(DateTimeOffset.MinValue.AddMilliseconds(now));
        Assert.Equal(TimeSpan.FromMilliseconds(expected), time.UntilNext(TimeSpan.FromMilliseconds(interval)));
    }

    [Fact]
    public async Task Timer_StartedBetweenTwoSeconds_TicksAtFullSeconds()
    {
        var time = new FakeTimeProvider(DateTimeOffset.MinValue.AddMilliseconds(300));
        using var timer = new CadenceTimer(TimeSpan.FromSeconds(1), time);

        foreach (var wait in new[] { 700, 1000, 1000 })
        {
            var tick = timer.WaitForNextTickAsync(TestContext.Current.CancellationToken).AsTask();
            time.Advance(TimeSpan.FromMilliseconds(wait - 1));
            Assert.False(tick.IsCompleted);
            time.Advance(TimeSpan.FromMilliseconds(1));
            Assert.True(await tick.WaitAsync(TimeSpan.FromSeconds(10), TimeProvider.System, TestContext.Current.CancellationToken));
        }
    }
}
