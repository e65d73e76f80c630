namespace DemoApp.Features.Drill;

/// <summary>What a drill needs from the lab beyond the Kubernetes API. This part may not name the lab's types.</summary>
internal interface IDrillLab
{
    /// <summary>Returns what clients have written since the last call.</summary>
    IEnumerable<ClusterWrite> TakeWrites();

    /// <returns>False on API servers that are not the lab's own, which get no checkpoint and report no writes.</returns>
    bool SaveCheckpoint(string id);

    /// <param name="keepsFailover">Whether the routes and the federation stay, because a shop may still depend on them.</param>
    /// <returns>The objects that need another call; null if there is no such checkpoint.</returns>
    Task<IReadOnlyList<string>?> RestoreCheckpointAsync(string id, bool keepsFailover, CancellationToken ct);

    /// <summary>Deletes the events and the containers' logs.</summary>
    Task ClearHistoryAsync(CancellationToken ct);
}
