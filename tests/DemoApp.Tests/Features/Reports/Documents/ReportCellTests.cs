using DemoApp.Features.Applications;
using DemoApp.Features.Reports.Documents;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

public sealed class ReportCellTests
{
    private static readonly ApplicationView Cart =
        new("demo-clustera", "cart", null, 2, null, null, null, IsOwn: false, Samples.Began, Outage: null, Finding: null);

    [Theory]
    [InlineData("+1", "'+1")]
    [InlineData("-1", "'-1")]
    [InlineData("@a", "'@a")]
    [InlineData("\ta", "'\ta")]
    [InlineData("\ra", "\"'\ra\"")]
    [InlineData("a\nb", "\"a\nb\"")]
    public void Csv_EscapesFormulasAndLineBreaks(string text, string cell) => Assert.Contains(
        $",Operation,{cell},", CsvReport.Of(Samples.Report(events: Samples.Event(text))), StringComparison.Ordinal);

    [Fact]
    public void Application_WithoutAnOutage_HasNoFigures()
    {
        var report = Samples.Report() with { Applications = [Cart] };

        Assert.Equal("cart|no outage|unknown|unknown|unknown|2||demo-clustera", string.Join('|', ReportApplications.Rows(report).Single()));
        Assert.Equal(4, ReportTable.Rows(report).Count(row => row is { Section: "application", Number: null }));
    }

    [Theory]
    [InlineData(null, "not yet")]
    [InlineData(14.0, "14.0 s")]
    public void Application_WithAnOutage_ShowsWhenItReconnected(double? backAfter, string cell)
    {
        var outage = new ApplicationOutageView(Samples.Began, null, 1, 1, 0, Unanswered: 3, LongestWaitSeconds: 5, GaveUp: true, Errors: 0);
        var cart = Cart with { Outage = outage, BackAfterSeconds = backAfter, CommandsPerSecond = 2.5 };
        var row = ReportApplications.Rows(Samples.Report() with { Applications = [cart] }).Single();

        Assert.Equal($"cart|{cell}|5.00 s|3|0|2|2.5|demo-clustera", string.Join('|', row));
    }
}
