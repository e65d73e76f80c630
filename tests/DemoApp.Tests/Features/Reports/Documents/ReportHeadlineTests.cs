using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

public sealed class ReportHeadlineTests
{
    [Theory]
    [InlineData("ok 500 504 504 failover ok", "Outage in demo-clustera", "The shop in demo-clustera was down for 3 s")]
    [InlineData("ok 500 ok 500 ok", "Outage in demo-clustera", "The shop in demo-clustera was down for 2 s")]
    [InlineData("ok 500 504", "Outage in demo-clustera", "The shop in demo-clustera was down for at least 2 s")]
    [InlineData("ok failover ok", "Database outage in demo-clustera", "testdb in demo-clustera was down for 1 s, but no shop went down")]
    [InlineData("ok ok ok", "No outage in demo-clustera", "demo-clustera kept serving")]
    public void Headline_SaysWhatTheVisitorMeasured(string visits, string title, string impact)
    {
        var report = Samples.Visited(visits);
        Assert.Equal(
            (title, $"{impact}; attendees made no writes in this run."), (ReportHeadline.Title(report), ReportHeadline.Sentence(report)));
    }

    [Fact]
    public void Takeover_BetweenTwoVisits_IsASecondOfShopDowntime_AsInItsBand()
    {
        var report = Samples.Visited("ok ok ok");
        var refused = report.Events[1] with { At = Samples.Began.AddSeconds(1.2), Value = "Refused", Facts = null };
        var lostPod = refused with { Kind = EventKind.Rec, Value = "RunningRollingUpdate" };
        report = (report with { Events = [lostPod, refused, refused with { At = Samples.Began.AddSeconds(1.5), Value = "Serving" }] })
            .WithFacts();

        Assert.Equal(1, ReportFigures.Measure(report)!.ShopDowntimeSeconds);
        Assert.Equal(["Serving", "Down", "Serving"], BandBuilder.Of(report)[0].Shop.Select(span => span.State));
    }

    [Fact]
    public void Sentence_OfAnEarlierReleaseWithoutDowntime_NamesTheDatabase()
    {
        var stopped = new TimelineEvent(1, Samples.Began, EventKind.Database, "demo-clustera", "testdb Refused", "Refused");
        var report = Samples.Report(seconds: 60, events: [stopped, stopped with { At = Samples.Began.AddSeconds(40), Value = "Serving" }]);
        var marks = report.Sites[0].Times with { StoppedAt = Samples.Began, RepairedAt = Samples.Began.AddSeconds(40) };
        Assert.Equal(
            "testdb in demo-clustera was down for 40 s; attendees made no writes in this run.",
            ReportHeadline.Sentence(report with { Sites = [report.Sites[0] with { Times = marks }] }));
    }

    [Fact]
    public void Headline_OfARunInWhichNothingBroke_HasFiguresOfZero() => Assert.Equal(
        new HeadlineFigures("demo-clustera", 0, 0, 0, 0, WritesLost: null), ReportFigures.Measure(Samples.Visited("ok ok ok")));

    [Fact]
    public void Sentence_DuringTheOutage_IsInThePresent() => Assert.Equal(
        "The shop in demo-clustera has been down for 2 s; no acknowledged write has been lost so far.",
        ReportHeadline.Sentence(Samples.Visited("ok 500 504") with { EndedAt = null, Writes = new(5, 0, 0, 0) }));

    [Theory]
    [InlineData(0, 0, "no acknowledged write was lost")]
    [InlineData(2, 0, "2 acknowledged writes were still missing")]
    [InlineData(2, 1, "1 acknowledged write was lost")]
    public void Sentence_ClaimsNoLossOnlyIfEveryWriteWasFound(int missing, int lost, string writes) => Assert.EndsWith(
        $"; {writes}.", ReportHeadline.Sentence(Samples.Visited("500 ok") with { Writes = new(9, missing, 0, lost) }),
        StringComparison.Ordinal);

    [Fact]
    public void Visitor_AcrossARestart_CountsTheGapAndFindsTheFailover() => Assert.Equal(
        new VisitorReport(21, 21, IsFailing: false),
        VisitorReport.From(
        [
            (100, new Visit(500, null, TestdbStatus.Refused)), (119, default), (120, new Visit(504, null, TestdbStatus.Silent)),
            (121, new Visit(200, 1, TestdbStatus.Silent)),
        ], DateTimeOffset.FromUnixTimeSeconds(100), null));

    [Fact]
    public void Visitor_ThatFailedInEverySecondOfARun_IsNotDownForLongerThanTheRun()
    {
        var visits = Enumerable.Range(100, 6).Select(at => ((long)at, new Visit(504, null, TestdbStatus.Silent)));
        var began = DateTimeOffset.FromUnixTimeMilliseconds(100_400);
        Assert.Equal(5, VisitorReport.From(visits, began, began.AddSeconds(5.32))!.Downtime);
    }

    [Fact]
    public void Report_AcrossARestart_HasTheEventsAndWritesOfBothParts()
    {
        var earlier = Samples.Report(events: Samples.Event("before")) with { Writes = new(3, 1, 0, 0) };
        var after = Samples.Event("after") with { At = Samples.Began.AddSeconds(70) };
        var joined = ReportBuilder.Join(
            earlier, Samples.Report(events: [Samples.Event("before"), after]) with { Writes = new(4, 0, 1, 0) });

        Assert.Equal(["1 before", "2 DemoApp", "3 after"], joined.Events.Select(e => $"{e.Sequence} {e.Text.Split(' ')[0]}"));
        Assert.Equal(new(7, 0, 1, 0) { Uncounted = 0 }, joined.Writes);
    }
}
