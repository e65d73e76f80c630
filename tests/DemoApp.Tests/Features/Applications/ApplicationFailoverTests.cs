using DemoApp.Features.Applications;
using Xunit;

namespace DemoApp.Tests.Features.Applications;

/// <summary>Site a is down from second 100 to 140. Each poll gives the application's latest period of activity in both sites.</summary>
public sealed class ApplicationFailoverTests
{
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly ApplicationOutage Down = new(new(At(100), default, default, default, null), null, null, null, null, null);
    private static readonly ApplicationOutage Over =
        new(Down.Site with { EndedAt = At(140) }, TimeSpan.Zero, 3, TimeSpan.FromSeconds(20), false, 0);

    private ApplicationStatus a = new("a", "cart", "redis-py 7", 1, 5, null, null);
    private ApplicationStatus b = new("b", "cart", "redis-py 7", 1, 0, null, null);

    [Fact]
    public void Application_ThatMovesInAnOutage_HasFailedOver_UntilItsCommandsReturn()
    {
        Assert.Equal("It failed over to b after 2.0 s.", Poll((0, 99), (102, 110), Down));
        // It has reconnected to a, and sends only health checks there.
        Assert.Equal("It failed over to b after 2.0 s, and has not failed back.", Poll((0, 100), (102, 150), Over));
        Assert.Equal("It failed over to b after 2.0 s, and failed back 33 s after testdb returned.", Poll((173, 175), (102, 172), Over));

        Poll((173, 300), (102, 172), Over);
        Assert.Equal((new ApplicationFailover("b", At(102), At(173)), null), (a.Failover, b.Failover));
        Assert.Equal((null, null), (a.Outage!.LongestWait, a.Outage.GaveUp));
    }

    [Fact]
    public void Failover_BetweenTwoPolls_IsFound() =>
        Assert.Equal("It failed over to b after 2.0 s, and failed back 1.0 s after testdb returned.", Poll((141, 145), (102, 141), Over));

    [Fact]
    public void Failover_SoonAfterAFailback_IsANewOne()
    {
        Poll((141, 145), (102, 141), Over);
        var again = Down with { Site = Down.Site with { BeganAt = At(150) } };
        Assert.Equal("It failed over to b after 1.0 s.", Poll((141, 149), (102, 151), again));
    }

    [Fact]
    public void Failover_WithoutAnOutage_CountsOnceItHasLastedTenSeconds()
    {
        Assert.Null(Poll((0, 50), (52, 55), null));
        Assert.Equal("It failed over to b, and has not failed back.", Poll((0, 50), (52, 63), null));
        Assert.Equal("It failed over to b, and failed back 18 s later.", Poll((70, 90), (52, 70), null));
        Assert.Null(b.Failover);
    }

    [Fact]
    public void Application_WithAnInstanceInEachSite_HasNotFailedOver()
    {
        Poll((0, 60), (30, 60), null);
        Poll((0, 99), (30, 120), Down);
        Assert.StartsWith("It waited 20 s", Poll((141, 160), (30, 160), Over), StringComparison.Ordinal);
        Assert.Equal((null, null), (a.Failover, b.Failover));
    }

    [Fact]
    public void StandbySite_ThatHasAnOutage_DoesNotBlameTheApplicationForItsHealthChecks()
    {
        Assert.Equal("It was using b during this outage.", Poll(null, (0, 150), Over));
        Assert.Equal((null, null), (a.Failover, a.Outage!.LongestWait));
    }

    private static DateTimeOffset At(int second) => Start.AddSeconds(second);

    /// <returns>The finding for site a.</returns>
    private string? Poll((int Since, int Last)? inA, (int Since, int Last) inB, ApplicationOutage? outage)
    {
        ApplicationStatus[] all =
        [
            a with { Activity = inA is var (since, last) ? new(At(since), At(last)) : null, Outage = outage },
            b with { Activity = new(At(inB.Since), At(inB.Last)) },
        ];
        (a, b) = (ApplicationFailover.Follow(all[0], all), ApplicationFailover.Follow(all[1], all));
        return BehaviourWords.Describe(a);
    }
}
