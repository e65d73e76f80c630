using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;

namespace DemoApp.Features.Workshop;

/// <summary>One observation of a team's lab.</summary>
/// <param name="Operations">What buttons and the API have started, without what has failed.</param>
internal sealed record TeamFacts(
    DateTimeOffset At, IReadOnlyList<ClusterDiagnosis> Clusters, IReadOnlyList<Intervention> Operations, DrillView Drill)
{
    /// <summary>Whether a kubectl has called an API server since the last observation.</summary>
    public bool HasKubectlCalled { get; init; }

    /// <summary>Whether the shop has changed a cart since the last observation.</summary>
    public bool HasCartChanged { get; init; }

    /// <summary>Whether the handout's key was looked for, and found.</summary>
    public bool HasKey { get; init; }

    public bool IsDrilling => Drill.Status is DrillStatus.Preparing or DrillStatus.Running;

    /// <summary>Whether anything that is broken may be a drill's incident.</summary>
    public bool HasDrillIncident => IsDrilling || Drill.Restoring || Drill.NeedsReset;

    public bool IsResetting => Operations.Any(operation => operation is { Intent: Intent.Reset, FinishedAt: null });

    public bool AreClustersKnown => Clusters.All(cluster => cluster.Facts is { IsCurrent: true, IsListed: true, IsStarting: false });
}
