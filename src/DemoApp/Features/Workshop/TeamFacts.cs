using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Workshop;

/// <summary>One observation of a team's lab.</summary>
/// <param name="Operations">What buttons and the API have started, without what has failed.</param>
internal sealed record TeamFacts(
    DateTimeOffset At, IReadOnlyList<ClusterDiagnosis> Clusters, IReadOnlyList<ClusterSnapshot> Snapshots,
    IReadOnlyList<Intervention> Operations, DrillView Drill)
{
    /// <summary>The factor by which the lab's pods and operators are slower than by default.</summary>
    public double Pace { get; init; } = 1;

    /// <inheritdoc cref="ITeamLab.SeesKubectl"/>
    public bool SeesKubectl { get; init; } = true;

    /// <summary>Whether a kubectl has called an API server since the last observation.</summary>
    public bool HasKubectlCalled { get; init; }

    /// <summary>Whether the shop has changed a cart since the last observation.</summary>
    public bool HasCartChanged { get; init; }

    /// <summary>Whether the handout's key exists. Null if it was not looked for, or the database did not reply.</summary>
    public bool? HasKey { get; init; }

    /// <summary>What clients other than DemoApp have written since the last observation.</summary>
    public IReadOnlyList<ClusterWrite> Writes { get; init; } = [];

    /// <summary>By cluster. Null if the team's step does not need them, or an API server did not answer.</summary>
    public IReadOnlyDictionary<string, HandoutObjects>? Objects { get; init; }

    /// <summary>Whether rladmin is recovering a database now.</summary>
    public bool IsDatabaseRecovering { get; init; }

    /// <summary>Names one of the lab's own objects that was deleted, and that no controller has brought back.</summary>
    public string? Lost { get; init; }

    public bool IsDrilling => Drill.Status is DrillStatus.Preparing or DrillStatus.Running;

    /// <summary>Whether anything that is broken may be a drill's incident.</summary>
    public bool HasDrillIncident => IsDrilling || Drill.Restoring || Drill.NeedsReset;

    public bool IsResetting => Operations.Any(operation => operation is { Intent: Intent.Reset, FinishedAt: null });

    /// <summary>Whether a talk, a lesson or a drill is running. What it breaks is not the team's outage.</summary>
    public bool IsExercising => Operations.Any(operation => operation is { Intent: Intent.Present or Intent.Exercise, FinishedAt: null });

    public bool AreClustersKnown => Clusters.All(cluster => cluster.Facts is { IsCurrent: true, IsListed: true, IsStarting: false });

    /// <summary>A cluster whose outage is not repaired yet, or null.</summary>
    public ClusterDiagnosis? Broken => Clusters.FirstOrDefault(cluster => cluster is { IsUnrepaired: true, OpenIncident: not null });

    public ClusterDiagnosis Cluster(string name) => Clusters.First(cluster => cluster.Facts.Name == name);

    public ClusterSnapshot Snapshot(string cluster) => Snapshots.First(snapshot => snapshot.Name == cluster);

    /// <summary>Returns the name of another cluster whose database serves, or null.</summary>
    public string? FindServingPeer(string cluster) =>
        Clusters.Select(other => other.Facts).FirstOrDefault(other => other.Name != cluster && other.IsDatabaseServing)?.Name;

    /// <summary>A repair also brings a rerouted shop back, and the shop's probe may see that before the database's does.</summary>
    public bool IsServedByPeer(ClusterFacts cluster)
    {
        if (cluster is not { IsRerouted: true, Shop: TestdbStatus.Serving } || FindServingPeer(cluster.Name) is null)
        {
            return false;
        }
        return cluster.Route == TestdbRoute.Group || Snapshot(cluster.Name).HasFederatedPeer;
    }
}
