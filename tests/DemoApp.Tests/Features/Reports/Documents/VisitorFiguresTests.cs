using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

public sealed class VisitorFiguresTests
{
    [Fact]
    public void Visitor_AcrossARestart_CountsTheGapAndFindsTheFailover()
    {
        var report = Record(
            [(0, 500, TestdbStatus.Refused), (19, null, default), (20, 504, TestdbStatus.Silent), (21, 200, TestdbStatus.Silent)],
            (0, TestdbStatus.Refused));

        Assert.Equal(new VisitorReport(21, 21, IsFailing: false), Measure(report));
    }

    [Fact]
    public void Visitor_ThatFailedInEverySecondOfARun_IsNotDownForLongerThanTheRun()
    {
        var report = Samples.Visited("504 504 504 504 504 504");
        var began = Samples.Began.AddSeconds(0.4);

        Assert.Equal(5, Measure(report with { BeganAt = began, EndedAt = began.AddSeconds(5.32) }).Downtime);
    }

    [Fact]
    public void Seconds_WithoutAResult_CountAsTheBandDrawsThem()
    {
        var visits = Enumerable.Range(0, 10).Select(second => (second, second is 0 or 9 ? 200 : (int?)null, TestdbStatus.Unknown));

        Assert.Equal(7, Measure(Record([.. visits], (2, TestdbStatus.Refused), (9, TestdbStatus.Serving))).Downtime);
    }

    [Theory]
    [InlineData(1.9, 1)]
    [InlineData(1.2, 2)]
    public void Outage_ThatBeginsWithinTheVisitorsSecond_CountsFromThatMoment(double stoppedAt, long downtime)
    {
        var report = Record(
            [(0, 200, default), (1, 500, default), (2, 500, default), (3, 200, default)],
            (stoppedAt, TestdbStatus.Refused), (3, TestdbStatus.Serving));

        Assert.Equal(downtime, Measure(report).Downtime);
    }

    private static VisitorReport Measure(Report report) => VisitorFigures.AddTo(report).Sites[0].Visitor!;

    private static Report Record(
        (int Second, int? Status, TestdbStatus Database)[] visits, params (double Second, TestdbStatus Status)[] probes)
    {
        const string Site = "demo-clustera";
        var events = probes.Select(probe =>
            new TimelineEvent(0, Samples.Began.AddSeconds(probe.Second), EventKind.Database, Site, "testdb", $"{probe.Status}"));
        var seconds = visits.Select(visit => new Second(
            Samples.Began.ToUnixTimeSeconds() + visit.Second,
            [default(SiteSecond) with { Visit = new(visit.Status, null, visit.Database) }]));
        return (Samples.Report() with { Events = [.. events], Seconds = SecondColumns.Of([Site], [.. seconds]) }).WithFacts();
    }
}
