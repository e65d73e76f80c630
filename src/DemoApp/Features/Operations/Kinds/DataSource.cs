using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>
/// Decides where a recovered testdb gets its data. An Active-Active database syncs from a serving site, because its own disk is older,
/// unless it has unreplicated writes. If all sites are down, one starts from disk and the others sync from it.
/// </summary>
internal static class DataSource
{
    /// <returns>The clusters to sync from; empty if the data comes from disk.</returns>
    public static ClusterSnapshot[] Of(ClusterSnapshot cluster, ObservedState world) =>
        IsShared(cluster) && !HasUnsent(cluster, world) ? [.. ImpactSummary.Left([cluster.Name], world).Where(IsShared)] : [];

    /// <returns>The cluster that must start from disk first, or null if this one need not wait.</returns>
    public static string? WaitsFor(ClusterSnapshot cluster, ObservedState world)
    {
        if (!IsShared(cluster) || HasUnsent(cluster, world) || world.Serves(cluster.Name) || Of(cluster, world).Length > 0)
        {
            return null;
        }
        var shared = world.Clusters.Where(one => one.Name == cluster.Name || (IsShared(one) && one.Connected)).ToArray();
        var source = shared.FirstOrDefault(one => HasUnsent(one, world)) ?? shared[0];
        return source.Name == cluster.Name || world.Answers(source.Name) ? null : source.Name;
    }

    /// <summary>Returns the cluster's testdb, or null if no custom resource describes it.</summary>
    public static DatabaseSnapshot? Database(ClusterSnapshot cluster) =>
        cluster.Databases.FirstOrDefault(database => database.Name == ClusterConfig.Own);

    /// <summary>Warns about data that is lost with these clusters' pods, and about other databases that stop with testdb.</summary>
    public static IEnumerable<string> Warnings(IReadOnlyCollection<ClusterSnapshot> broken, ObservedState world)
    {
        var kept = ImpactSummary.Left(broken.Select(cluster => cluster.Name), world).Any(IsShared);
        foreach (var cluster in broken)
        {
            if (Database(cluster) is { IsPersistent: false } own && !(own.IsActiveActive && kept))
            {
                yield return $"Warning: testdb of {cluster.Name} has no persistence. All it holds is lost.";
            }
            var others = cluster.Databases.Where(database => database.Name != ClusterConfig.Own).ToArray();
            if (others.Length > 0)
            {
                yield return $"Warning: the same Redis Enterprise cluster holds {Names(others)}. {(others.Length == 1 ? "It stops" : "They stop")} too.";
            }
            if (others.Where(database => database is { IsPersistent: false, IsActiveActive: false }).ToArray() is { Length: > 0 } lost)
            {
                yield return $"Warning: {Names(lost)} {(lost.Length == 1 ? "has" : "have")} no persistence, and {(lost.Length == 1 ? "comes" : "come")} back empty.";
            }
        }
    }

    private static string Names(IEnumerable<DatabaseSnapshot> databases) => string.Join(" and ", databases.Select(database => database.Name));

    private static bool HasUnsent(ClusterSnapshot cluster, ObservedState world) => world.Unsent.Contains(cluster.Name);

    private static bool IsShared(ClusterSnapshot cluster) => Database(cluster) is { IsActiveActive: true };
}
