using System.Net.Sockets;
using DemoApp.Lab.Hosting.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting;

/// <summary>
/// All clusters. Their databases start while the host is still being built, so that a page does not wait for a control plane. The API
/// servers start as soon as a client connects to one, so that kubectl does not wait for a page.
/// </summary>
internal sealed class LabClusters : IAsyncDisposable
{
    private static readonly TimeSpan PollEvery = TimeSpan.FromMilliseconds(25);

    private readonly LabPlan plan;
    private readonly TimeProvider time;
    private readonly long created;
    private readonly EarlyLoggers loggers = new();
    private readonly CancellationTokenSource stop = new();
    private readonly TaskCompletionSource starting = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Action? prepare;
    private readonly Task<LabNodes> nodes;
    private Task opened = Task.CompletedTask;
    private IReadOnlyList<LabCluster> clusters = [];

    /// <param name="prepare">Done before anything can read an object of Kubernetes.</param>
    public LabClusters(LabPlan plan, TimeProvider time, Action? prepare)
    {
        (this.plan, this.time, this.prepare, created) = (plan, time, prepare, time.GetTimestamp());
        nodes = Task.Run(() => ResumeAsync(stop.Token));
    }

    /// <summary>Completes when <see cref="StartAsync"/> begins.</summary>
    public Task Starting => starting.Task;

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
        await nodes;
        starting.TrySetResult();
        await opened.WaitAsync(ct);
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
        await ((Task)nodes).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await opened.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await Task.WhenAll(clusters.Select(cluster => cluster.DisposeAsync().AsTask()));
        if (nodes.IsCompletedSuccessfully)
        {
            await nodes.Result.DisposeAsync();
        }

        stop.Dispose();
        loggers.Dispose();
    }

    private async Task<LabNodes> ResumeAsync(CancellationToken ct)
    {
        if (plan.IsGuest)
        {
            // Their API servers answer already.
            prepare?.Invoke();
        }

        var all = new LabNodes(plan, time, loggers);
        try
        {
            all.Announce();
            opened = Task.Run(() => OpenAsync(all, ct), ct);
            await all.ResumeAsync(ct);
            return all;
        }
        catch
        {
            await all.DisposeAsync();
            throw;
        }
    }

    private async Task OpenAsync(LabNodes under, CancellationToken ct)
    {
        // A socket cannot be awaited for a connection without accepting it, and that is the server's job.
        while (!Starting.IsCompleted && !plan.Apis.OfType<LabApiPlan.Own>().Any(api => api.Listener.Poll(0, SelectMode.SelectRead)))
        {
            await Task.WhenAny(Starting, Task.Delay(PollEvery, time, ct));
            ct.ThrowIfCancellationRequested();
        }

        if (!plan.IsGuest)
        {
            prepare?.Invoke();
        }

        clusters = [.. under.All.Select((node, index) => new LabCluster(plan, index, node, under.Network, time, loggers))];
        // All of them before anything is changed in one.
        await Task.WhenAll(clusters.Select(cluster => cluster.ClaimAsync(ct)));
        await Task.WhenAll(clusters.Select(cluster => cluster.OpenAsync(ct)));
    }

    private Dictionary<string, string> Others(string[] invited, int own) => plan.Addresses.Clusters.Zip(invited)
        .Where((_, n) => n != own).ToDictionary(other => other.First.Name, other => other.Second);
}
