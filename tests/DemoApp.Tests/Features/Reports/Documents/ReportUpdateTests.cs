using DemoApp.Features.Applications;
using DemoApp.Features.Audience;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

/// <summary>How later measurements change a report's figures.</summary>
public sealed class ReportUpdateTests
{
    private static readonly DateTimeOffset Began = Samples.Began;

    [Fact]
    public void Join_AddsTheWrites_AndCountsNoLostWriteTwice()
    {
        var earlier = Samples.Report() with { Writes = new(3, 2, 1, 1) { Total = 3 } };
        var later = Samples.Report() with { Writes = new(4, 1, 0, 2) { Total = 5, Uncounted = 3 } };

        Assert.Equal(new WritesReport(7, 1, 1, 3) { Total = 8, Uncounted = 2 }, ReportBuilder.Join(earlier, later).Writes);
    }

    [Fact]
    public void Join_KeepsTheWrites_ThatOnlyOnePartHas()
    {
        var written = Samples.Report() with { Writes = new(3, 0, 0, 1), WriteCoverage = new(3, Checked: 2) };

        Assert.Equal(written.Writes, ReportBuilder.Join(written, Samples.Report()).Writes);
        Assert.Equal(written.Writes, ReportBuilder.Join(Samples.Report(), written).Writes);
        Assert.Equal(written.WriteCoverage, ReportBuilder.Join(Samples.Report(), written).WriteCoverage);
    }

    [Theory]
    [InlineData(null, 1.5, 900.0)]
    [InlineData(7.0, 7.0, 7.0)]
    public void Join_KeepsTheEarlierLatencies_OnlyIfThereAreNoLaterOnes(double? laterMs, double p50, double p99)
    {
        var earlier = Samples.Report();
        var later = earlier with { Sites = [earlier.Sites[0] with { P50Ms = laterMs, P99Ms = laterMs }] };
        var site = ReportBuilder.Join(earlier, later).Sites[0];

        Assert.Equal<double?>(p50, site.P50Ms);
        Assert.Equal<double?>(p99, site.P99Ms);
    }

    [Theory]
    [InlineData(1, 1, 1, false)]
    [InlineData(0, 0, 0, false)]
    [InlineData(2, 1, 1, true)]
    [InlineData(1, 2, 1, true)]
    [InlineData(1, 1, 2, true)]
    public void Run_WithoutNewWrites_ReportsWrites_OnlyIfMoreAreMissing(int missing, int lost, int uncounted, bool isReported)
    {
        var before = new WriteCounts(5, NotHere: 1, Late: 0, Lost: 1) { Uncounted = 1 };
        var now = new WriteCounts(5, missing, Late: 0, lost) { Uncounted = uncounted };

        Assert.Equal(isReported, ReportBuilder.WritesBetween(before, now) is not null);
    }

    [Fact]
    public void Follow_IgnoresTheApplications_DuringAndAfterAnotherOutage()
    {
        var (inA, inB) = (Cart("a", begin: 2, until: 58), Cart("b", begin: 2, until: 58));
        var ended = Samples.Report() with { Applications = ApplicationFigures.Of([inA, inB], Began, Began.AddSeconds(60)) };
        var now = Began.AddSeconds(90);

        Assert.Null(ApplicationFigures.Follow(ended, [], now));
        Assert.Null(ApplicationFigures.Follow(ended, [inA, Cart("b", begin: 2, until: null)], now));
        Assert.Null(ApplicationFigures.Follow(ended, [inA, Cart("b", begin: 70, until: 80)], now));
        Assert.NotNull(ApplicationFigures.Follow(ended, [inA, Cart("b", begin: 2, until: 59)], now));
    }

    private static ApplicationStatus Cart(string site, int begin, int? until)
    {
        DateTimeOffset? endedAt = until is { } second ? Began.AddSeconds(second) : null;
        var outage = new SiteOutage(Began.AddSeconds(begin), TimeSpan.FromSeconds(5), default, default, endedAt);
        return new(site, "cart", "SE.Redis 2.9", 1, 5, null, new(outage, null, 3, TimeSpan.FromSeconds(5), true, 0));
    }
}
