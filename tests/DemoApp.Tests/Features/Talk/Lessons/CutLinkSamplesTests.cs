using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Lessons;
using Xunit;

namespace DemoApp.Tests.Features.Talk.Lessons;

/// <summary>The chart labels the last sample of the cut, so that sample must be the one that the text describes.</summary>
public sealed class CutLinkSamplesTests
{
    [Fact]
    public void Sample_TakenAfterOneDatabaseHasCaughtUp_IsNoPartOfTheCut()
    {
        var (atCut, apart) = (Counts(Pair(10, 10), Pair(10, 10)), Counts(Pair(40, 10), Pair(10, 24)));
        var measured = new LessonMeasurements(new("lesson", default, 0, 0, 0), null)
        {
            AtCut = atCut,
            Apart = apart,
            AtEnd = Counts(Pair(40, 24), Pair(40, 24)),
        };
        ImmutableArray<CountSample> samples =
        [
            new(4, false, Pair(20, 20)), new(5, true, Pair(20, 20)), new(24, true, Pair(50, 34)), new(25, true, Pair(50, 34)),
            new(26, true, Pair(64, 34)), new(27, false, Pair(64, 64)),
        ];

        var view = LessonVerdict.OfCutLink(new("id", "title", "a", "", "") { Counts = samples }, measured);

        Assert.Contains("Visits before the cut: 20. During it: 30 in a and 14 in b.", view.Text, StringComparison.Ordinal);
        Assert.Equal([false, true, true, true, false, false], view.Counts.Select(sample => sample.IsCut));
    }

    [Fact]
    public void Visits_BetweenTheCutAndItsFirstSample_CountAsDuringIt_SoThatTheTextAddsUpToTheChart()
    {
        var apart = Counts(Pair(312, 163), Pair(300, 190));
        var measured = new LessonMeasurements(new("lesson", default, 0, 0, 0), null)
        {
            AtCut = Counts(Pair(300, 163), Pair(300, 170)),
            Apart = apart,
            AtEnd = Counts(Pair(312, 190), Pair(312, 190)),
        };

        var view = LessonVerdict.OfCutLink(new("id", "title", "a", "", "") { Counts = [new(24, true, apart.Totals)] }, measured);

        Assert.Equal(Pair(463 + 12, 463 + 27), view.Counts[0].Visits);
        Assert.Contains("Visits before the cut: 463. During it: 12 in a and 27 in b.", view.Text, StringComparison.Ordinal);
    }

    private static VisitCounts Counts(ImmutableDictionary<string, long> inA, ImmutableDictionary<string, long> inB) =>
        new(ImmutableDictionary<string, ImmutableDictionary<string, long>>.Empty.Add("a", inA).Add("b", inB));

    private static ImmutableDictionary<string, long> Pair(long a, long b) =>
        ImmutableDictionary<string, long>.Empty.Add("a", a).Add("b", b);
}
