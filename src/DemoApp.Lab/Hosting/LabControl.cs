namespace DemoApp.Lab.Hosting;

/// <summary>What the lab offers beyond the Kubernetes API: its start, the shop's log, the writes of clients, and a checkpoint.</summary>
public sealed class LabControl
{
    private readonly LabClusters clusters;

    internal LabControl(LabClusters clusters) => this.clusters = clusters;

    /// <summary>Completes when the controllers of every cluster have taken over its pods and its database.</summary>
    public Task Ready => clusters.Ready;

    /// <summary>Returns whether a database that has not served yet is only starting: the lab is not ready, or it is creating it.</summary>
    public bool IsStarting(string cluster) => !Ready.IsCompleted || clusters.All.Any(known => known.Name == cluster && known.IsDatabaseNew);

    /// <summary>Adds a line to what <c>kubectl logs deploy/demoapp</c> shows.</summary>
    public void WriteShopLog(string cluster, string line) => clusters.All.FirstOrDefault(known => known.Name == cluster)
        ?.Logs.WriteByPrefix(KubeconfigFile.Namespace, "demoapp-", "demoapp", line);

    /// <summary>Returns the writes since the last call, oldest first.</summary>
    public IReadOnlyList<ClientWrite> TakeWrites() =>
        [.. clusters.All.SelectMany(cluster => cluster.Audit.Take()).OrderBy(write => write.At)];

    /// <summary>Saves the objects of every cluster, in place of the previous checkpoint.</summary>
    /// <returns>False with <c>Lab:Kubeconfig</c>. The lab takes no checkpoint there, and sees no writes.</returns>
    /// <exception cref="IOException">A file cannot be written.</exception>
    public bool SaveCheckpoint(string id)
    {
        foreach (var cluster in clusters.All)
        {
            cluster.Checkpoint?.Save(id);
        }

        return clusters.All.All(cluster => cluster.Checkpoint is not null);
    }

    /// <summary>Moves the objects towards the checkpoint. Call it until nothing is pending.</summary>
    /// <returns>The objects that are pending, each as cluster and path; null if there is no checkpoint with this id.</returns>
    public async Task<IReadOnlyList<string>?> RestoreCheckpointAsync(string id, CancellationToken ct)
    {
        await clusters.Ready.WaitAsync(ct);
        var pending = await Task.WhenAll(clusters.All.Select(cluster => cluster.RestoreAsync(id, ct)));
        return pending.Contains(null) ? null : [.. pending.SelectMany(paths => paths!)];
    }

    /// <summary>Deletes the events in the lab's namespace and those about its node, and empties the containers' logs.</summary>
    /// <exception cref="HttpRequestException">An API server refused.</exception>
    public Task ClearHistoryAsync(CancellationToken ct) => Task.WhenAll(clusters.All.Select(cluster => cluster.ClearHistoryAsync(ct)));
}
