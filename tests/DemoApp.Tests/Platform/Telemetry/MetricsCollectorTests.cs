using System.Diagnostics.Metrics;
using DemoApp.Platform.Telemetry;
using DemoApp.Platform.Telemetry.Scraping;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Platform.Telemetry;

public sealed class MetricsCollectorTests : IDisposable
{
    private readonly ServiceProvider services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly MetricsCollector collector;
    private readonly Meter meter;

    public MetricsCollectorTests()
    {
        var factory = services.GetRequiredService<IMeterFactory>();
        (collector, meter) = (new(factory), factory.Create(DemoAppMeter.Name));
    }

    [Fact]
    public void Counter_AddedTo_IsTheSumByLabels()
    {
        var counter = meter.CreateCounter<long>("demoapp.requests", null, "Requests.");
        counter.Add(1, new KeyValuePair<string, object?>("site", "a"));
        counter.Add(2, new KeyValuePair<string, object?>("site", "a"));
        counter.Add(5, new KeyValuePair<string, object?>("site", "b"));

        Assert.Equal(
            """
            # HELP demoapp_requests_total Requests.
            # TYPE demoapp_requests_total counter
            demoapp_requests_total{site="a"} 3
            demoapp_requests_total{site="b"} 5

            """.ReplaceLineEndings("\n"), collector.Scrape());
    }

    [Fact]
    public void Histogram_TellsBucketsThatIncludeThoseBelow()
    {
        var histogram = meter.CreateHistogram(
            "demoapp.took", "s", "Time.", null, new InstrumentAdvice<double> { HistogramBucketBoundaries = [0.5, 1] });
        foreach (var seconds in new[] { 0.25, 0.5, 0.75, 4 })
        {
            histogram.Record(seconds);
        }

        Assert.Equal(
            """
            # HELP demoapp_took_seconds Time.
            # TYPE demoapp_took_seconds histogram
            demoapp_took_seconds_bucket{le="0.5"} 2
            demoapp_took_seconds_bucket{le="1"} 3
            demoapp_took_seconds_bucket{le="+Inf"} 4
            demoapp_took_seconds_sum 5.5
            demoapp_took_seconds_count 4

            """.ReplaceLineEndings("\n"), collector.Scrape());
    }

    [Fact]
    public void Gauge_OfWhatIsGone_IsGoneWithIt()
    {
        string[] endpoints = ["one", "two"];
        meter.Gauge("demoapp.up", null, "Up.", () => endpoints.Select(endpoint => Observed.Of(true, Observed.Label("endpoint", endpoint))));
        Assert.Contains("demoapp_up{endpoint=\"one\"} 1\n", collector.Scrape(), StringComparison.Ordinal);

        endpoints = ["two"];
        var text = collector.Scrape();

        Assert.DoesNotContain("one", text, StringComparison.Ordinal);
        Assert.Contains("demoapp_up{endpoint=\"two\"} 1\n", text, StringComparison.Ordinal);
    }

    [Fact]
    public void Label_WithQuotesBackslashesAndLines_StaysOneLabelOfOneLine()
    {
        meter.Gauge("demoapp.state", null, "State.", () => [Observed.Of(true, Observed.Label("state", "a\"} 9\n\\b"))]);

        Assert.EndsWith("\ndemoapp_state{state=\"a\\\"} 9\\n\\\\b\"} 1\n", collector.Scrape(), StringComparison.Ordinal);
    }

    [Fact]
    public void Instruments_OfAnotherHostInTheProcess_AreNotTold()
    {
        using var other = new ServiceCollection().AddMetrics().BuildServiceProvider();
        other.GetRequiredService<IMeterFactory>().Create(DemoAppMeter.Name).CreateCounter<long>("demoapp.theirs").Add(1);

        Assert.Empty(collector.Scrape());
    }

    public void Dispose()
    {
        collector.Dispose();
        services.Dispose();
    }
}
