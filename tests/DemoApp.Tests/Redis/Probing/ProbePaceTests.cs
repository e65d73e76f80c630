using DemoApp.Redis;
using DemoApp.Redis.Probing;
using DemoApp.Tests.Features.Shop;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

[CiTier]
public sealed class ProbePaceTests : IDisposable
{
    private static readonly TestdbOptions Options = new() { Sites = [] };
    private readonly TestClock clock = new();
    private readonly RedisServer redis = new();

    [Fact]
    public void Pace_WhileAttendeesAsk_IsQuick()
    {
        var pace = new ProbePace(Options, clock);
        for (var i = 0; i < 10; i++)
        {
            clock.Advance(Options.QuietAfter);
            Assert.Equal(Options.ProbeInterval, pace.Pause);
            Assert.False(pace.EndsQuiet(clock.GetTimestamp()));
        }
    }

    [Fact]
    public void Pace_OnceNobodyHasAskedForAWhile_IsSlowUntilTheNextRequest()
    {
        var pace = new ProbePace(Options, clock);
        clock.Advance(Options.QuietAfter + TimeSpan.FromMilliseconds(1));
        Assert.Equal(Options.QuietProbeInterval, pace.Pause);

        Assert.True(pace.EndsQuiet(clock.GetTimestamp()));
        Assert.Equal(Options.ProbeInterval, pace.Pause);
        Assert.False(pace.EndsQuiet(clock.GetTimestamp()));
    }

    [Fact]
    public async Task FirstRequestAfterAQuietTime_HasTheDatabaseLookedAtNow()
    {
        await using var shop = await ShopHost.StartAsync(redis.Port, ("Testdb:QuietAfter", "00:00:00.010"), ("Testdb:QuietProbeInterval", "00:01:00"));
        await shop.UntilAsync(TestdbStatus.Serving);
        var asked = TimeProvider.System.GetUtcNow();

        await shop.GetAsync("/");

        // The wait ends before the next regular probe is due.
        await Until.SeenAsync("a probe", () => shop.Monitor["site-a"], health => health.ObservedAt > asked, TimeSpan.FromSeconds(45));
    }

    public void Dispose() => redis.Dispose();
}
