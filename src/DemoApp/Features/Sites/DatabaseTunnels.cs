using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Tunnels;
using DemoApp.Platform;
using DemoApp.Platform.Background;
using DemoApp.Redis;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Sites;

/// <summary>
/// Runs a tunnel for each site with <c>PortForward</c>, and keeps it pointed at the ready pods of the database's Service.
/// </summary>
internal sealed class DatabaseTunnels : LoopService
{
    private readonly Dictionary<string, ServiceTunnel> tunnels = [];
    private readonly ClusterWatchers clusters;

    /// <summary>The host creates all services before it starts one, so no probe and no change comes before the tunnels.</summary>
    public DatabaseTunnels(
        ClusterApis apis, ClusterWatchers clusters, TestdbOptions options, RunningClock clock, TimeProvider time,
        ILogger<DatabaseTunnels> logger)
        : base(time, logger)
    {
        this.clusters = clusters;
        foreach (var site in options.Sites.Where(site => site.Settings.UsesPortForward))
        {
            var tunnel = tunnels[site.Name] = new((pod, ct) => PortForward.OpenAsync(apis[site.Name].Calls, pod, ct), clock, logger);
            site.Access.Redirect(tunnel.Endpoint, $"{site.Name}/{site.Settings.ServiceOrDefault}");
            site.Access.SharedPing = SharedPing.Create(site.Access, options, clock);
            site.GetTunnelError = () => clusters.Find(site.Name)?.Error ?? tunnel.Error;
            site.GetPodRefusal = () => tunnel.Refusal;
            site.GetTunnelDelay = () => tunnel.Delay;
        }
        clusters.Changed += OnChanged;
    }

    public IReadOnlyDictionary<string, string> SocketPaths => tunnels.ToDictionary(pair => pair.Key, pair => $"{pair.Value.Endpoint}");

    public override void Dispose()
    {
        base.Dispose();
        clusters.Changed -= OnChanged;
        foreach (var tunnel in tunnels.Values)
        {
            tunnel.Dispose();
        }
    }

    protected override Task RunAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(tunnels.Select(tunnel => RunLoopAsync(tunnel.Key, tunnel.Value.RunAsync, stoppingToken)));

    private void OnChanged(ClusterSnapshot cluster)
    {
        if (cluster.IsListed || cluster.Error is not null || !cluster.ReadyPods.IsEmpty)
        {
            tunnels.GetValueOrDefault(cluster.Name)?.SetPods(cluster.ReadyPods, cluster.TerminatingPods);
        }
    }
}
