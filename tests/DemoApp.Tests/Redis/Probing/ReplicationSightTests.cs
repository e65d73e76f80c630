using DemoApp.Redis.Connections;
using DemoApp.Redis.Probing;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

public sealed class ReplicationSightTests
{
    private static readonly DateTimeOffset Now = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);
    private static readonly ReplicationSight Before = ReplicationSight.Unknown("a");

    [Fact]
    public void Lag_OfSeveralPeers_IsThatOfTheFurthest()
    {
        var seen = Before.Then(Facts("peer0:site=b,link=up,backlog=2,lag_ms=7", "peer1:site=c,link=up,backlog=3,lag_ms=40"), Now);
        Assert.Equal((TimeSpan.FromMilliseconds(40), 5L), (seen.Lag, seen.Backlog));
    }

    [Fact]
    public void Lag_OfALinkThatIsDown_GrowsWhileEffectsWait()
    {
        var down = Facts("peer0:site=b,link=down,backlog=9,lag_ms=1");
        var first = Before.Then(down, Now);
        var later = first.Then(down, Now.AddSeconds(30));
        Assert.Equal(TimeSpan.FromMilliseconds(1), first.Lag);
        Assert.Equal(TimeSpan.FromSeconds(30), later.Lag);
        Assert.Equal(TimeSpan.FromMilliseconds(2), later.Then(Facts("peer0:site=b,link=up,backlog=0,lag_ms=2"), Now.AddSeconds(31)).Lag);
    }

    [Fact]
    public void Lag_OfALinkThatIsDownWithNothingToCarry_DoesNotGrow()
    {
        var down = Facts("peer0:site=b,link=down,backlog=0,lag_ms=1");
        Assert.Equal(TimeSpan.FromMilliseconds(1), Before.Then(down, Now).Then(down, Now.AddMinutes(1)).Lag);
    }

    [Fact]
    public void Lag_OfADatabaseThatDoesNotTell_IsNotKnown()
    {
        var seen = Before.Then(ReplicationFacts.Parse("# Server\r\nredis_version:7.4"), Now);
        Assert.Null(seen.Lag);
        Assert.Null(seen.Backlog);
    }

    [Fact]
    public void Database_ThatWentWithWritesForAPeer_IsRememberedToHaveThem()
    {
        var behind = Before.Then(Facts("peer0:site=b,link=down,backlog=9,lag_ms=1"), Now);
        Assert.Equal((true, null), (behind.Gone().HasUnsent, behind.Gone().Backlog));
        Assert.False(behind.Gone().Then(Facts("peer0:site=b,link=up,backlog=0,lag_ms=1"), Now).Gone().HasUnsent);
    }

    private static ReplicationFacts Facts(params string[] peers) => ReplicationFacts.Parse(string.Join("\r\n", peers.Prepend("site:a")));
}
