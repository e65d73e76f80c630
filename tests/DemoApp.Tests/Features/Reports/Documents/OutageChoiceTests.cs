using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Api;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

/// <summary>Checks which run the replay plays, and which one a lesson is compared with.</summary>
public sealed class OutageChoiceTests
{
    private static readonly Report Complete = RecordedRunTests.Read("runs/report-outage.json.gz") with { Id = "complete", Operations = [] };

    private static readonly Report CutShort = Complete with
    {
        Id = "cut short",
        Operations = [new("1", new ResetKind(), OperationStatus.Succeeded, [], "presenter", Complete.BeganAt.AddSeconds(1), null)],
    };

    private static readonly Report Lesson = Complete with { Id = "lesson", Lesson = "break-prepared" };

    [Fact]
    public async Task Replay_PrefersACompleteOutage_ToALaterOneThatWasCutShort_AndNeverPlaysALesson()
    {
        Assert.Equal("complete", await ChooseAsync(Lesson, CutShort, Complete));
        Assert.Equal("cut short", await ChooseAsync(Lesson, CutShort, CutShort with { Id = "older" }));
        Assert.Null(await ChooseAsync(Lesson));

        static Task<string?> ChooseAsync(params Report[] newestFirst) =>
            ReplayEndpoint.ChooseAsync(newestFirst.Select(ClassifiedRun.From).ToAsyncEnumerable());
    }

    [Fact]
    public void Report_OfOtherClusters_IsNotAboutThese()
    {
        Assert.True(Complete.IsAbout(["demo-clusterb", "demo-clustera"], "lab"));
        Assert.False(Complete.IsAbout(["demo-clusterb", "demo-clustera"], "real"));
        Assert.False(Complete.IsAbout(["demo-clustera"], "lab"));
        Assert.False(Complete.IsAbout(["east", "west"], "lab"));
    }

    [Fact]
    public void Writes_ThatWereLostOrAreMissing_AreAmongTheTotal()
    {
        var random = new Random(95);
        for (var i = 0; i < 500; i++)
        {
            var before = Counts(random.Next(6));
            var now = Counts(before.Acknowledged + random.Next(3));

            var writes = ReportBuilder.WritesBetween(before, now);

            Assert.True(
                writes is null ? now.Lost <= before.Lost : writes.Lost + writes.NotHere <= writes.Total, $"{before} {now} {writes}");
        }

        Assert.Equal(new(1, 0, 0, 4) { Total = 5, Uncounted = 0 }, ReportBuilder.WritesBetween(new(4, 0, 0, 0), new(5, 0, 0, 4)));

        WriteCounts Counts(long acknowledged)
        {
            var lost = random.NextInt64(acknowledged + 1);
            return new(acknowledged, random.NextInt64(acknowledged - lost + 1), 0, lost);
        }
    }
}
