using System.Diagnostics.Metrics;
using DemoApp.Platform.Telemetry;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Platform.Telemetry;

public sealed class PrometheusScraperTests : IDisposable
{
    private readonly ServiceProvider services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly PrometheusScraper scraper;
    private readonly Meter meter;

    public PrometheusScraperTests()
    {
        var factory = services.GetRequiredService<IMeterFactory>();
        (scraper, meter) = (new(services), factory.Create(DemoAppMeter.Name));
    }

    [Fact]
    public async Task Histogram_WithoutLabels_HasCumulativeBucketsAndNoEmptyBraces()
    {
        var histogram = meter.CreateHistogram(
            "demoapp.took", "s", "Time.", null, new InstrumentAdvice<double> { HistogramBucketBoundaries = [0.5, 1] });
        histogram.Record(0.25);
        histogram.Record(0.75);

        var lines = (await ScrapeAsync()).Split('\n');

        Assert.Contains("demoapp_took_seconds_bucket{le=\"1\"} 2", lines);
        Assert.Contains("demoapp_took_seconds_count 2", lines);
    }

    [Fact]
    public async Task Gauge_OfWhatIsGone_IsGoneWithIt()
    {
        string[] endpoints = ["one", "two"];
        meter.Gauge("demoapp.up", null, "Up.", () => endpoints.Select(endpoint => Observed.Of(true, Observed.Label("endpoint", endpoint))));
        Assert.Contains("demoapp_up{endpoint=\"one\"} 1\n", await ScrapeAsync(), StringComparison.Ordinal);

        endpoints = ["two"];
        var text = await ScrapeAsync();

        Assert.DoesNotContain("one", text, StringComparison.Ordinal);
        Assert.Contains("demoapp_up{endpoint=\"two\"} 1\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Label_WithQuotesBackslashesAndLines_StaysOneLabelOfOneLine()
    {
        meter.Gauge("demoapp.state", null, "State.", () => [Observed.Of(true, Observed.Label("state", "a\"} 9\n\\b"))]);

        Assert.Contains("\ndemoapp_state{state=\"a\\\"} 9\\n\\\\b\"} 1\n", await ScrapeAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Series_BeyondTwoThousand_AreMergedIntoOne()
    {
        var counter = meter.CreateCounter<long>("demoapp.seen");
        for (var n = 0; n < 2005; n++)
        {
            counter.Add(1, Observed.Label("number", $"{n}"));
        }

        var series = (await ScrapeAsync()).Split('\n').Where(line => line.StartsWith("demoapp_seen", StringComparison.Ordinal)).ToList();

        Assert.Equal(2001, series.Count);
        Assert.Contains("demoapp_seen_total{otel_metric_overflow=\"true\"} 5", series);
    }

    [Fact]
    public async Task Instruments_OfAnotherHostInTheProcess_AreNotTold()
    {
        using var other = new ServiceCollection().AddMetrics().BuildServiceProvider();
        other.GetRequiredService<IMeterFactory>().Create(DemoAppMeter.Name).CreateCounter<long>("demoapp.theirs").Add(1);

        Assert.DoesNotContain("theirs", await ScrapeAsync(), StringComparison.Ordinal);
    }

    public void Dispose()
    {
        scraper.Dispose();
        services.Dispose();
    }

    private Task<string> ScrapeAsync() => scraper.ScrapeAsync(TestContext.Current.CancellationToken);
}
