using System.Collections.Immutable;
using DemoApp.Features.Lessons;
using DemoApp.Features.Shop;
using Xunit;

namespace DemoApp.Tests.Features.Lessons;

public sealed class LessonVerdictTests
{
    private static readonly LessonView View = new("id", "title", "a", "", "");

    [Theory]
    [InlineData(0, "The same break, and no request failed.")]
    [InlineData(1, "1 of 50 requests failed, although none should.")]
    public void Claim_HoldsOnlyWithoutAFailedRequest(int failed, string headline)
    {
        var view = LessonVerdict.OfPreparedBreak(View, new(failed, 50), new(30, 10, 12, 8, 0, 0));

        Assert.Equal((headline, failed == 0), (view.Headline, view.AsAnnounced));
        Assert.Equal([20L, failed], view.Figures.Select(figure => figure.Value));
    }

    [Theory]
    [InlineData(10, 30, 0, "Both shops kept selling, and the counts met again.")]
    [InlineData(10, 27, 0, "The counts did not meet: 3 writes are missing.")]
    [InlineData(30, 30, 0, "The counts did not drift apart: replication went on.")]
    [InlineData(10, 30, 2, "2 of 50 requests failed, although none should.")]
    public void CutLink_SaysWhatTheDatabasesShowed(int replicatedDuring, int replicatedAfter, int failed, string headline)
    {
        var apart = Counts((30, 5), (replicatedDuring, 12));
        var missing = Counts((30, 12), (replicatedAfter, 12)).CountMissing(apart);

        var view = LessonVerdict.OfCutLink(View, new(failed, 50), Counts((10, 5), (10, 5)), apart, missing);

        Assert.Equal(headline, view.Headline);
        Assert.Equal([20L, 7, 30 - replicatedAfter], view.Figures.Select(figure => figure.Value));
    }

    [Theory]
    [InlineData(0, 0, "One pod was lost, and no request failed.")]
    [InlineData(4, 1, "One pod was lost, and another took over in 1 s.")]
    [InlineData(30, 8, "One lost pod took the shop down for 8 s.")]
    public void LostPod_MayCostOnlyATakeover(int failed, int seconds, string headline) =>
        Assert.Equal(headline, LessonVerdict.OfLostPod(View, new(failed, 50, seconds), null).Headline);

    private static VisitCounts Counts((int A, int B) inA, (int A, int B) inB) => new(new Dictionary<string, ImmutableArray<SiteVisits>>
    {
        ["a"] = [new("a", inA.A), new("b", inA.B)],
        ["b"] = [new("a", inB.A), new("b", inB.B)],
    });
}
