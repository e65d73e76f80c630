using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

public sealed class ReportHeadlineTests
{
    private const string NoWrites = "attendees made no writes in this run. The shop inside a presenter's console does not count.";

    [Theory]
    [InlineData("ok 500 504 504 failover ok", "Outage in demo-clustera", "The shop in demo-clustera was down for 3 s")]
    [InlineData("ok 500 ok 500 ok", "Outage in demo-clustera", "The shop in demo-clustera was down for 2 s")]
    [InlineData("ok 500 504", "Outage in demo-clustera", "The shop in demo-clustera was down for at least 2 s")]
    [InlineData("ok failover ok", "Database outage in demo-clustera", "testdb in demo-clustera was down for 1 s, but no shop went down")]
    [InlineData("ok ok ok", "No outage in demo-clustera", "demo-clustera kept serving")]
    public void Headline_SaysWhatTheVisitorMeasured(string visits, string title, string impact)
    {
        var report = Samples.Visited(visits);
        Assert.Equal((title, $"{impact}; {NoWrites}"), (ReportHeadline.Title(report), ReportHeadline.Sentence(report)));
    }

    [Fact]
    public void Markdown_WhoseAttendeesRefreshedLate_HasOneDowntimeOfTheShop()
    {
        var report = Samples.Visited("ok 500 504 504 ok");
        var site = report.Sites[0] with { Seconds = new(null, null, null, null, Unserved: 1.5) };

        var lines = MarkdownReport.Of(report with { Sites = [site] }).Split('\n');

        Assert.Equal(
            ["| Shop downtime | errors of the built-in visitor | 3 s |", "| Database downtime | down or silent | 3 s |"],
            lines.Where(line => line.Contains("downtime", StringComparison.OrdinalIgnoreCase)));
        Assert.Contains("| Seen by attendees | first error → first success, whenever they refreshed | 1.50 s |", lines);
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

    /// <param name="brokenFrom">The port-forward is broken from this second until the fourth.</param>
    [Theory]
    [InlineData("ok 500 500 500 ok", 1, "Outage in demo-clustera", 3, 0, "Serving Serving")]
    [InlineData("ok 504 500 500 ok", 2, "Outage in demo-clustera", 3, 1, "Serving Silent Serving")]
    [InlineData("ok failover failover failover ok", 1, "No outage in demo-clustera", 0, 0, "Serving Serving")]
    public void PortForward_ThatIsBroken_IsDowntimeOfTheShop_ButNotOfTheDatabase(
        string visits, int brokenFrom, string title, double shop, double database, string band)
    {
        var report = Samples.Visited(visits);
        var events = report.Events.Select(change => change with
        {
            Facts = change.Facts!.ToDictionary(facts => facts.Key, facts => facts.Value with
            {
                IsTunnelBroken = change.At >= Samples.Began.AddSeconds(brokenFrom) && change.At < Samples.Began.AddSeconds(4),
            }),
        });
        report = report with { Events = [.. events] };

        var figures = ReportFigures.Measure(report)!;
        Assert.Equal(
            (title, shop, database, 4 - brokenFrom),
            (ReportHeadline.Title(report), figures.ShopDowntimeSeconds, figures.DatabaseDowntimeSeconds, figures.DatabaseUnknownSeconds));
        Assert.Equal(band, string.Join(' ', BandBuilder.Of(report)[0].Database.Select(span => span.State)));
        Assert.Equal($"{4 - brokenFrom} s", ReportHeadline.Figures(report).Single(figure => figure.Name == "Database unknown").Value);
        Assert.Contains("databaseUnknownSeconds", CsvReport.Of(report), StringComparison.Ordinal);
    }

    [Fact]
    public void Sentence_OfAnEarlierReleaseWithoutDowntime_NamesTheDatabase()
    {
        var stopped = new TimelineEvent(1, Samples.Began, EventKind.Database, "demo-clustera", "testdb Refused", "Refused");
        var report = Samples.Report(seconds: 60, events: [stopped, stopped with { At = Samples.Began.AddSeconds(40), Value = "Serving" }]);
        var marks = report.Sites[0].Times with { StoppedAt = Samples.Began, RepairedAt = Samples.Began.AddSeconds(40) };
        Assert.Equal(
            $"testdb in demo-clustera was down for 40 s; {NoWrites}",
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
    [InlineData(2, 1, "1 acknowledged write was lost, and 2 more were still missing")]
    public void Sentence_ClaimsNoLossOnlyIfEveryWriteWasFound(int missing, int lost, string writes) => Assert.EndsWith(
        $"; {writes}.", ReportHeadline.Sentence(Samples.Visited("500 ok") with { Writes = new(9, missing, 0, lost) }),
        StringComparison.Ordinal);
}
