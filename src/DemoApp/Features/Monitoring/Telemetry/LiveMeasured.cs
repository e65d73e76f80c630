using System.Diagnostics.Metrics;
using DemoApp.Features.Live;
using DemoApp.Platform.Telemetry;
using static DemoApp.Platform.Telemetry.Observed;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>Who follows the feed, and how far it is.</summary>
internal sealed class LiveMeasured(LiveFeeds feeds, LiveClients clients) : IMeasured
{
    public void AddTo(Meter meter)
    {
        meter.Gauge("demoapp.live.clients", null, "Clients of the live feed, by transport.",
            () => [Of(clients.Hub.Count, Label("transport", "hub")), Of(clients.ServerSentEvents.Count, Label("transport", "sse"))]);
        meter.Gauge("demoapp.live.sequence", null, "Sequence number of the last change in the live feed.", () => [Of(feeds.Full.Sequence)]);
    }
}
