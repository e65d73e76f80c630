using DemoApp.Features.Shop;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Composition;

/// <summary>Waits until every shop is ready, because a room that follows the banner at once would otherwise see a false outage.</summary>
internal static class ShopWarmUp
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15), PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Never throws. Behind a port-forward, a database that is down beside ready pods takes the whole timeout.</summary>
    public static async Task RunAsync(IServiceProvider services)
    {
        var (time, clusters) = (services.GetRequiredService<TimeProvider>(), services.GetRequiredService<ClusterWatchers>());
        using var timeout = new CancellationTokenSource(Timeout, time);
        var warmUps = services.GetRequiredService<TestdbSites>().All.Select(async site =>
        {
            while (site.Health.Status == TestdbStatus.Unknown || IsOpeningTunnel(site))
            {
                await Task.Delay(PollInterval, time, timeout.Token);
            }
            // The first call compiles the client's code, which would count against the first requests' deadline.
            await services.GetRequiredService<ShopStore>().VisitAsync(site, null, isCounted: false, timeout.Token);
        });
        await Task.WhenAll(warmUps).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        // The first probes through a port-forward may fail, because it has to find a pod and connect to the API server.
        bool IsOpeningTunnel(TestdbSite site) => site is { Config.Settings.UsesPortForward: true, IsDown: true, Health.Talks: false }
            && clusters.Find(site.Config.Name) is { Error: null } and ({ IsListed: false } or { ReadyPods.IsEmpty: false });
    }
}
