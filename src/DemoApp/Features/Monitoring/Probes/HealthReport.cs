using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Platform;
using DemoApp.Redis;

namespace DemoApp.Features.Monitoring.Probes;

/// <summary>What was last seen of everything the program depends on. Asking asks nobody, so it answers as quickly in an outage.</summary>
internal sealed class HealthReport(
    ClusterWatchers clusters, TestdbSites sites, TestdbMonitor monitor, OperationLog operations, TimeProvider time)
{
    /// <param name="hideCause">Omits why a database fails, and the number of running operations, which would reveal who caused that.</param>
    public HealthDocument Read(bool hideCause)
    {
        var watched = clusters.Current.Where(cluster => cluster.HasKubernetes).ToList();
        var checks = new Dictionary<string, IReadOnlyList<HealthCheck>>
        {
            ["kubernetes:connected"] = [.. watched.Select(Api)],
            ["kubernetes:watches"] = [.. watched.Select(Watches)],
            ["rec:state"] = [.. watched.Select(Rec)],
            ["testdb:status"] = [.. sites.All.SelectMany(Services).Select(seen => Testdb(seen, hideCause))],
            ["operations:running"] = [Operations(hideCause)],
        };
        var failing = checks.SelectMany(each => each.Value).Where(check => check.Status != HealthDocument.Pass)
            .Select(check => check.ComponentId).Distinct().ToArray();
        return new(
            failing.Length == 0 ? HealthDocument.Pass : HealthDocument.Warn, VersionInfo.Own.Version, "demoapp",
            "The program is serving. What it monitors:", failing.Length == 0 ? null : $"unhealthy: {string.Join(", ", failing)}", checks);
    }

    private IEnumerable<TestdbHealth> Services(TestdbSite site) =>
        new[] { TestdbRoute.Own, site.Route.Service }.Distinct().Select(service => monitor[site.Config.Name, service]);

    private static HealthCheck Api(ClusterSnapshot cluster) => new(
        cluster.Name, "component", cluster.Connected ? HealthDocument.Pass : HealthDocument.Fail,
        cluster.Connected ? "connected" : "not connected", cluster.ObservedAt, cluster.Error);

    private static HealthCheck Watches(ClusterSnapshot cluster)
    {
        if (cluster.IsCurrent)
        {
            return new(cluster.Name, "component", HealthDocument.Pass, "current", cluster.ObservedAt, null);
        }

        var cause = cluster.Connected ? StaleResource.Describe(cluster.Stale) : cluster.Error;
        return new(cluster.Name, "component", HealthDocument.Warn, "stale", cluster.ObservedAt, cause);
    }

    private static HealthCheck Rec(ClusterSnapshot cluster)
    {
        var (state, isUp) = (cluster.Rec?.State, cluster.Rec?.IsUp == true);
        return new(
            cluster.Name, "component", isUp ? HealthDocument.Pass : HealthDocument.Warn, state ?? "unknown",
            cluster.ObservedAt,
            isUp ? null : cluster.Rec is null ? "no rec found yet" : "it is not running");
    }

    private static HealthCheck Testdb(TestdbHealth seen, bool hideCause) => new(
        $"{seen.Site}/{seen.Service}", "datastore", seen.Status switch
        {
            TestdbStatus.Serving => HealthDocument.Pass,
            TestdbStatus.Unknown => HealthDocument.Warn,
            _ => HealthDocument.Fail,
        },
        seen.Status.ToString(), seen.ObservedAt, hideCause ? HiddenStory.HideDetail(seen.Detail) : seen.Detail);

    private HealthCheck Operations(bool hideCause)
    {
        int? running = hideCause ? null : operations.Current.Count(view => view.IsRunning);
        return new(
            "operations", "system", operations.Stop is null ? HealthDocument.Pass : HealthDocument.Warn, running, time.GetUtcNow(),
            operations.Stop is { } stop ? $"emergency stop by {stop.By}" : null) { ObservedUnit = "operations" };
    }
}
