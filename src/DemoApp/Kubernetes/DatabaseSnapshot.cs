using System.Collections.Immutable;
using System.Text.Json;

namespace DemoApp.Kubernetes;

/// <summary>A database of the Redis Enterprise cluster, as its custom resources describe it.</summary>
/// <param name="IsPersistent">Whether the database stores its data on disk. Otherwise a recovery leaves it empty.</param>
/// <param name="IsActiveActive">Whether it replicates with databases of other clusters.</param>
internal sealed record DatabaseSnapshot(string Name, bool IsPersistent, bool IsActiveActive)
{
    /// <summary>Whether each shard has a replica on another node, which takes over when one pod is lost.</summary>
    public bool HasReplica { get; init; }

    /// <summary>Whether the REAADB reports <c>replicationStatus: up</c>. It is false if there is no REAADB or no status.</summary>
    public bool IsReplicating { get; init; }

    /// <summary>Whether the REAADB reports <c>replicationStatus: down</c>.</summary>
    public bool IsReplicationDown { get; init; }

    /// <summary>Whether the REDB has the status <c>pending</c>.</summary>
    public bool IsPending { get; init; }

    /// <param name="rec">The name of the cluster whose databases are read.</param>
    /// <param name="databases">The REDBs.</param>
    /// <param name="activeActive">The REAADBs, which may exist without a matching REDB.</param>
    public static ImmutableArray<DatabaseSnapshot> ReadAll(string rec, KubernetesTable databases, KubernetesTable activeActive)
    {
        var own = databases.Rows.Values.Where(row => IsOf(rec, row)).ToDictionary(row => row.Name, row => row.Object, StringComparer.Ordinal);
        var global = activeActive.Rows.Values.Where(row => IsOf(rec, row)).ToDictionary(row => row.Name, row => row.Object, StringComparer.Ordinal);
        return [.. own.Keys.Union(global.Keys).Order(StringComparer.Ordinal).Take(PlainText.Most).Select(name =>
        {
            var (one, all) = (own.GetValueOrDefault(name), global.GetValueOrDefault(name));
            // The operator disables persistence and replication by default.
            var persistence = Setting("persistence") is { ValueKind: JsonValueKind.String } text ? text.GetString() : null;
            return new DatabaseSnapshot(
                PlainText.Of(name), persistence is not (null or "disabled"),
                all.ValueKind == JsonValueKind.Object || KubernetesRow.Find(one, "spec", "activeActive") is { ValueKind: JsonValueKind.Object })
            {
                HasReplica = Setting("replication") is { ValueKind: JsonValueKind.True },
                IsPending = KubernetesRow.Text(one, "status", "status") == "pending",
                IsReplicationDown = KubernetesRow.Text(all, "status", "replicationStatus") == "down",
                IsReplicating = KubernetesRow.Text(all, "status", "replicationStatus") == "up",
            };

            JsonElement? Setting(string field) =>
                KubernetesRow.Find(one, "spec", field) ?? KubernetesRow.Find(all, "spec", "globalConfigurations", field);
        })];
    }

    /// <summary>A resource that names no cluster belongs to the only one in the namespace.</summary>
    private static bool IsOf(string rec, KubernetesRow row) =>
        (KubernetesRow.Text(row.Object, "spec", "redisEnterpriseCluster", "name") ?? rec) == rec;
}
