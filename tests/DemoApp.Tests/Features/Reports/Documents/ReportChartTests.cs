using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Model;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

public sealed class ReportChartTests
{
    [Theory]
    [InlineData(20, "Requests per second (peak 20)")]
    [InlineData(480, "Requests per 2 seconds (peak 960)")]
    public void Requests_OfALongRun_ShareABar(int seconds, string caption)
    {
        var report = Samples.Report(seconds: seconds);
        var chart = ChartOf(report).Requests(report.Seconds.Sites[0]);

        Assert.Equal(caption, chart.Caption);
        Assert.Equal(ReportChart.Top, chart.Bars.Min(bar => bar.Y), tolerance: 0.001);
    }

    [Fact]
    public void Requests_WithoutAttendees_AreTheVisitors_AtHalfTheHeight()
    {
        var report = Samples.Visited("ok 500");
        var bars = ChartOf(report).Requests(report.Seconds.Sites[0]).Bars;

        Assert.Equal(2, bars.Count);
        Assert.Equal(("ok", 0d, 70d, 47.5, 48d), bars[0]);
        Assert.Equal(("refused", 50d, 70d, 47.5, 48d), bars[1]);
    }

    [Fact]
    public void Latency_HasTheVisitorsLine_WithAGapForUnrecordedSeconds()
    {
        var report = Samples.Report(seconds: 3);
        var (first, site) = (report.Seconds.At[0], report.Seconds.Sites[0]);
        report = report with { Seconds = report.Seconds with { At = [first, first + 1, first + 5] } };
        Assert.Null(ChartOf(report).Latency(site).VisitorPath);

        var chart = ChartOf(report).Latency(site with { VisitorMs = [1f, 1f, 1f] });

        Assert.Equal("Latency, p50-p99 (peak 3 ms). Blue: built-in visitor", chart.Caption);
        Assert.Equal("MLM", string.Concat(chart.VisitorPath!.Where(char.IsUpper)));
    }

    private static ReportChart ChartOf(Report report)
    {
        var axis = new TimeAxis(report);
        return new(report, axis, new ReportBands(report, axis));
    }
}
