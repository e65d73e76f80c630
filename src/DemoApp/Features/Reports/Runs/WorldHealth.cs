using System.Collections.Immutable;
using DemoApp.Features.Operations;

namespace DemoApp.Features.Reports.Runs;

/// <param name="Busy">Whether an operation is running, or a playing story has only its reset left.</param>
internal sealed record WorldHealth(DateTimeOffset At, ImmutableArray<ClusterHealth> Clusters, bool Busy)
{
    /// <summary>Whether the built-in visitor's latest result is an error. It can be a few seconds older than the rest.</summary>
    public bool IsShopFailing { get; init; }

    /// <summary>A cluster whose replication link is cut. No page fails, but the databases drift apart.</summary>
    public string? CutOff { get; init; }

    public bool IsWell => CutOff is null && Clusters.Length > 0 && Clusters.All(cluster => cluster.Health == Health.Healthy);

    public ClusterHealth? FirstBroken => Clusters.FirstOrDefault(cluster => cluster.IsImpaired);
}
