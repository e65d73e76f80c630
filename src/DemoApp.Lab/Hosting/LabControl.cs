using DemoApp.Lab.Hosting.Checkpoints;

namespace DemoApp.Lab.Hosting;

/// <summary>What the lab offers beyond the Kubernetes API: its start, the shop's log, the writes of clients, and restores.</summary>
public sealed class LabControl
{
    private readonly LabClusters clusters;

    internal LabControl(LabClusters clusters) => this.clusters = clusters;

    /// <summary>Reports each write of a client at once. A handler runs under the API server's lock, so it must be quick.</summary>
    public event Action<ClientWrite>? Written
    {
        add => clusters.Written += value;
        remove => clusters.Written -= value;
    }

    /// <summary>False with <c>Lab:Kubeconfig</c>, where objects may be somebody else's, and until the controllers have started.</summary>
    public bool HasFirstState => clusters.All.Count > 0 && clusters.All.All(cluster => cluster.FirstState is not null);

    /// <summary>The clusters whose database holds more than its first memory limit allows.</summary>
    public IEnumerable<string> FullClusters =>
        clusters.All.Where(cluster => cluster.ExceedsFirstMemoryLimit).Select(cluster => cluster.Name);

    /// <summary>How often kubectl has called any of the lab's own API servers since their start.</summary>
    public long KubectlCalls => clusters.All.Sum(cluster => cluster.Audit.KubectlCalls);

    /// <summary>Whether rladmin is recovering a database now. A REDB has the same status before and during that.</summary>
    public bool IsDatabaseRecovering => clusters.All.Any(cluster => cluster.IsDatabaseRecovering);

    /// <summary>Completes when the controllers of every cluster have taken over its pods and its database.</summary>
    public Task Ready => clusters.Ready;

    /// <summary>Returns whether a database that has not served yet is only starting: the lab is not ready, or it is creating it.</summary>
    public bool IsStarting(string cluster) => !Ready.IsCompleted || clusters.All.Any(known => known.Name == cluster && known.IsDatabaseNew);

    /// <summary>Returns the bytes that a cluster's database holds; 0 while it is down.</summary>
    public long GetUsedMemory(string cluster) => clusters.All.First(known => known.Name == cluster).UsedMemory;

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
            cluster.Checkpoint?.Save(id, cluster.Restorer!.List());
        }

        return clusters.All.All(cluster => cluster.Checkpoint is not null);
    }

    /// <summary>Moves the objects towards the checkpoint. Call it until nothing is pending.</summary>
    /// <param name="keepsFailover">Whether the routes and the federation stay, because a shop may still depend on them.</param>
    /// <returns>The objects that are pending, each as cluster and path; null if there is no checkpoint with this id.</returns>
    public async Task<IReadOnlyList<string>?> RestoreCheckpointAsync(string id, bool keepsFailover, CancellationToken ct)
    {
        await clusters.Ready.WaitAsync(ct);
        var pending = await Task.WhenAll(clusters.All.Select(cluster => cluster.RestoreAsync(id, keepsFailover, ct)));
        return pending.Contains(null) ? null : [.. pending.SelectMany(paths => paths!)];
    }

    /// <summary>Returns what a restore would do now, and what it would keep. It needs <see cref="HasFirstState"/>.</summary>
    public IReadOnlyList<ObjectChange> CompareWithFirstState() => new FirstStateRestore(clusters.All, freesMemory: false).Compare();

    /// <summary>Moves the lab's own objects towards their first state. Call it until nothing is pending.</summary>
    /// <param name="keepsOutage">Whether the faults, the routes and the federation stay, because a shop may still depend on them.</param>
    /// <param name="freesMemory">Whether it deletes the objects that have <see cref="ObjectChange.FillsMemory"/>.</param>
    public Task<RestorePass> RestoreFirstStateAsync(bool keepsOutage, bool freesMemory, CancellationToken ct) =>
        new FirstStateRestore(clusters.All, freesMemory).RestoreAsync(keepsOutage, ct);

    /// <summary>Deletes the events in the lab's namespace and those about its node, and empties the containers' logs.</summary>
    /// <exception cref="HttpRequestException">An API server refused.</exception>
    public Task ClearHistoryAsync(CancellationToken ct) => Task.WhenAll(clusters.All.Select(cluster => cluster.ClearHistoryAsync(ct)));
}
