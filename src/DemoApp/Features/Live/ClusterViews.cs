using System.Collections.Immutable;
using System.Globalization;
using System.Security.Claims;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Api;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Guidance;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Live;

/// <summary>Joins what Kubernetes and Redis say about each cluster.</summary>
internal sealed class ClusterViews(
    ClusterWatchers clusters, TestdbMonitor testdb, TestdbSites sites, EndpointProbes probes, ObservedStates states,
    DiagnosisService diagnoses, OperationLog operations, HiddenStory story, TimeProvider time)
{
    public ImmutableArray<ClusterView> Current => Read().Clusters;

    public ImmutableArray<ClusterPulse> Pulses =>
    [
        .. clusters.Current.Select(cluster =>
            new ClusterPulse(cluster.Name, cluster.Connected, cluster.ObservedAt, testdb[cluster.Name].Latency?.TotalMilliseconds)),
    ];

    /// <summary>Builds all views from one snapshot.</summary>
    public (ImmutableArray<ClusterView> Clusters, OutageStatus Outage) Read()
    {
        diagnoses.Update();
        var world = states.Current;
        var outage = LessonMenu.AddTo(OutageStatus.Find(world), world, operations.Stop);
        outage = outage with { Guide = GuideView.Create(outage, world, operations.Stop) };
        return ([.. world.Clusters.Select(cluster => Create(cluster, world, outage))], outage);
    }

    /// <summary>Returns whether a probe, a route or a stored report has changed what the view says.</summary>
    public bool IsOutdated(ClusterView view)
    {
        var (health, diagnosis) = (testdb[view.Name], diagnoses.Diagnoses[view.Name]);
        return (health.Status, health.Since, RouteOf(view.Name)) != (view.Database.Status, view.Database.Since, view.Route)
            || (diagnosis.Phase, diagnosis.Incident?.BeganAt) != (view.Diagnosis.Phase, view.Diagnosis.Incident?.BeganAt);
    }

    /// <summary>Returns the clusters as this caller may see them.</summary>
    public ImmutableArray<ClusterView> For(ClaimsPrincipal? caller) =>
        story.IsHiddenFrom(caller) ? [.. Current.Select(cluster => cluster.WithoutCause())] : Current;

    private static ClusterState StateOf(ClusterDiagnosis cluster) => cluster.Facts.Database switch
    {
        _ when cluster is { Phase: ClusterPhase.Recovering, Facts.IsCurrent: true } => ClusterState.Recovering,
        TestdbStatus.Serving => ClusterState.Serving,
        TestdbStatus.Refused => ClusterState.Down,
        TestdbStatus.Silent => ClusterState.Silent,
        _ => ClusterState.Unknown,
    };

    private RouteView RouteOf(string cluster)
    {
        var site = sites.Find(cluster)!;
        var health = site.Health;
        return new(health.Service, health.Status, health.Since, health.Detail, site.RefusedRoute)
        {
            ServedBy = health.Status == TestdbStatus.Serving && health.Service != TestdbRoute.Federated ? site.ActiveCluster : null,
        };
    }

    private ClusterView Create(ClusterSnapshot cluster, ObservedState world, OutageStatus outage)
    {
        var (health, diagnosis, all) = (world.Health(cluster.Name)!, world.Diagnose(cluster.Name), world.Clusters);
        var home = cluster.Name == all[0].Name;
        return new(
            cluster.Name, cluster.Kubectl, home, StateOf(diagnosis), cluster.Connected, cluster.ObservedAt, cluster.Error,
            cluster.Rec, cluster.RecTable, [.. cluster.Pods.Select(Pod)],
            new(cluster.Database, health.Status, health.Since, health.Latency?.TotalMilliseconds, health.Detail, cluster.Endpoints,
                health.ObservedAt)
            {
                Rejects = health is { Status: TestdbStatus.Refused, Talks: true },
                TunnelBroken = health.TunnelError is not null,
                NeverAnswered = health.NeverAnswered,
            },
            RouteOf(cluster.Name), FederatedOf(cluster, world), diagnosis)
        {
            Stale = cluster.Stale,
            FederatedBy = cluster.FederatedBy,
            Kubernetes = cluster.HasKubernetes,
            Next = new Guide(cluster, world, operations.Stop).Next(outage),
            FailPage = FailPages.Describe(diagnosis, operations.Current, story.IsOn),
            NotAllowed = [.. cluster.NotAllowed.Select(answer => answer.Sentence)],
            MissingRights = [.. cluster.NotAllowed.Select(MissingRight.From)],
            Faults = FaultView.List(cluster, all, health.Status == TestdbStatus.Serving),
            FaultKinds =
            [
                .. FaultTypes.Offered(cluster, all, states.IsLab).Select(one => new FaultKindView(one.Kind, one.Title, one.Description)),
            ],
        };
    }

    private ImmutableArray<EndpointView>? FederatedOf(ClusterSnapshot cluster, ObservedState world) =>
        cluster.Federated?.Select(endpoint => EndpointView.Of(endpoint, probes.Current, world.Clusters, site => world.Health(site)!) with
        {
            IsLocal = EndpointView.IsIn(cluster, endpoint, world.Clusters),
        }).ToImmutableArray();

    /// <summary>
    /// kubectl prints restarts as <c>2 (5m ago)</c>: the number is the first word. The age in the table is that of the pod's last change.
    /// </summary>
    private PodView Pod(PodSnapshot pod) => new(
        pod.Name, pod.Ready, pod.Status,
        int.TryParse(pod.Restarts.Split(' ')[0], NumberStyles.None, CultureInfo.InvariantCulture, out var restarts) ? restarts : 0,
        pod.CreatedAt is { } created ? PodAge.Of(time.GetUtcNow() - created) : pod.Age, pod.CreatedAt);
}
