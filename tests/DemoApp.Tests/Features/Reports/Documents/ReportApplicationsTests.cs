using System.Text.Json.Nodes;
using DemoApp.Features.Applications;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Storage;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

public sealed class ReportApplicationsTests
{
    private static readonly DateTimeOffset Began = Samples.Began;

    /// <summary>The run has ended 60 s after its begin.</summary>
    [Fact]
    public void Application_ThatIsBackAfterTheRun_IsAddedToItsRecord_Once()
    {
        var ended = Samples.Report() with { Applications = ApplicationFigures.Of([Cart(back: null)], Began, Began.AddSeconds(60)) };
        Assert.Null(ended.Applications[0].BackAfterSeconds);
        Assert.Null(ApplicationFigures.Follow(ended, [Cart(back: null) with { Connections = 9 }], Began.AddSeconds(70)));

        var later = ApplicationFigures.Follow(ended, [Cart(back: 14)], Began.AddSeconds(75))!;

        Assert.Equal(14, later.Applications[0].BackAfterSeconds);
        Assert.Null(ApplicationFigures.Follow(later, [Cart(back: 14)], Began.AddSeconds(77)));
        Assert.Null(ApplicationFigures.Follow(ended, [Cart(back: 500)], Began.AddSeconds(600)));
    }

    [Fact]
    public void Failback_ThreeMinutesAfterTheRun_IsAddedToItsRecord_AndToNoLaterOne()
    {
        var away = Cart(back: 1) with { Failover = new("demo-clusterb", Began.AddSeconds(3), null) };
        var back = away with { Failover = away.Failover with { ReturnedAt = Began.AddSeconds(240) } };
        var ended = Samples.Report() with { Applications = ApplicationFigures.Of([away], Began, Began.AddSeconds(60)) };

        Assert.Equal(back.Failover, ApplicationFigures.Follow(ended, [back], Began.AddSeconds(245))!.Applications[0].Failover);
        Assert.Empty(ApplicationFigures.Of([back], Began.AddSeconds(300), Began.AddSeconds(400)));
    }

    [Fact]
    public void StoredReport_KeepsAFailover_AndOpensWithoutThatField()
    {
        var cart = Cart(back: 1) with { Failover = new("demo-clusterb", Began, null) };
        var report = Samples.Report() with { Applications = ApplicationFigures.Of([cart], Began, Began.AddSeconds(60)) };
        var json = JsonNode.Parse(ReportJson.Write(report))!;
        Assert.Equal(report.Applications[0], ReportJson.Read(json.ToJsonString(), "new")!.Applications[0]);

        Assert.True(json["applications"]![0]!.AsObject().Remove("failover"));

        Assert.Equal(report.Applications[0] with { Failover = null }, ReportJson.Read(json.ToJsonString(), "old")!.Applications[0]);
    }

    [Fact]
    public void Outage_OfAnotherTime_IsNotOfTheRun()
    {
        Assert.Empty(ApplicationFigures.Of([Cart(1)], Began.AddSeconds(100), Began.AddSeconds(200)));
        Assert.Empty(ApplicationFigures.Of([Cart(1)], Began.AddSeconds(-100), Began.AddSeconds(-50)));
    }

    /// <summary>Its testdb was down from 2 to 58.</summary>
    private static ApplicationStatus Cart(double? back)
    {
        var outage = new SiteOutage(Began.AddSeconds(2), TimeSpan.FromSeconds(20), TimeSpan.FromSeconds(36), default, Began.AddSeconds(58));
        return new("demo-clustera", "cart", "SE.Redis 2.9", 1, 5, null,
            new(outage, back is { } seconds ? TimeSpan.FromSeconds(seconds) : null, 3, TimeSpan.FromSeconds(5), true, 0));
    }
}
