using System.Diagnostics.Metrics;
using DemoApp.Platform.Telemetry;
using DemoApp.Redis.Probing;
using static DemoApp.Platform.Telemetry.Observed;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>How far the others are behind each site's database. A database that does not tell has no value.</summary>
internal sealed class ReplicationMeasured(ReplicationWatch watch) : IMeasured
{
    public void AddTo(Meter meter)
    {
        meter.Gauge("demoapp.replication.lag", "s", "How far the slowest peer is behind the site's database.",
            () => watch.Current.Where(seen => seen.Lag is not null).Select(seen => Of(seen.Lag!.Value.TotalSeconds, Site(seen.Site))));
        meter.Gauge("demoapp.replication.backlog", null, "Changes of the site's database that no peer has acknowledged yet.",
            () => watch.Current.Where(seen => seen.Backlog is not null).Select(seen => Of(seen.Backlog!.Value, Site(seen.Site))));
    }
}
