using DemoApp.Features.Reports.Storage;
using DemoApp.Tests.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Reports;

public sealed class LessonMeterTests
{
    [Fact]
    public void FailedRequests_AreThe500sAndThe504s()
    {
        var report = Samples.Report();
        var site = report.Sites[0] with { Requests = report.Sites[0].Requests with { Total = 30, Refused500 = 6, Silent504 = 4 } };

        var figures = LessonMeter.FiguresOf(report with { Sites = [site] }, site.Site)!;

        Assert.Equal((30, 10), (figures.Requests, figures.FailedRequests));
    }

    [Theory]
    [InlineData("outage", 34)]
    [InlineData("second-round", 0)]
    [InlineData("two-pods", 8)]
    public void Downtime_OfARecordedRun_IsThatOfTheShop(string run, int seconds) =>
        Assert.Equal(seconds, LessonMeter.FiguresOf(RecordedRunTests.Read($"runs/report-{run}.json.gz"), "demo-clustera")!.DowntimeSeconds);
}
