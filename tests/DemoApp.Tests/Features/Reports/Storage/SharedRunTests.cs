using DemoApp.Features.Audience;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Storage;
using DemoApp.Tests.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Storage;

/// <summary>This replica has counted 20 failed requests in a run from second 0 to second 60.</summary>
public sealed class SharedRunTests
{
    private static readonly RunShare Own = Share(began: 0, ended: 60);
    private static readonly ReplicaRecord Self = new("self", At(-100), At(60), false, [Own]);

    [Theory]
    [InlineData(-50, 62, 1, 61, true, 40, 0)] // It has seen the break a second later.
    [InlineData(-1, 62, 20, 61, true, 40, 0)] // It was still starting at the break.
    [InlineData(20, 62, 25, 61, true, 40, 0)] // It has started during the run.
    [InlineData(-50, 58, 0, null, false, 40, 1)] // It is still counting.
    [InlineData(-200, 62, 0, 60, false, 40, 0)] // It is older, and so saves the report.
    [InlineData(-200, 30, 0, null, true, 40, 1)] // It has died.
    [InlineData(-50, 62, -40, -10, true, 20, 1)] // It has only an earlier run.
    [InlineData(-200, -30, -40, null, true, 20, null)] // It has died in an earlier run.
    public void OtherReplica_CountsOnceOrIsCalledMissing(
        int started, int seen, int began, int? ended, bool ends, int requests, int? missing)
    {
        var run = new SharedRun(Self, Own, [new("other", At(started), At(seen), false, [Share(began, ended)])], At(63));

        var report = run.Merge(RunShare.Merge(Samples.Report("a"), [Own]));

        Assert.Equal(
            (ends, requests, missing, Own.Id), (run.ShouldEnd, report.Sites[0].Requests.Total, report.Replicas?.Incomplete, report.Id));
        Assert.Equal(requests, report.Seconds.Sites[0].Refused.Sum());
        Assert.Equal(missing > 0, ReportHeadline.Sentence(report).Contains("A part is missing", StringComparison.Ordinal));
    }

    [Fact]
    public void NextRun_WhileAnotherReplicaHasNotEndedTheLast_KeepsItsOwnId()
    {
        var next = Share(began: 61, ended: null);

        Assert.Equal(next.Id, new SharedRun(Self, next, [new("other", At(40), At(62), false, [Share(50, null)])], At(63)).Id);
    }

    [Fact]
    public void Report_WhoseLeaderNeverEnds_EndsAllTheSame() =>
        Assert.True(new SharedRun(Self, Own, [new("other", At(-200), At(89), false, [Share(0, null)])], At(90)).ShouldEnd);

    [Theory]
    [InlineData(4, 4)]
    [InlineData(0, 0)]
    public void LostWrites_SeenByTwoReplicas_CountAsTheLatestRequestFoundThem(int missingAtLast, int lost)
    {
        WriteLedger first = new(3, [new("anna a", 3, Issued: 9, Missing: 4, Lost: 4, Late: 0)]);
        WriteLedger second = new(7, [new("anna a", 7, Issued: 10, missingAtLast, Lost: missingAtLast, Late: 0)]);

        Assert.Equal(new(10, 0, 0, lost), WriteLedger.Count(first.ToShared(), second.ToShared()));
        Assert.DoesNotContain("anna", first.ToShared().Entries[0].Key, StringComparison.Ordinal);
    }

    private static DateTimeOffset At(int second) => Samples.Began.AddSeconds(second);

    private static RunShare Share(int began, int? ended) => new(
        $"{At(began):yyyyMMdd-HHmmss}-a", At(began), ended is { } end ? At(end) : null,
        [new("a", new(), [], new(0, 20, 0, 0, 0), new Dictionary<long, int[]> { [At(5).ToUnixTimeSeconds()] = [0, 20, 0, 0, 0] })],
        WriteLedger.Empty, WriteLedger.Empty, []);
}
