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
