using System.Collections.Immutable;
using DemoApp.Features.Applications;
using Xunit;

namespace DemoApp.Tests.Features.Applications;

/// <summary>The database is down from second 5 to 60.</summary>
public sealed class OutageStatisticsTests
{
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly SiteOutage Outage = new(At(5), default, default, default, At(60));

    [Fact]
    public void Application_ThatTheStatisticsDoNotList_HasNotWaited()
    {
        var after = Seen(Seen([], "name=cart age=60", at: 0), "name=cart age=20", at: 80, Outage, "answering_ms:20000\r\n");

        Assert.Equal(0, after[0].Outage!.Unanswered);
        Assert.Equal(TimeSpan.Zero, after[0].Outage!.LongestWait);
    }

    [Fact]
    public void SharedWait_BesideAnUnknownOwnWait_IsShown()
    {
        const string Info = "answering_ms:20000\r\napplication:unanswered=1,longest_wait_ms=-1,shared=2,shared_wait_ms=9000,name=cart\r\n";

        var after = Seen(Seen([], "name=cart age=60", at: 0), "name=cart age=20", at: 80, Outage, Info);

        Assert.Null(after[0].Outage!.Unanswered);
        Assert.Equal(TimeSpan.FromSeconds(9), after[0].Outage!.SharedWait);
    }

    [Fact]
    public void Application_ThatCameAfterTheOutage_AndWasAlwaysAnswered_HasNoOutage()
    {
        var after = Seen([], "name=cart age=5", at: 80, Outage, "answering_ms:20000\r\napplication:unanswered=0,name=cart\r\n");

        Assert.Null(after[0].Outage);
    }

    [Fact]
    public void Errors_AreUnknownWhileTheDatabaseIsDown_AndZeroOnlyOnceItHasCountedNone()
    {
        var during = ApplicationStatus.Lost(Seen([], "name=cart age=60", at: 0), Outage with { EndedAt = null }, At(10));
        var after = Seen(during, "name=cart age=20", at: 80, Outage, "answering_ms:20000\r\n");

        Assert.Equal((null, 0), (during[0].Outage!.Errors, after[0].Outage!.Errors));
    }

    [Fact]
    public void Application_ThatHasNotReconnected_IsAffectedByTheNextOutage()
    {
        var gone = ApplicationStatus.Lost(Seen([], "name=cart age=60", at: 0), Outage with { EndedAt = null }, At(10));
        var next = Outage with { BeganAt = At(100), EndedAt = null };

        var during = ApplicationStatus.Lost(gone, next, At(110));

        Assert.Equal(next, during[0].Outage!.Site);
    }

    [Theory]
    [InlineData(1870, true)]
    [InlineData(1871, false)]
    public void Application_ThatLeftAfterTheOutage_IsListedForHalfAnHour(int at, bool isListed)
    {
        var back = Seen(Seen([], "name=cart age=60", at: 0), "name=cart age=3", at: 65, Outage);
        var gone = Seen(back, "", at: 70, Outage);

        Assert.Equal(isListed, !Seen(gone, "", at, Outage).IsEmpty);
    }

    [Theory]
    [InlineData(109, true)]
    [InlineData(110, false)]
    public void Move_WithoutAnOutage_IsNoFailoverAfterAGapOfAMinute(int movedAt, bool isFailover)
    {
        var home = new ApplicationStatus("a", "cart", null, 1, null, null, null) { Activity = new(At(0), At(50)) };
        var other = home with { Site = "b", Activity = new(At(movedAt), At(200)) };

        Assert.Equal(isFailover, ApplicationFailover.Follow(home, [home, other]).Failover is not null);
    }

    private static DateTimeOffset At(int second) => Start.AddSeconds(second);

    private static ImmutableArray<ApplicationStatus> Seen(
        ImmutableArray<ApplicationStatus> before, string list, int at, SiteOutage? outage = null, string info = "") =>
        ApplicationStatus.Seen("a", before, ClientListEntry.ReadAll(list), ApplicationsInfo.Parse(info), outage, At(at));
}
