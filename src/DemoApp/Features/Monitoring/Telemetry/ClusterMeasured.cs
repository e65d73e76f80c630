using System.Diagnostics.Metrics;
using DemoApp.Kubernetes;
using DemoApp.Platform.Telemetry;
using static DemoApp.Platform.Telemetry.Observed;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>What was last observed of each cluster, and how old that is.</summary>
internal sealed class ClusterMeasured(ClusterWatchers clusters, TimeProvider time) : IMeasured
{
    /// <summary>The state is the cluster's own word: it must not blow a label up.</summary>
    private const int LongestState = 64;

    public void AddTo(Meter meter)
    {
        meter.Gauge("demoapp.kubernetes.connected", null, "1 while the API server of the cluster answers, else 0.",
            () => clusters.Current.Where(seen => seen.HasKubernetes).Select(seen => Of(seen.Connected, Cluster(seen.Name))));
        meter.Gauge("demoapp.kubernetes.observation_age", "s", "Age of the last observation of the cluster.", () => clusters.Current
            .Where(seen => seen.ObservedAt is not null)
            .Select(seen => Of(Math.Max(0, (time.GetUtcNow() - seen.ObservedAt!.Value).TotalSeconds), Cluster(seen.Name))));
        meter.Gauge("demoapp.rec.state", null, "1 for the current state of the Redis Enterprise cluster, from its status.",
            () => clusters.Current.Where(seen => seen.Rec?.State is not null)
                .Select(seen => Of(true, Cluster(seen.Name), Label("state", Short(seen.Rec!.State!)))));
        meter.Gauge("demoapp.rec.running", null, "1 while the Redis Enterprise cluster is Running, else 0.",
            () => clusters.Current.Select(seen => Of(seen.Rec?.IsUp == true, Cluster(seen.Name))));
        meter.Gauge("demoapp.pods", null, "Database nodes of the cluster.",
            () => clusters.Current.Select(seen => Of(seen.Pods.Count(pod => pod.IsNode), Cluster(seen.Name))));
        meter.Gauge("demoapp.pods.ready", null, "Database nodes of the cluster that are ready.",
            () => clusters.Current.Select(seen => Of(seen.Pods.Count(pod => pod is { IsNode: true, IsReady: true }), Cluster(seen.Name))));
    }

    private static string Short(string state) => state.Length <= LongestState ? state : state[..LongestState];
}
