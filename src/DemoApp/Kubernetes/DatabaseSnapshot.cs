using System.Collections.Immutable;
using System.Text.Json;

namespace DemoApp.Kubernetes;

/// <summary>A database of the Redis Enterprise cluster, as its custom resources describe it.</summary>
/// <param name="IsPersistent">Whether it keeps its data on disk: else it comes back empty from a recovery.</param>
/// <param name="IsActiveActive">Whether it replicates with databases of other clusters.</param>
internal sealed record DatabaseSnapshot(string Name, bool IsPersistent, bool IsActiveActive)
{
    /// <param name="rec">The cluster they belong to.</param>
    /// <param name="databases">Its REDBs.</param>
    /// <param name="activeActive">Its REAADBs: one may be there without a REDB of its own.</param>
    public static ImmutableArray<DatabaseSnapshot> ReadAll(string rec, KubernetesTable databases, KubernetesTable activeActive)
    {
        var own = databases.Rows.Values.Where(row => IsOf(rec, row)).ToDictionary(row => row.Name, row => row.Object, StringComparer.Ordinal);
        var global = activeActive.Rows.Values.Where(row => IsOf(rec, row)).ToDictionary(row => row.Name, row => row.Object, StringComparer.Ordinal);
        return [.. own.Keys.Union(global.Keys).Order(StringComparer.Ordinal).Take(PlainText.Most).Select(name =>
        {
            var (one, all) = (own.GetValueOrDefault(name), global.GetValueOrDefault(name));
            // The operator's default is to keep nothing.
            var persistence = KubernetesRow.Text(one, "spec", "persistence") ?? KubernetesRow.Text(all, "spec", "globalConfigurations", "persistence");
            return new DatabaseSnapshot(
                PlainText.Of(name), persistence is not (null or "disabled"),
                all.ValueKind == JsonValueKind.Object || KubernetesRow.Find(one, "spec", "activeActive") is { ValueKind: JsonValueKind.Object });
        })];
    }

    /// <summary>Where no cluster is named, the only one of the namespace is meant.</summary>
    private static bool IsOf(string rec, KubernetesRow row) =>
        (KubernetesRow.Text(row.Object, "spec", "redisEnterpriseCluster", "name") ?? rec) == rec;
}
