using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Lessons;
using Xunit;

namespace DemoApp.Tests.Features.Talk.Lessons;

public sealed class LessonVerdictTests
{
    private static readonly LessonView View = new("id", "title", "a", "", "");
    private static readonly RunFigures Outage = new("outage", default, DowntimeSeconds: 84, Requests: 2000, FailedRequests: 1200);

    [Theory]
    [InlineData(0, true, "One lost pod cost no downtime.")]
    [InlineData(1, true, "One lost pod cost 1 second.")]
    [InlineData(5, true, "One lost pod cost 5 seconds.")]
    [InlineData(6, false, "One lost pod took the shop down for 6 s.")]
    public void LostPod_MayCostOnlyATakeover(int seconds, bool asAnnounced, string headline)
    {
        var view = LessonVerdict.OfLostPod(View, new(Run(seconds), Outage));

        Assert.Equal((headline, asAnnounced), (view.Headline, view.AsAnnounced));
        Assert.Equal(["1 min 24 s shop downtime, all pods lost", $"{seconds} s shop downtime, one pod lost"], MainFigures(view));
    }

    [Theory]
    [InlineData(0, true, "Prepared, losing all pods cost no downtime.")]
    [InlineData(1, false, "Prepared, the shop was still down for 1 s.")]
    public void PreparedBreak_MayCostNothing(int seconds, bool asAnnounced, string headline)
    {
        var view = LessonVerdict.OfPreparedBreak(View, new(Run(seconds), Outage));

        Assert.Equal((headline, asAnnounced), (view.Headline, view.AsAnnounced));
        Assert.Equal(["outage", "lesson"], view.Timelines.Select(timeline => timeline.Report));
    }

    [Theory]
    [InlineData(0, 2000, "without a person.")]
    [InlineData(300, 0, "without a person. 25 of 300 requests failed.")]
    [InlineData(300, 2000, "without a person. Failed requests: 1,200 of 2,000 before, 25 of 300 now.")]
    public void Requests_AreNamedOnlyWhereAttendeesMadeSome(int now, int inOutage, string ending)
    {
        var run = Run(1) with { Requests = now, FailedRequests = Math.Min(now, 25) };

        var view = LessonVerdict.OfLostPod(View, new(run, Outage with { Requests = inOutage }));

        Assert.EndsWith(ending, view.Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Figures_KeepTheirReleasedIds_AndNeedNoOutage()
    {
        Assert.Equal(
            ["shopDowntimeSecondsInOutage", "shopDowntimeSeconds", "failedRequestsInOutage", "failedRequests"],
            LessonVerdict.OfLostPod(View, new(Run(1), Outage)).Figures.Select(figure => figure.Id));
        Assert.Equal(["1 s shop downtime, one pod lost"], MainFigures(LessonVerdict.OfLostPod(View, new(Run(1), null))));
    }

    [Theory]
    [InlineData(10, 30, 0, "The counts drifted apart, and met again.")]
    [InlineData(10, 27, 0, "The counts did not meet: 3 missing.")]
    [InlineData(30, 30, 0, "The counts did not drift apart: replication went on.")]
    [InlineData(10, 30, 2, "The counts met, but a shop was down for 2 s.")]
    public void CutLink_SaysWhatTheDatabasesShowed(int replicatedDuring, int replicatedAfter, int downtime, string headline)
    {
        var measured = new LessonMeasurements(Run(0) with { MaxDowntimeSeconds = downtime }, null)
        {
            AtCut = Counts((10, 5), (10, 5)),
            Apart = Counts((30, 5), (replicatedDuring, 12)),
            AtEnd = Counts((30, 12), (replicatedAfter, 12)),
        };

        var view = LessonVerdict.OfCutLink(View with { Counts = [new(4, false, []), new(5, true, []), new(25, true, [])] }, measured);

        Assert.Equal((headline, headline.EndsWith("met again.", StringComparison.Ordinal)), (view.Headline, view.AsAnnounced));
        Assert.Equal(
            [
                ("writes.a", 20L), ("writes.b", 7), ("shopDowntimeSeconds", downtime), ("commonTotal", replicatedAfter + 12),
                ("writesLost", 30 - replicatedAfter),
            ],
            view.Figures.Select(figure => (figure.Id, figure.Value)));
        Assert.StartsWith("Replication was cut for 20 s", view.Text, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(127, 60, 187, "Visits before the cut: 117. During it: 50 in a and 20 in b.")]
    [InlineData(130, 61, 191, "Visits before the cut: 117. During it: 50 in a and 20 in b. After it: 4.")]
    public void CutLink_ExplainsEveryVisitOfItsTotal(int atEndInA, int atEndInB, int total, string explanation)
    {
        var measured = new LessonMeasurements(Run(0), null)
        {
            AtCut = Counts((77, 40), (77, 40)),
            Apart = Counts((127, 40), (77, 60)),
            AtEnd = Counts((atEndInA, atEndInB), (atEndInA, atEndInB)),
        };

        var view = LessonVerdict.OfCutLink(View, measured);

        Assert.Contains($"{total} visits in each database", MainFigures(view));
        Assert.EndsWith(explanation, view.Text, StringComparison.Ordinal);
    }

    private static RunFigures Run(int downtime) => new("lesson", default, downtime, 0, 0);

    private static IEnumerable<string> MainFigures(LessonView view) =>
        view.Figures.Where(figure => figure.IsMain).Select(figure => $"{figure.Text} {figure.Label}");

    private static VisitCounts Counts((int A, int B) inA, (int A, int B) inB) =>
        new(ImmutableDictionary<string, ImmutableDictionary<string, long>>.Empty.Add("a", Shops(inA)).Add("b", Shops(inB)));

    private static ImmutableDictionary<string, long> Shops((int A, int B) visits) =>
        ImmutableDictionary<string, long>.Empty.Add("a", visits.A).Add("b", visits.B);
}
