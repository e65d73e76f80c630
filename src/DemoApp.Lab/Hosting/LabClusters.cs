using DemoApp.Lab.Hosting.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting;

/// <summary>
/// All clusters. Their databases start while the host is still being built, so that a page does not wait for a control plane.
/// </summary>
internal sealed class LabClusters : IAsyncDisposable
{
    private readonly LabPlan plan;
    private readonly TimeProvider time;
    private readonly long created;
    private readonly EarlyLoggers loggers = new();
    private readonly CancellationTokenSource stop = new();
    private readonly Task<LabNodes> nodes;
    private IReadOnlyList<LabCluster> clusters = [];

    /// <param name="prepare">Done before the host starts, and with it whatever reads an object of Kubernetes.</param>
    public LabClusters(LabPlan plan, TimeProvider time, Action? prepare)
    {
        (this.plan, this.time, created) = (plan, time, time.GetTimestamp());
        nodes = Task.Run(() => ResumeAsync(prepare, stop.Token));
    }

    /// <summary>The time since the databases began to start.</summary>
    public TimeSpan Age => time.GetElapsedTime(created);

    /// <summary>Testdb answers where it did when the lab ended, and where it is new.</summary>
    /// <param name="hosts">Logs from now on, and what was told before.</param>
    /// <exception cref="Database.DatabaseStartException">A database cannot start.</exception>
    /// <exception cref="Network.PortTakenException">Another program has the address of a service.</exception>
    public Task ResumedAsync(ILoggerFactory hosts)
    {
        loggers.Use(hosts);
        return nodes;
    }

    /// <summary>Testdb is served already: a page does not wait for the control planes.</summary>
    public async Task<bool> HavePagesAsync() => (await nodes).All.Any(node => node.Host.Endpoint is not null);

    /// <summary>The API servers answer, and the controllers act.</summary>
    /// <exception cref="IOException">An API server's port is taken, or one that was given does not answer.</exception>
    public async Task StartAsync(CancellationToken ct)
    {
        var under = await nodes;
        clusters = [.. under.All.Select((node, index) => new LabCluster(plan, index, node, under.Network, time, loggers))];
        // All of them before anything is changed in one.
        await Task.WhenAll(clusters.Select(cluster => cluster.ClaimAsync(ct)));
        var invited = await Task.WhenAll(clusters.Select(cluster => cluster.PrepareAsync(ct)));
        await Task.WhenAll(clusters.Select((cluster, n) => cluster.StartAsync(Others(invited, n), ct)));
    }

    /// <summary>Ends when there is no cluster that another lab could take over.</summary>
    /// <exception cref="IOException">One has.</exception>
    public async Task WatchClaimsAsync(CancellationToken ct)
    {
        for (var claims = clusters.Select(cluster => cluster.Claimed).ToList(); claims.Count > 0;)
        {
            var ended = await Task.WhenAny(claims).WaitAsync(ct);
            claims.Remove(ended);
            await ended;
        }
    }

    public async ValueTask DisposeAsync()
    {
        await stop.CancelAsync();
        await Task.WhenAll(clusters.Select(cluster => cluster.DisposeAsync().AsTask()));
        await ((Task)nodes).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (nodes.IsCompletedSuccessfully)
        {
            await nodes.Result.DisposeAsync();
        }

        stop.Dispose();
        loggers.Dispose();
    }

    private async Task<LabNodes> ResumeAsync(Action? prepare, CancellationToken ct)
    {
        prepare?.Invoke();
        var all = new LabNodes(plan, time, loggers);
        try
        {
            await all.ResumeAsync(ct);
            return all;
        }
        catch
        {
            await all.DisposeAsync();
            throw;
        }
    }

    private Dictionary<string, string> Others(string[] invited, int own) => plan.Addresses.Clusters.Zip(invited)
        .Where((_, n) => n != own).ToDictionary(other => other.First.Name, other => other.Second);
}
