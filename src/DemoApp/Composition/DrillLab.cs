using DemoApp.Features.Drill;
using DemoApp.Lab.Hosting;
using DemoApp.Platform.Errors;

namespace DemoApp.Composition;

/// <summary>Connects the drills to the lab.</summary>
/// <param name="control">Null on real clusters, where no drill starts.</param>
internal sealed class DrillLab(LabControl? control = null) : IDrillLab
{
    private LabControl Lab => control ?? throw new ExplainedException(Incidents.LabOnly);

    public static ClusterWrite ToClusterWrite(ClientWrite write) =>
        new(write.At, write.Cluster, write.Verb, write.Kind, write.Namespace, write.Name, write.Fields, write.Command);

    public IEnumerable<ClusterWrite> TakeWrites() => Lab.TakeWrites().Select(ToClusterWrite);

    public bool SaveCheckpoint(string id) => Lab.SaveCheckpoint(id);

    public Task<IReadOnlyList<string>?> RestoreCheckpointAsync(string id, bool keepsFailover, CancellationToken ct) =>
        Lab.RestoreCheckpointAsync(id, keepsFailover, ct);

    public Task ClearHistoryAsync(CancellationToken ct) => Lab.ClearHistoryAsync(ct);
}
