using System.Collections.Immutable;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using DemoApp.Platform;
using DemoApp.Platform.Background;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Sites;

/// <summary>
/// Carries what each cluster says of its database to the site of the same name: the route its ConfigMap names, and the addresses behind its
/// services to those who look at them. Clusters and Testdb do not know each other.
/// </summary>
/// <param name="lab">Null on real clusters.</param>
internal sealed partial class ClusterFollower(
    ClusterWatchers clusters, TestdbSites sites, EndpointProbes probes, TestdbOptions options, HiddenStory hidden,
    IHostApplicationLifetime lifetime, TimeProvider time, ILogger<ClusterFollower> logger, LabStatus? lab = null) : IHostedService
{
    /// <summary>The lab cannot start while its disk is full, and requests must not wait for ever.</summary>
    private static readonly TimeSpan LabTimeout = TimeSpan.FromSeconds(60);

    private readonly TaskCompletionSource routesRead = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Phase phase = Phase.AwaitingLab;

    private enum Phase
    {
        /// <summary>The sites get their addresses, and hold their requests back for a route.</summary>
        AwaitingLab,

        FollowingRoutes,
    }

    public Task StartAsync(CancellationToken cancellationToken)
    {
        foreach (var site in sites.All)
        {
            site.Startup.ExpectRoute();
        }
        clusters.Changed += Carry;
        CarryAll();
        _ = new ErrorBoundary(logger).RunAsync("the first routes", FollowRoutesAsync, lifetime.ApplicationStopping);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken)
    {
        clusters.Changed -= Carry;
        return Task.CompletedTask;
    }

    /// <summary>
    /// The lab's API servers and its federated service start after the shop, which takes long on a busy machine. If the sites' timeouts
    /// ran meanwhile, a shop that was failed over would return to its broken database.
    /// </summary>
    private async Task FollowRoutesAsync()
    {
        if (lab is not null)
        {
            using var timeout = new LinkedTimeout(LabTimeout, time, lifetime.ApplicationStopping);
            await Task.WhenAll(lab.Ready, routesRead.Task).WaitAsync(timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        BeginFollowingRoutes();
    }

    private void BeginFollowingRoutes()
    {
        phase = Phase.FollowingRoutes;
        foreach (var site in sites.All)
        {
            site.Startup.StartRouteTimeout();
        }
        CarryAll();
    }

    private void CarryAll()
    {
        foreach (var cluster in clusters.Current)
        {
            Carry(cluster);
        }
    }

    private void Carry(ClusterSnapshot cluster)
    {
        var site = sites.Find(cluster.Name)!;
        CarryEndpoints(cluster, site);
        DeriveFederatedAddresses(options.Sites, clusters.Current);
        if (phase == Phase.FollowingRoutes && !AwaitsFederatedAddress(cluster, site))
        {
            CarryRoute(cluster, site);
        }
        if (clusters.Current.All(known => known.Route is not null))
        {
            routesRead.TrySetResult();
        }
        site.ProbeNow();
    }

    private void CarryEndpoints(ClusterSnapshot cluster, TestdbSite site)
    {
        // Whoever needs a port-forward cannot reach the pods' addresses.
        // Those of the lab exist in no network, and whoever writes its Endpoints could otherwise make DemoApp connect anywhere.
        if (lab is null && !site.Config.Settings.UsesPortForward)
        {
            var federated = cluster.Federated?.Select(endpoint => endpoint.Address) ?? [];
            probes.Follow(cluster.Name, [.. cluster.Endpoints.Concat(federated).Distinct()]);
        }

        // A missing endpoint can be the cause that a drill asks for.
        site.Describer.CountEndpoints = route => hidden.IsOn ? null : cluster.CountEndpoints(route);
    }

    private static bool AwaitsFederatedAddress(ClusterSnapshot cluster, TestdbSite site) =>
        site.Config.CanDeriveFederated && cluster is { Route: TestdbRoute.Federated, Federations: null, IsListed: false };

    /// <summary>The product depends on all clusters, so a change in one may change the address in another.</summary>
    internal static void DeriveFederatedAddresses(IEnumerable<SiteConfig> sites, ImmutableArray<ClusterSnapshot> clusters)
    {
        foreach (var site in sites.Where(site => site.CanDeriveFederated))
        {
            var product = FederationProviders.Of(clusters)?.Product;
            var cluster = clusters.First(cluster => cluster.Name == site.Name);
            if (cluster.Federations is not null && FederatedAddress.Find(cluster, product) is { } address)
            {
                site.SetFederatedAddress(address.Host, address.Port);
            }
        }
    }

    private void CarryRoute(ClusterSnapshot cluster, TestdbSite site)
    {
        if (cluster.Route is null && (cluster.Error is not null || cluster.Stale.Any(stale => stale.Resource == "configmaps")))
        {
            // The route cannot be read, so requests must not wait for it.
            site.DesiredRoute.TrySet(options.FallbackRoute);
        }
        var before = site.DesiredRoute.Refused;
        if (cluster.Route is { } service && !site.DesiredRoute.TrySet(service) && before != service)
        {
            Log.Refused(logger, cluster.Name, service, site.Route.Service);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(
            Level = LogLevel.Warning,
            Message = "Route of {Site}: the ConfigMap demoapp-route names '{Service}', which has no address here; still using {Current}")]
        public static partial void Refused(ILogger logger, string site, string service, string current);
    }
}
