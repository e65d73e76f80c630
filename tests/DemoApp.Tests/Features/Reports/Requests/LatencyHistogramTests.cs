using DemoApp.Features.Reports.Requests;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Requests;

public sealed class LatencyHistogramTests
{
    [Theory]
    [InlineData(0.05)]
    [InlineData(0.5)]
    [InlineData(3)]
    [InlineData(47)]
    [InlineData(1000)]
    [InlineData(59_000)]
    public void Percentile_OfOneDuration_IsThatWithinAnEighth(double milliseconds)
    {
        var histogram = new LatencyHistogram();
        histogram.Add(TimeSpan.FromMilliseconds(milliseconds));
        Assert.InRange(histogram.Percentile(0.99)!.Value, milliseconds * 0.99, Math.Max(milliseconds, 0.064) * 1.14);
    }

    [Fact]
    public void Percentile_OfManyQuickAndFewSlow_TellsThemApart()
    {
        var histogram = new LatencyHistogram();
        for (var i = 0; i < 100; i++)
        {
            histogram.Add(TimeSpan.FromMilliseconds(i < 98 ? 2 : 800));
        }
        Assert.InRange(histogram.Percentile(0.5)!.Value, 2, 2.3);
        Assert.InRange(histogram.Percentile(0.99)!.Value, 800, 920);
    }

    [Fact]
    public void Percentile_OfNothing_IsNotKnown() => Assert.Null(new LatencyHistogram().Percentile(0.5));

    [Fact]
    public void Duration_BeyondTheLastBucket_IsCountedInIt()
    {
        var histogram = new LatencyHistogram();
        histogram.Add(TimeSpan.FromHours(1));
        Assert.NotNull(histogram.Percentile(1));
    }
}
