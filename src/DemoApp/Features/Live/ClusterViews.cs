using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Live;

/// <summary>Joins what Kubernetes and Redis say about each cluster.</summary>
internal sealed class ClusterViews(
    ClusterWatchers clusters, TestdbMonitor testdb, TestdbSites sites, EndpointProbes probes, ObservedStates states, TimeProvider time)
{
    public ImmutableArray<ClusterView> Current => [.. clusters.Current.Select((c, n) => Of(c, n == 0))];

    public ImmutableArray<ClusterPulse> Pulses =>
    [
        .. clusters.Current.Select(cluster =>
            new ClusterPulse(cluster.Name, cluster.Connected, cluster.ObservedAt, testdb[cluster.Name].Latency?.TotalMilliseconds)),
    ];

    public ClusterView? Find(string name) => Current.FirstOrDefault(c => c.Name == name);

    public RouteView RouteOf(string cluster)
    {
        var site = sites.Find(cluster)!;
        var health = site.Health;
        return new(health.Service, health.Status, health.Since, health.Detail, site.RefusedRoute)
        {
            ServedBy = health.Status == TestdbStatus.Serving && health.Service != TestdbRoute.Federated ? site.ActiveCluster : null,
        };
    }

    private ClusterView Of(ClusterSnapshot cluster, bool home)
    {
        var (health, all) = (testdb[cluster.Name], clusters.Current);
        return new(
            cluster.Name, cluster.Kubectl, home, ClusterStates.Of(cluster, health.Status), cluster.Connected, cluster.ObservedAt,
            cluster.Error,
            cluster.Rec, cluster.RecTable, [.. cluster.Pods.Select(Pod)],
            new(cluster.Database, health.Status, health.Since, health.Latency?.TotalMilliseconds, health.Detail, cluster.Endpoints,
                health.ObservedAt)
            {
                Rejects = health is { Status: TestdbStatus.Refused, Talks: true },
                TunnelBroken = health.TunnelError is not null,
                NeverAnswered = health.NeverAnswered,
            },
            RouteOf(cluster.Name), FederatedOf(cluster), ClusterHealth.From(cluster, health.Status))
        {
            Stale = cluster.Stale,
            Kubernetes = cluster.HasKubernetes,
            NeedsRepair = cluster.Rec is { IsUp: true, ClusterRecovery: false } && health.Status == TestdbStatus.Silent
                && FaultAdvice.Blocking(cluster) is null,
            NotAllowed = [.. cluster.NotAllowed.Select(answer => answer.Sentence)],
            MissingRights = [.. cluster.NotAllowed.Select(MissingRight.From)],
            Faults = FaultView.List(cluster, all, health.Status == TestdbStatus.Serving),
            FaultKinds =
            [
                .. FaultTypes.Offered(cluster, all, states.IsLab).Select(one => new FaultKindView(one.Kind, one.Title, one.Description)),
            ],
        };
    }

    private ImmutableArray<EndpointView>? FederatedOf(ClusterSnapshot cluster) => cluster.Federated is { } endpoints
        ? [.. endpoints.Select(endpoint => EndpointView.Of(endpoint, probes.Current, clusters.Current, site => testdb[site]))]
        : null;

    /// <summary>
    /// kubectl prints restarts as <c>2 (5m ago)</c>: the number is the first word. The age in the table is that of the pod's last change.
    /// </summary>
    private PodView Pod(PodSnapshot pod) => new(
        pod.Name, pod.Ready, pod.Status,
        int.TryParse(pod.Restarts.Split(' ')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var restarts) ? restarts : 0,
        pod.CreatedAt is { } created ? PodAge.Of(time.GetUtcNow() - created) : pod.Age, pod.CreatedAt);
}
