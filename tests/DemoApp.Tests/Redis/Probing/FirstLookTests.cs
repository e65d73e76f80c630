using DemoApp.Redis;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

/// <summary>What may be done to a cluster depends on whether its database answers: that is waited for, not guessed.</summary>
public sealed class FirstLookTests
{
    [Fact]
    public void Looked_EndsWithTheLastSitesOwnDatabase_HoweverItIs()
    {
        var options = new TestdbOptions { Sites = [new("site-a", "a:6379", "f:6379", null), new("site-b", "b:6379", null, null)] };
        var monitor = new TestdbMonitor(options, TimeProvider.System, NullLogger<TestdbMonitor>.Instance);

        monitor.Observe(new("site-a", TestdbRoute.Own, "a:6379"), new(TestdbStatus.Serving, TimeSpan.Zero, null));
        monitor.Observe(new("site-a", TestdbRoute.Federated, "f:6379"), new(TestdbStatus.Serving, TimeSpan.Zero, null));
        Assert.False(monitor.Looked.IsCompleted);

        monitor.Observe(new("site-b", TestdbRoute.Own, "b:6379"), new(TestdbStatus.Refused, null, "Connection refused"));
        Assert.True(monitor.Looked.IsCompleted);
    }

    [Fact]
    public void Silence_BehindASlowPortForward_NamesThat_AndIsNoRefusal()
    {
        var options = new TestdbOptions { Sites = [new("a", "a:6379", null, null) { GetTunnelDelay = () => "it is slow" }] };
        var monitor = new TestdbMonitor(options, TimeProvider.System, NullLogger<TestdbMonitor>.Instance);

        monitor.Observe(new("a", TestdbRoute.Own, "a:6379"), new(TestdbStatus.Silent, null, "accepts connections"));

        var health = monitor["a"];
        Assert.Equal((TestdbStatus.Silent, "no answer, and it is slow", null), (health.Status, health.Detail, health.TunnelError));
    }

    [Fact]
    public async Task Route_ThatIsReadLate_AfterALongStartOfTheLab_StillHasTimeToConnect()
    {
        // The site is never started, so the route stays unconnected.
        var (clock, options) = (new TestClock(), new TestdbOptions { Sites = [new("a", "a:6379", "f:6379", null)] });
        var monitor = new TestdbMonitor(options, clock, NullLogger<TestdbMonitor>.Instance);
        await using var site = new TestdbSite(options.Sites[0], options, monitor, clock, NullLoggerFactory.Instance);
        site.Startup.ExpectRoute();
        monitor.Observe(site.Route, new(TestdbStatus.Refused, null, "connection refused"));
        clock.Advance(TimeSpan.FromSeconds(30));
        site.Startup.StartRouteTimeout();

        Assert.Equal(TestdbStatus.Unknown, FollowAfterNineSeconds());
        Assert.Equal(TestdbStatus.Unknown, FollowAfterNineSeconds());
        Assert.Equal(TestdbStatus.Refused, FollowAfterNineSeconds());

        TestdbStatus FollowAfterNineSeconds()
        {
            clock.Advance(TimeSpan.FromSeconds(9));
            site.DesiredRoute.TrySet(TestdbRoute.Federated);
            return site.Health.Status;
        }
    }

    [Theory]
    [InlineData(null, "connection refused")]
    [InlineData("not allowed", "not connected: cannot read the port and password of database shop: not allowed")]
    public async Task Database_WhoseRedbIsBeingRead_IsUnknown_UntilThatHasEnded(string? error, string firstDetail)
    {
        var (ct, closed) = (TestContext.Current.CancellationToken, $"127.0.0.1:{FreePort.Next()}");
        var waiting = new SiteConfig("site-a", closed, null, null, Redb: "shop");
        var options = new TestdbOptions { Sites = [waiting, new("site-b", closed, null, null)], ProbeLimit = TimeSpan.FromMinutes(1) };
        var monitor = new TestdbMonitor(options, TimeProvider.System, NullLogger<TestdbMonitor>.Instance);
        using var sites = new TestdbSites(options, monitor, TimeProvider.System, NullLoggerFactory.Instance);
        var probes = 0;
        monitor.Changed += () => Interlocked.Increment(ref probes);

        await sites.StartAsync(ct);
        await Until.TrueAsync("several probes of the site without a REDB", () => Volatile.Read(ref probes) >= 4);
        Assert.Equal((TestdbStatus.Unknown, false), (monitor["site-a"].Status, monitor.Looked.IsCompleted));

        if (error is null)
        {
            waiting.SetRedbInfo(new(null, "secret", UsesTls: false));
        }
        else
        {
            waiting.SetRedbError(error);
        }
        await Until.TrueAsync("the first probe", () => monitor.Looked.IsCompleted);
        Assert.Equal(firstDetail, monitor["site-a"].Detail);
        await sites.StopAsync(ct);
    }
}
