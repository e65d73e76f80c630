using DemoApp.Platform;
using Xunit;

namespace DemoApp.Tests.Platform;

public sealed class MonotonicClockTests
{
    [Theory]
    [InlineData(0, 10)]
    [InlineData(-3600, 10)]
    [InlineData(3600, 3610)]
    public void Clock_CountsOnWhenItIsSetBack_AndFollowsAJumpForward(int jump, int seconds)
    {
        var system = new SettableClock();
        var clock = new MonotonicClock(system);
        var start = clock.GetUtcNow();

        system.Wall += TimeSpan.FromSeconds(jump);
        clock.GetUtcNow();
        (system.Wall, system.Seconds) = (system.Wall.AddSeconds(10), 10);

        Assert.Equal(seconds, (clock.GetUtcNow() - start).TotalSeconds);
    }

    [Fact]
    public void Clock_ThatWasADayAhead_ReturnsToTheSystemClock()
    {
        var system = new SettableClock { Wall = DateTimeOffset.UnixEpoch.AddDays(1) };
        var clock = new MonotonicClock(system);
        clock.GetUtcNow();
        system.Wall = DateTimeOffset.UnixEpoch;

        clock.Synchronize();

        Assert.Equal(DateTimeOffset.UnixEpoch, clock.GetUtcNow());
    }

    private sealed class SettableClock : TimeProvider
    {
        public DateTimeOffset Wall { get; set; } = DateTimeOffset.UnixEpoch;

        public long Seconds { get; set; }

        public override long TimestampFrequency => 1;

        public override DateTimeOffset GetUtcNow() => Wall;

        public override long GetTimestamp() => Seconds;
    }
}
