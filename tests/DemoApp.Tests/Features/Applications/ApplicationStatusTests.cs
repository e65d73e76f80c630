using System.Collections.Immutable;
using DemoApp.Features.Applications;
using Xunit;

namespace DemoApp.Tests.Features.Applications;

public sealed class ApplicationStatusTests
{
    private const string Site = "demo-clustera";
    private static readonly DateTimeOffset Start = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);

    /// <summary>Down from 5 to 60, the second half of it silent.</summary>
    private static readonly SiteOutage Outage = new(Start.AddSeconds(5), TimeSpan.FromSeconds(25), TimeSpan.FromSeconds(30), default, Start.AddSeconds(60));

    [Fact]
    public void Clients_AsRedis8ListsThem_AreCountedByTheirNames()
    {
        const string Line = "id=7 addr=10.0.0.1:5 laddr=10.0.0.2:6379 fd=8 name={0} age=60 idle=0 flags=N db=0 lib-name={1} lib-ver=5.0.1 tot-cmds={2}\n";
        string List(int commands) => string.Format(null, Line, "cart", "redis-py", commands) + string.Format(null, Line, "cart", "redis-py", 0)
            + string.Format(null, Line, "", "ioredis", 5);
        var first = Seen([], List(100), at: 0);

        var second = Seen(first, List(150), at: 10);

        Assert.Equal([("cart", "redis-py 5.0.1", 2, 5.0), ("ioredis", "ioredis 5.0.1", 1, 0.0)],
            second.Select(one => (one.Name, one.Library, one.Connections, one.CommandsPerSecond!.Value)));
    }

    [Fact]
    public void Client_WithoutAName_IsCalledByItsAddress_UnlessItOnlyPassesBy() => Assert.Equal(
        ["10.0.0.1", "::1"], Seen([], "addr=10.0.0.1:5 name= age=9\naddr=10.0.0.3:5 name= age=0\naddr=[::1]:5 age=9", at: 0)
            .Where(one => one.Name.Length > 0).Select(one => one.Name));

    [Fact]
    public void Application_ThatLostTheDatabase_IsBackSomeTimeAfterIt()
    {
        var before = Seen([], "name=cart age=60 lib-name= lib-ver=", at: 0);
        var during = ApplicationStatus.Lost(before, Outage with { EndedAt = null }, Start.AddSeconds(10));
        during = ApplicationStatus.Lost(during, Outage with { EndedAt = null }, Start.AddSeconds(50));
        Assert.Equal((0, Start.AddSeconds(10)), (during[0].Connections, during[0].GoneSince!.Value));
        Assert.Null(during[0].Outage!.Site.EndedAt);

        // testdb answers from 60 on; the application connected at 74 and was seen at 80.
        var still = Seen(during, "name=other age=1", at: 70, Outage);
        var after = Seen(still, "name=cart age=6\nname=other age=11", at: 80, Outage);

        Assert.Equal([("cart", 14.0, null), ("other", null, null)],
            after.Select(one => (one.Name, one.Outage?.BackAfter?.TotalSeconds, one.GoneSince)));
        // Redis does not tell what it got.
        Assert.Equal((null, null, null), (after[0].Outage!.Unanswered, after[0].Outage!.LongestWait, after[0].Outage!.Errors));
    }

    [Fact]
    public void Application_OfAnOutageThatPassedBetweenTwoLooks_HasComeThroughIt() => Assert.Equal(
        2, Seen(Seen([], "name=cart age=60", at: 0), "name=cart age=3", at: 65, Outage)[0].Outage!.BackAfter!.Value.TotalSeconds);

    [Fact]
    public void Application_ThatLosesItsDatabaseAgainAtOnce_IsBackWhenItStays()
    {
        var first = Seen(Seen([], "name=cart age=60", at: 0), "name=cart age=2", at: 63, Outage);
        var second = ApplicationStatus.Lost(first, Outage with { EndedAt = null }, Start.AddSeconds(65));
        Assert.Null(second[0].Outage!.BackAfter);
        Assert.Equal(4, Seen(second, "name=cart age=1", at: 75, Outage with { EndedAt = Start.AddSeconds(70) })[0].Outage!.BackAfter!.Value.TotalSeconds);
    }

    [Fact]
    public void Application_StoppedWhileTheDatabaseWasWell_HasComeThroughNothing_AndIsForgottenLater()
    {
        var stopped = Seen(Seen([], "name=cart age=1", at: 0), "name=other age=1", at: 2);
        Assert.Equal(Start.AddSeconds(2), stopped[0].GoneSince);
        Assert.Null(Seen(stopped, "name=cart age=1", at: 70, Outage)[0].Outage);
        Assert.DoesNotContain(Seen(stopped, "name=other age=1", at: 10 + 1800), one => one.Name == "cart");
    }

    [Fact]
    public void Applications_OfAnOutageOfHours_AreStillKnownAfterIt()
    {
        var outage = Outage with { EndedAt = null };
        var during = ApplicationStatus.Lost(Seen([], "name=cart age=60", at: 0), outage, Start.AddSeconds(10));
        during = ApplicationStatus.Lost(during, outage, Start.AddHours(3));
        Assert.Equal("cart", Seen(during, "name=other age=1", at: 10801, outage with { EndedAt = Start.AddHours(3) })[0].Name);
    }

    [Fact]
    public void Names_WithoutEnd_TakeNoRoomWithoutEnd()
    {
        ImmutableArray<ApplicationStatus> all = [];
        for (var i = 0; i < 200; i++)
        {
            all = Seen(all, $"name=worker-{i} age=1", at: i);
        }
        Assert.Equal(50, all.Length);
        Assert.Contains(all, one => one.Name == "worker-199");
    }

    [Fact]
    public void Database_ThatTells_SaysHowLongEachWaited_WhoeverNamedItself()
    {
        const string Section = "# Applications\r\nanswering_ms:20000\r\n"
            + "application:unanswered=3,longest_wait_ms=5000,held=0,errors=9,back_ms=400,address=10.0.0.1,name=cart,eu\r\n"
            + "application:unanswered=2,longest_wait_ms=30000,held=1,errors=0,back_ms=-1,address=10.0.0.2,name=queue\r\n"
            + "application:unanswered=1,longest_wait_ms=1000,held=0,errors=0,back_ms=-1,address=10.0.0.9,name=late\r\n";
        var told = ApplicationsInfo.Parse(Section);
        var before = Seen([], "addr=10.0.0.1:5 name=cart,eu age=60\naddr=10.0.0.2:5 name=queue age=60", at: 0,
            told: told! with { Applications = [told.Applications[0] with { Errors = 7 }] });

        var after = Seen(before, "addr=10.0.0.1:5 name=cart,eu age=19", at: 80, Outage, told);

        Assert.Equal(
            [("cart,eu", 3, 5.0, true, 2, 0.4), ("late", 1, 1.0, true, 0, null), ("queue", 2, 30.0, false, 0, null)],
            after.Select(one => (one.Name, one.Outage!.Unanswered!.Value, one.Outage.LongestWait!.Value.TotalSeconds, one.Outage.GaveUp!.Value,
                one.Outage.Errors!.Value, one.Outage.BackAfter?.TotalSeconds)));
    }

    [Fact]
    public void Client_WithoutAName_IsNotMistakenForTheOnlyApplicationAtItsAddress()
    {
        var info = Info(
            "unanswered=2,longest_wait_ms=900,back_ms=20,address=a,name=", "unanswered=1,longest_wait_ms=500,back_ms=6400,name=cart");
        var after = Seen(Seen([], "addr=a:1 name=cart age=60", at: 0), "addr=a:1 name=cart age=13", at: 80, Outage, info);
        Assert.Equal(
            [("a", 0.9, 0.02), ("cart", 0.5, 6.4)],
            after.Select(one => (one.Name, one.Outage!.LongestWait!.Value.TotalSeconds, one.Outage.BackAfter!.Value.TotalSeconds)));
    }

    [Fact]
    public void Application_ThatConnectsForEachRequest_IsListedAndBack_ButOneCallOfRedisCliIsNot()
    {
        const string Cli = "commands=1,active_ms=100,idle_ms=100,address=a,name=";
        var first = Seen([], "", at: 0, told: Info("commands=10,active_ms=900,idle_ms=90,library=go-redis%28%2Cgo1%29,name=site", Cli));
        var second = Seen(first, "", at: 2, told: Info("commands=16,active_ms=2900,idle_ms=90,name=site", Cli));
        Assert.Equal(
            [("site", "go-redis(,go1)", 3, null)], second.Select(one => (one.Name, one.Library, one.CommandsPerSecond, one.GoneSince)));

        var after = Seen(second, "", at: 80, Outage, Info("back_ms=300,commands=70,active_ms=19700,idle_ms=90,name=site"));

        Assert.Equal(0.3, after[0].Outage!.BackAfter!.Value.TotalSeconds);
    }

    [Theory]
    [InlineData("longest_wait_ms=0,shared=2,shared_wait_ms=9000", null, null, "It or another app at its address waited 9.0 s.")]
    [InlineData("unanswered=1,longest_wait_ms=9500,shared=2,shared_wait_ms=9000", 1, 9.5, "It waited 9.5 s for a response.")]
    [InlineData("unanswered=7,longest_wait_ms=-1", 7, null, "It leaves timed-out connections open")]
    public void Wait_ThatTestdbCannotKnow_IsUnknown(string fields, int? unanswered, double? wait, string finding)
    {
        var cart = Seen(Seen([], "name=cart age=60", at: 0), "name=cart age=20", at: 80, Outage, Info($"{fields},name=cart"))[0];
        Assert.Equal((unanswered, wait), (cart.Outage!.Unanswered, cart.Outage.LongestWait?.TotalSeconds));
        Assert.Equal(wait is null ? null : true, cart.Outage.GaveUp);
        Assert.StartsWith(finding, BehaviourWords.Describe(cart), StringComparison.Ordinal);
    }

    [Fact]
    public void Database_ThatDidNotNoticeTheOutage_TellsNothingOfIt()
    {
        var told = ApplicationsInfo.Parse("answering_ms:999000\r\napplication:unanswered=3,longest_wait_ms=5000,back_ms=1,address=a,name=cart\r\n");
        var outage = Seen(Seen([], "name=cart age=60", at: 0), "name=cart age=15", at: 80, Outage, told)[0].Outage!;
        Assert.Equal((null, 5.0), (outage.LongestWait, outage.BackAfter!.Value.TotalSeconds));
    }

    [Fact]
    public void Application_WhoseConnectionOutlivedTheOutage_IsBackAtOnce() => Assert.Equal(
        TimeSpan.Zero, Seen(Seen([], "name=cart age=60", at: 0), "name=cart age=125", at: 65, Outage)[0].Outage!.BackAfter);

    private static ApplicationsInfo? Info(params string[] lines) =>
        ApplicationsInfo.Parse($"answering_ms:20000\r\n{string.Concat(lines.Select(line => $"application:{line}\r\n"))}");

    private static ImmutableArray<ApplicationStatus> Seen(
        ImmutableArray<ApplicationStatus> before, string list, int at, SiteOutage? outage = null, ApplicationsInfo? told = null) =>
        ApplicationStatus.Seen(Site, before, ClientListEntry.ReadAll(list), told, outage, Start.AddSeconds(at));
}
