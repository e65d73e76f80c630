using DemoApp.Lab.Controllers;
using DemoApp.Lab.Hosting.Nodes;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting;

/// <summary>All clusters of the lab: their nodes, and the control planes that run on them.</summary>
internal sealed class LabClusters(LabPlan plan, TimeProvider time, ILoggerFactory loggers, LabVariant? variant = null) : IAsyncDisposable
{
    /// <summary>The databases use the system's clock, because clients compare expiry times with it.</summary>
    private readonly LabNodes nodes = new(plan, TimeProvider.System, loggers);
    private readonly TaskCompletionSource<Task> ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private IReadOnlyList<LabCluster> clusters = [];
    private bool isDisposed;

    /// <inheritdoc cref="LabControl.Written"/>
    public event Action<ClientWrite>? Written;

    /// <summary>Completes when the controllers of every cluster have taken over its pods and its database.</summary>
    public Task Ready => ready.Task.Unwrap();

    public IReadOnlyList<LabNode> Nodes => nodes.All;

    /// <summary>The control planes. The list is empty until they start.</summary>
    public IReadOnlyList<LabCluster> All => clusters;

    /// <inheritdoc cref="LabNode.ResumeAsync"/>
    public Task StartDatabasesAsync(CancellationToken ct) => nodes.ResumeAsync(ct);

    /// <summary>Starts the API servers, installs the workshop's objects and starts the controllers.</summary>
    /// <exception cref="IOException">An API server cannot start, a given one does not answer, or another lab uses it.</exception>
    public async Task StartControlPlanesAsync(CancellationToken ct)
    {
        clusters = [.. nodes.All.Select((node, index) => new LabCluster(plan, index, node, nodes.Network, time, loggers))];
        foreach (var cluster in clusters)
        {
            cluster.Audit.Written += write => Written?.Invoke(write);
        }

        // No cluster is changed until all of them are checked and claimed.
        await Task.WhenAll(clusters.Select(cluster => cluster.CheckAsync(ct)));
        await Task.WhenAll(clusters.Select(cluster => cluster.ClaimAsync(ct)));

        // One cluster at a time: in parallel they would occupy the whole thread pool of a small machine, and pages would time out.
        foreach (var cluster in clusters)
        {
            await cluster.OpenAsync(ct);
        }

        var kubeconfigs = new Dictionary<string, string>();
        foreach (var cluster in clusters)
        {
            kubeconfigs[cluster.Name] = await cluster.PrepareAsync(ct);
        }

        foreach (var cluster in clusters)
        {
            await cluster.StartAsync(kubeconfigs.Where(other => other.Key != cluster.Name).ToDictionary(), variant ?? new(), ct);
        }

        ready.SetResult(Task.WhenAll(clusters.Select(cluster => cluster.TakenOver)));
    }

    /// <summary>Runs for as long as the lab holds a claim on a given cluster.</summary>
    /// <exception cref="IOException">Another lab has taken a cluster over.</exception>
    public async Task WatchClaimsAsync(CancellationToken ct)
    {
        await foreach (var claim in Task.WhenEach(clusters.Select(cluster => cluster.Claimed)).WithCancellation(ct))
        {
            await claim;
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (!Interlocked.Exchange(ref isDisposed, true))
        {
            // Controllers also watch the other clusters' API servers, and would log each one that stops before them as a failure.
            await Task.WhenAll(clusters.Select(cluster => cluster.StopControllersAsync()));
            await Task.WhenAll(clusters.Select(cluster => cluster.DisposeAsync().AsTask()));
            await nodes.DisposeAsync();
        }
    }
}
