using System.Collections.Immutable;
using DemoApp.Kubernetes.Federation;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DemoApp.Kubernetes;

/// <summary>Every configured cluster, the home cluster first.</summary>
internal sealed class ClusterWatchers : BackgroundService
{
    private readonly ImmutableArray<ClusterWatcher> watchers;
    private readonly TaskCompletionSource looked = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TimeProvider time;

    public ClusterWatchers(ImmutableArray<ClusterConfig> clusters, TimeProvider time, ILogger<ClusterWatcher> logger)
    {
        this.time = time;
        watchers = [.. clusters.Select((cluster, n) => new ClusterWatcher(cluster, time, logger, keeps: n == 0))];
        foreach (var watcher in watchers)
        {
            watcher.Changed += snapshot => Changed?.Invoke(snapshot);
        }
    }

    /// <summary>Raised with the new snapshot of one cluster.</summary>
    public event Action<ClusterSnapshot>? Changed;

    /// <summary>
    /// Ends once every cluster was seen for the first time, or is known to be away. Who would do something while the program only starts
    /// waits for it, as kubectl waits for an API server.
    /// </summary>
    public Task Looked => looked.Task;

    public ImmutableArray<ClusterSnapshot> Current => FederatedStatus.Join([.. watchers.Select(w => w.Current)]);

    public ClusterSnapshot? Find(string cluster) => watchers.FirstOrDefault(w => w.Name == cluster)?.Current;

    /// <summary>What may be done to a cluster that is known.</summary>
    public ClusterCommands Commands(string cluster) => watchers.First(w => w.Name == cluster).Commands;

    /// <summary>What the application keeps in a cluster that is known.</summary>
    public ClusterMaps Maps(string cluster) => watchers.First(w => w.Name == cluster).Maps;

    /// <summary>How to connect to the databases of a cluster that is known.</summary>
    public RedbCredentialsReader Accounts(string cluster) => watchers.First(w => w.Name == cluster).Accounts;

    /// <summary>What this program may do to a cluster that is known.</summary>
    public ClusterAccess Access(string cluster) => watchers.First(w => w.Name == cluster).Access;

    /// <summary>Whom a cluster that is known knows, and what they may do to it.</summary>
    public ClusterUsers Users(string cluster) => watchers.First(w => w.Name == cluster).Users;

    /// <summary>The cluster whose users are let in, and in which the program keeps what it keeps.</summary>
    public ClusterConfig Home => watchers[0].Config;

    public bool IsHomeConnected => watchers[0].Current.Connected;

    /// <summary>What the program keeps, in the home cluster.</summary>
    public ClusterRecords Records => watchers[0].Records;

    /// <summary>Who does what, in the home cluster.</summary>
    public ClusterLeases Leases => watchers[0].Leases;

    /// <inheritdoc cref="FederationWatch.RefreshAsync"/>
    public Task RediscoverAsync(CancellationToken ct) => Task.WhenAll(watchers.Select(watcher => watcher.RediscoverAsync(ct)));

    public override void Dispose()
    {
        base.Dispose();
        foreach (var watcher in watchers)
        {
            watcher.Dispose();
        }
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.WhenAll([LookAsync(stoppingToken), .. watchers.Select(w => w.RunAsync(stoppingToken))]);
    }

    private async Task LookAsync(CancellationToken ct)
    {
        Changed += Look;
        await looked.Task.WaitAsync(ClusterWatcher.FirstLimit, time, ct).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        Changed -= Look;
        looked.TrySetResult();

        void Look(ClusterSnapshot _)
        {
            if (Current.All(cluster => cluster.IsListed || cluster.Error is not null))
            {
                looked.TrySetResult();
            }
        }
    }
}
