using System.Diagnostics.Metrics;
using DemoApp.Platform.Telemetry;
using DemoApp.Redis;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>Requests of the shops' pages: how many got what, and how long it took.</summary>
internal sealed class RequestInstruments(TestdbSites sites) : IMeasured
{
    /// <summary>From a page that is quick to one that has waited for its deadline.</summary>
    private static readonly double[] Bounds = [0.001, 0.0025, 0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1, 2.5];
    private static readonly string[] Outcomes = ["ok", "not_reachable", "no_answer", "busy", "rejected", "failed", "left"];
    private Counter<long>? requests;
    private Histogram<double>? durations;

    public void AddTo(Meter meter)
    {
        requests = meter.CreateCounter<long>(
            "demoapp.requests", null, "Requests for a site's page, its JSON and its cart, by outcome.");
        durations = meter.CreateHistogram(
            "demoapp.request.duration", "s", "Duration of the requests for a site's page, its JSON and its cart.", null,
                new InstrumentAdvice<double> { HistogramBucketBoundaries = Bounds });
        // A counter that is born at 1 hides its first event from increase() and rate(), and so from the alerts.
        foreach (var (site, route, outcome) in
            from site in sites.All from route in site.Services from outcome in Outcomes select (site.Config.Name, route, outcome))
        {
            requests.Add(0, new("site", site), new("route", route), new("outcome", outcome));
        }
    }

    public void Answered(string site, string route, string outcome, TimeSpan elapsed)
    {
        requests?.Add(1, new("site", site), new("route", route), new("outcome", outcome));
        durations?.Record(elapsed.TotalSeconds, new KeyValuePair<string, object?>("site", site), new("outcome", outcome));
    }
}
