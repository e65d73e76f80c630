using DemoApp.Platform;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Platform;

public sealed class RunningClockTests
{
    [Theory]
    [InlineData(50, 1000)]
    [InlineData(62.5, 1000)]
    [InlineData(100, 3800)]
    [InlineData(1000, 10_000)]
    [InlineData(10_000, 10_000)]
    public void Timeout_OfAStalledProcess_CountsOnlyTheTimeItRan_ButAtLeastATenth(double everyMilliseconds, int expected)
    {
        var (time, context) = (new FakeTimeProvider(), SynchronizationContext.Current);
        using var clock = new RunningClock(time);
        using var timeout = new LinkedTimeout(TimeSpan.FromSeconds(1), clock, TestContext.Current.CancellationToken);
        var began = clock.GetUtcNow();

        SynchronizationContext.SetSynchronizationContext(new InlineContext());
        while (!timeout.IsCancellationRequested)
        {
            time.Advance(TimeSpan.FromMilliseconds(everyMilliseconds));
        }
        SynchronizationContext.SetSynchronizationContext(context);

        Assert.Equal(expected, (clock.GetUtcNow() - began).TotalMilliseconds);
    }

    [Fact]
    public void Stall_AfterACalmPeriod_CountsForOneSlowHeartbeat_AndBringsTheQuickOnesBack()
    {
        var (time, context) = (new FakeTimeProvider(), SynchronizationContext.Current);
        using var clock = new RunningClock(time);

        SynchronizationContext.SetSynchronizationContext(new InlineContext());
        double[] counted = [Count(steps: 120, 50), Count(steps: 1, 900), Count(steps: 1, 50), Count(steps: 1, 500)];
        SynchronizationContext.SetSynchronizationContext(context);

        Assert.Equal([6000, 225, 25, 75], counted);

        double Count(int steps, int milliseconds)
        {
            var began = clock.GetTimestamp();
            for (var step = 0; step < steps; step++)
            {
                time.Advance(TimeSpan.FromMilliseconds(milliseconds));
            }
            return clock.GetElapsedTime(began).TotalMilliseconds;
        }
    }

    [Fact]
    public void Timeout_EndsWithItsCaller()
    {
        using var caller = new CancellationTokenSource();
        using var timeout = new LinkedTimeout(TimeSpan.FromSeconds(1), new FakeTimeProvider(), caller.Token);
        caller.Cancel();
        Assert.True(timeout.IsCancellationRequested);
    }

    [Fact]
    public void PeriodicTimer_OfAStalledProcess_IsNotPostponed()
    {
        var (time, ticks) = (new TestClock(), 0);
        using var clock = new RunningClock(time);
        using var timer = clock.CreateTimer(_ => ticks++, null, TimeSpan.FromSeconds(10), TimeSpan.FromSeconds(10));

        time.Advance(TimeSpan.FromSeconds(10));

        Assert.Equal(1, ticks);
    }

    /// <summary>Runs the heartbeat within the fake clock's step.</summary>
    private sealed class InlineContext : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state) => d(state);
    }
}
