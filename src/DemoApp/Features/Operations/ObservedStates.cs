using System.Threading.Channels;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Operations;

/// <summary>The observed world, now and with every change, in the order the watches saw it.</summary>
internal sealed class ObservedStates(
    ClusterWatchers clusters, TestdbMonitor testdb, TestdbSites sites, ReplicationWatch replication, OperationOptions options)
{
    public ObservedState Current => new(
        clusters.Current, testdb.Current, [.. sites.All.Select(
            site => new SiteRoute(site.Config.Name, site.Route.Service, site.Services, site.Health.Status == TestdbStatus.Serving))])
    {
        CanRemoveNodes = options.RemoveNodes,
        Unsent = [.. replication.Current.Where(sight => sight.HasUnsent).Select(sight => sight.Site)],
    };

    /// <summary>Ends once every cluster and every database was looked at: before, a request would be judged by what nobody saw.</summary>
    public Task Looked { get; } = Task.WhenAll(clusters.Looked, testdb.Looked);

    /// <summary>Every world from now on. None is left out, so a state that lasts a moment is seen too.</summary>
    public Subscription Follow() => new(this);

    internal sealed class Subscription : IDisposable
    {
        private readonly Channel<ObservedState> seen = Channel.CreateUnbounded<ObservedState>(new() { SingleReader = true });
        private readonly ObservedStates worlds;

        public Subscription(ObservedStates worlds)
        {
            this.worlds = worlds;
            worlds.Changed(OnCluster, OnTestdb, follow: true);
            seen.Writer.TryWrite(worlds.Current);
        }

        public ChannelReader<ObservedState> Seen => seen.Reader;

        public void Dispose() => worlds.Changed(OnCluster, OnTestdb, follow: false);

        private void OnCluster(ClusterSnapshot cluster) => OnTestdb();

        private void OnTestdb() => seen.Writer.TryWrite(worlds.Current);
    }

    private void Changed(Action<ClusterSnapshot> onCluster, Action onTestdb, bool follow)
    {
        if (follow)
        {
            clusters.Changed += onCluster;
            testdb.Changed += onTestdb;
        }
        else
        {
            clusters.Changed -= onCluster;
            testdb.Changed -= onTestdb;
        }
    }
}
