using System.Collections.Immutable;
using DemoApp.Features.Operations;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Runs;

/// <param name="Routes">The service of each site's page, to be compared.</param>
/// <param name="Busy">An operation is running.</param>
internal sealed record WorldHealth(DateTimeOffset At, ImmutableArray<ClusterHealth> Clusters, string Routes, bool Busy)
{
    /// <summary>Whether the built-in visitor's latest result is an error. It can be a few seconds older than the rest.</summary>
    public bool IsShopFailing { get; init; }

    public bool IsWell => Clusters.Length > 0 && Clusters.All(cluster => cluster.Health == Health.Healthy);

    /// <summary>Whether every shop uses its own database, and nothing is federated.</summary>
    public bool HasInitialRoutes => Routes == RoutesOf(Clusters.Select(cluster => (cluster.Name, TestdbRoute.Own, false)));

    public ClusterHealth? FirstBroken => Clusters.FirstOrDefault(cluster => cluster.IsImpaired);

    /// <summary>Builds the value of <see cref="Routes"/>.</summary>
    public static string RoutesOf(IEnumerable<(string Name, string Service, bool IsFederated)> clusters) => string.Join(
        ' ', clusters.Select(one => $"{one.Name}={one.Service}{(one.IsFederated ? "+federated" : "")}").Order(StringComparer.Ordinal));
}
