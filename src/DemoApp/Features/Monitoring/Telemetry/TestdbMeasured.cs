using System.Diagnostics.Metrics;
using DemoApp.Platform.Telemetry;
using DemoApp.Redis;
using DemoApp.Redis.Probing;
using DemoApp.Redis.Routes;
using DemoApp.Redis.Tracing;
using static DemoApp.Platform.Telemetry.Observed;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>
/// testdb as the probers see it: by site, by service, by endpoint; the breaker, the route, and what it took to get an answer.
/// </summary>
internal sealed class TestdbMeasured(TestdbSites sites, TestdbMonitor monitor, EndpointProbes endpoints) : IMeasured
{
    private static readonly TestdbStatus[] Statuses = Enum.GetValues<TestdbStatus>();

    public void AddTo(Meter meter)
    {
        meter.Gauge("demoapp.testdb.up", null, "1 while testdb of the site answers, else 0.",
            () => monitor.Current.Select(seen => Of(seen.Status == TestdbStatus.Serving, Site(seen.Site))));
        meter.Gauge("demoapp.testdb.status", null, "1 for the last observed status of the service, 0 for the others.",
            () => Services().SelectMany(_ => Statuses, (seen, status) =>
                Of(seen.Status == status, Site(seen.Site), Label("service", seen.Service), Label("status", Word(status)))));
        meter.Gauge("demoapp.testdb.status_since.timestamp", "s", "Unix time at which the service got its current status.",
            () => Services().Select(seen => Of(Seconds(seen.Since), Site(seen.Site), Label("service", seen.Service))));
        meter.Gauge("demoapp.testdb.latency", "s", "Round-trip time of the last answered PING.", () => monitor.Current
            .Where(seen => seen.Latency is not null).Select(seen => Of(seen.Latency!.Value.TotalSeconds, Site(seen.Site))));
        meter.Gauge(
            "demoapp.testdb.endpoint.up", null,
            "1 while the endpoint of the service answers. Only endpoints that can be checked from here.",
            () => endpoints.Current.Where(seen => seen.Status != TestdbStatus.Unknown)
                .Select(seen => Of(seen.Status == TestdbStatus.Serving, Site(seen.Site), Label("endpoint", seen.Address))));
        meter.Gauge("demoapp.testdb.breaker_open", null, "1 while the circuit breaker of the route in use is open.",
            () => sites.All.Select(site => Of(site.IsBreakerOpen, Site(site.Config.Name))));
        meter.Gauge("demoapp.route", null, "1 for the route that the site's pages use, 0 for its other routes.",
            () => sites.All.SelectMany(site => site.Services, (site, route) =>
                Of(site.Route.Service == route, Site(site.Config.Name), Label("route", route))));
        meter.Counter(
            "demoapp.testdb.attempts", null, "Attempts to call testdb: first, retry (after an error), hedge (after a silence).",
            () => sites.All.SelectMany(_ => Enum.GetValues<AttemptKind>(), (site, kind) =>
                Of(site.Attempts[kind], Site(site.Config.Name), Label("kind", AttemptCounts.Label(kind)))));
    }

    /// <summary>The site's own, and the one its pages take.</summary>
    private IEnumerable<TestdbHealth> Services() => sites.All.SelectMany(
        site => new[] { TestdbRoute.Own, site.Route.Service }.Distinct(), (site, service) => monitor[site.Config.Name, service]);

    private static string Word(TestdbStatus status) => status.ToString().ToLowerInvariant();

    private static double Seconds(DateTimeOffset at) => at.ToUnixTimeMilliseconds() / 1000d;
}
