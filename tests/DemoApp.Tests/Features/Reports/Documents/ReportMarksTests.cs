using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Events;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

public sealed class ReportMarksTests
{
    private const string Site = "demo-clustera";

    [Fact]
    public void Marks_OfAnOutage_AreTheFiveMomentsOnceAndInOrder() => Assert.Equal(
        ["break 0", "500 1", "504 8", "back 21", "repaired 40"],
        Of(
            Seen(0, EventKind.Recovery, "true"), Seen(1, EventKind.Database, "Refused"), Seen(2, EventKind.Attendees, "500"),
            Seen(8, EventKind.Database, "Silent"), Seen(9, EventKind.Database, "Refused"), Seen(10, EventKind.Database, "Silent"),
            Seen(20, EventKind.Federated, "demo-clusterb/demo-clusterb-0 Serving"), Seen(21, EventKind.Route, "testdb-federated"),
            Seen(22, EventKind.Attendees, "200"), Seen(30, EventKind.Recovery, "false"), Seen(40, EventKind.Database, "Serving")));

    [Fact]
    public void Marks_OfARepairInPlace_HaveThePageBackWithIt() => Assert.Equal(
        ["break 1", "504 1", "back 5", "repaired 5"],
        Of(Seen(1, EventKind.Database, "Silent"), Seen(5, EventKind.Database, "Serving"), Seen(6, EventKind.Attendees, "200")));

    [Fact]
    public void Marks_OfAnotherSite_AreNotThisOnes() =>
        Assert.Empty(ReportMarks.Of(Samples.Report(events: Seen(1, EventKind.Database, "Silent")), "demo-clusterb"));

    [Fact]
    public async Task Page_NamesTheMomentsOnItsChartsAndInItsTable()
    {
        var html = await Samples.HtmlAsync(Samples.Report(events: [Seen(1, EventKind.Database, "Refused"), Seen(5, EventKind.Database, "Serving")]));
        Assert.Contains(">repaired</text>", html, StringComparison.Ordinal);
        Assert.Contains("<td>back, repaired</td>", html, StringComparison.Ordinal);
    }

    [Fact]
    public void Labels_ThatCrowd_StandBesideEachOtherWithinTheChart()
    {
        Assert.Equal([10, 46, 200], ChartLabels.Place([10, 12, 200], [30, 20, 40], 300));
        Assert.Equal([188, 224, 260], ChartLabels.Place([250, 290, 295], [30, 30, 40], 300));
    }

    private static IEnumerable<string> Of(params TimelineEvent[] events) => ReportMarks.Of(Samples.Report(events: events), Site)
        .Select(mark => $"{mark.Word} {(mark.Seen.At - Samples.Began).TotalSeconds:0}");

    private static TimelineEvent Seen(int second, EventKind kind, string value) =>
        new(second, Samples.Began.AddSeconds(second), kind, Site, value, value);
}
