using DemoApp.Platform.Errors;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Redis.Errors;

/// <summary>The wall clock is set while the database is down: nothing waits by it, and the page says nothing absurd.</summary>
[CiTier]
public sealed class ClockJumpTests
{
    [Theory]
    [InlineData(-3600)]
    [InlineData(3600)]
    public async Task Clock_ThatJumps_ChangesNeitherDeadlineNorReturn(int seconds)
    {
        using var redis = new RedisServer();
        var clock = new JumpingClock();
        var options = new TestdbOptions { Sites = [new("site-a", $"127.0.0.1:{redis.Port}", null, null)] };
        var monitor = new TestdbMonitor(options, clock, NullLogger<TestdbMonitor>.Instance);
        using var sites = new TestdbSites(options, monitor, clock, NullLoggerFactory.Instance);
        await sites.StartAsync(TestContext.Current.CancellationToken);
        await monitor.UntilAsync(() => monitor["site-a"].Status == TestdbStatus.Serving);

        var started = TimeProvider.System.GetTimestamp();
        redis.Freeze();
        var call = sites.Home.CallAsync((database, _) => database.StringSetAsync("k", "v"), TestContext.Current.CancellationToken);
        clock.Offset = TimeSpan.FromSeconds(seconds);
        Assert.Equal(FailureKind.NoAnswer, (await Assert.ThrowsAsync<OutageException>(() => call)).Kind);
        // A deadline on the wall clock would end at once after a jump forward, and an hour late after a jump back.
        Assert.InRange(TimeProvider.System.GetElapsedTime(started), 0.9 * options.Deadline, TimeSpan.FromMinutes(1));

        redis.Thaw();
        await monitor.UntilAsync(() => monitor["site-a"].Status == TestdbStatus.Serving);
        Assert.True(await sites.Home.CallAsync((database, _) => database.StringSetAsync("k", "v"), TestContext.Current.CancellationToken));
        await sites.StopAsync(TestContext.Current.CancellationToken);
    }

    private sealed class JumpingClock : TimeProvider
    {
        public TimeSpan Offset { get; set; }

        public override DateTimeOffset GetUtcNow() => System.GetUtcNow() + Offset;
    }
}
