using System.Net;
using DemoApp.Features.Shop;
using DemoApp.Kubernetes;
using DemoApp.Platform.Assets;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Targets;
using DemoApp.Redis;

namespace DemoApp.Features.Monitoring.Probes;

/// <summary>Waits until every shop is ready, because a room that follows the banner or /readyz would see a false outage.</summary>
internal static class ShopWarmUp
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(15), PollInterval = TimeSpan.FromMilliseconds(50);

    /// <summary>Behind a port-forward, a database that is down beside ready pods takes the whole timeout.</summary>
    public static Task RunAsync(WebApplication app) => app.Services.GetRequiredService<Readiness>().WarmUp = WarmUpAsync(app);

    private static async Task WarmUpAsync(WebApplication app)
    {
        var services = app.Services;
        var (time, clusters) = (services.GetRequiredService<TimeProvider>(), services.GetRequiredService<ClusterWatchers>());
        using var timeout = new CancellationTokenSource(Timeout, time);
        var warmUps = services.GetRequiredService<TestdbSites>().All.Select(async site =>
        {
            while (site.Health.Status == TestdbStatus.Unknown || (site.IsDown && MayBeStarting(site)))
            {
                await Task.Delay(PollInterval, time, timeout.Token);
            }
            // The first call compiles the client's code, which would count against the first requests' deadline.
            await services.GetRequiredService<ShopService>().VisitAsync(site, null, isCounted: false, timeout.Token);
            if (services.GetRequiredService<Target>().Kind == TargetKind.Lab)
            {
                // The lab's database has to compile its first write too. On a busy machine, that would look like an outage.
                await WarmUpWrites.SendAsync(site, timeout.Token);
            }
        });
        var assets = services.GetRequiredService<WebAssets>();
        var files = assets.WithImports("/js/shop/shop.js").Add("/css/shop.css").Select(file => assets.Prefix + file);
        await Task.WhenAll([.. warmUps, RequestAsync(app, HttpMethod.Get, files, timeout.Token)])
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!services.GetRequiredService<TestdbSites>().Home.IsDown)
        {
            // As the console's frame, it is not counted as an attendee.
            await RequestAsync(app, HttpMethod.Head, [$"/{ShopFrame.Query}"], timeout.Token)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        // The banner needs the cluster's state to say why its database is down. The first probes through a port-forward may also fail,
        // because it has to connect to the API server.
        bool MayBeStarting(TestdbSite site) => !site.Health.Talks && clusters.Find(site.Config.Name) switch
        {
            { Error: not null } or { HasKubernetes: false } or null => false,
            { IsListed: false } => true,
            var cluster => site.Config.Settings.UsesPortForward && !cluster.ReadyPods.IsEmpty && !cluster.IsDatabaseInRecovery,
        };
    }

    /// <summary>The first requests build the routes and compile the pipeline, which would cost the first phone a second.</summary>
    private static async Task RequestAsync(WebApplication app, HttpMethod method, IEnumerable<string> paths, CancellationToken ct)
    {
        if (app.Urls.FirstOrDefault(url => url.StartsWith("http:", StringComparison.Ordinal)) is not { } url)
        {
            return;
        }
        var address = new UriBuilder(url);
        address.Host = address.Host is "[::]" or "0.0.0.0" ? "127.0.0.1" : address.Host;
        using var http = new HttpClient(new SocketsHttpHandler { UseProxy = false, AutomaticDecompression = DecompressionMethods.GZip });
        foreach (var path in paths)
        {
            using var request = new HttpRequestMessage(method, new Uri(address.Uri, path));
            using var response = await http.SendAsync(request, ct);
        }
    }
}
