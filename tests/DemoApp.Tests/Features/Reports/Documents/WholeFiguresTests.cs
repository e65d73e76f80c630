using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

/// <summary>Compares every figure of a report. The examples' values all differ, so that a figure from the wrong source shows.</summary>
public sealed class WholeFiguresTests
{
    /// <summary>
    /// In this run, the last pod began to terminate at 30.307 s, and the database stopped at 30.575 s. The first pod was ready at
    /// 40.919 s, the last at 55.908 s, and the database served at 64.763 s.
    /// </summary>
    [Fact]
    public void Headline_OfARecordedOutage_HasEachDurationInItsField()
    {
        var report = RecordedRunTests.Read("runs/report-outage.json.gz") with { Writes = new(40, NotHere: 3, Late: 5, Lost: 7) };

        Assert.Equal(
            new HeadlineFigures(
                "demo-clustera", ShopDowntimeSeconds: 34, DatabaseDowntimeSeconds: 34.188, NoPodReadySeconds: 10.612,
                PodsBackSeconds: 8.855, WritesLost: 10),
            ReportFigures.Measure(report));
    }

    [Fact]
    public void Durations_OfASite_AreCountedFromTheBreakOrTheFirstFailure()
    {
        var marks = new SiteMarks
        {
            BrokenAt = Samples.Began,
            IsTold = true,
            NoticedAt = Samples.Began.AddSeconds(1),
            StoppedAt = Samples.Began.AddSeconds(2),
            FirstFailureAt = Samples.Began.AddSeconds(3),
            BackAt = Samples.Began.AddSeconds(14),
            FailedOverAt = Samples.Began.AddSeconds(20),
            RepairedAt = Samples.Began.AddSeconds(45),
        };

        Assert.Equal(new(ToFirstFailure: 3, ToNotice: 1, ToFailOver: 17, ToRepair: 45, Unserved: 11), SiteDurations.Of(marks));
    }

    [Fact]
    public void Requests_OfSeveralSeconds_AreAddedUpByTheirStatus()
    {
        var earlier = new RequestCounts(Ok: 50, Refused: 40, Silent: 30, Busy: 20, Other: 10);
        int[] statuses = [200, 303, 200, 200, 500, 500, 500, 504, 504, 429];

        var later = statuses.Aggregate(default(RequestCounts), (counts, status) => counts.With(status));

        Assert.Equal(
            new(Total: 160, Ok: 54, Refused500: 43, Silent504: 32, Busy429: 21, Other: 10),
            RequestsReport.Of(RequestCounts.Sum([earlier, later])));
    }

    [Fact]
    public void Writes_OfARun_LeaveOutThoseOfEarlierRuns() => Assert.Equal(
        new WritesReport(Acknowledged: 60, NotHere: 9, Late: 5, Lost: 4) { Total = 97, Uncounted = 0 },
        ReportBuilder.WritesBetween(before: new(40, NotHere: 1, Late: 6, Lost: 3), now: new(100, NotHere: 9, Late: 11, Lost: 7)));
}
