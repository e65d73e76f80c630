using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>
/// Decides where a recovered database gets its data. An Active-Active database resyncs from a serving cluster, as Redis recommends,
/// unless its disk may hold unreplicated writes. If all clusters are down, one starts from disk and the others resync from it.
/// </summary>
internal static class DataSource
{
    /// <returns>The clusters to resync from; empty if the data comes from disk.</returns>
    public static ClusterSnapshot[] Of(ClusterSnapshot cluster, ObservedState world) => NeedsItsDisk(cluster, world)
        ? [] : [.. ImpactSummary.Left([cluster.Name], world).Where(other => ArePeers(cluster, other))];

    /// <returns>The cluster that must start from disk first, or null if this one need not wait.</returns>
    public static string? WaitsFor(ClusterSnapshot cluster, ObservedState world)
    {
        var mayResync = Database(cluster) is { IsActiveActive: true } && !NeedsItsDisk(cluster, world);
        if (!mayResync || world.Answers(cluster.Name) || Of(cluster, world).Length > 0)
        {
            return null;
        }
        var peers = world.Clusters.Where(other => other.Name == cluster.Name || (ArePeers(cluster, other) && other.Connected)).ToArray();
        var source = peers.FirstOrDefault(peer => NeedsItsDisk(peer, world)) ?? peers[0];
        return source.Name == cluster.Name || world.Answers(source.Name) ? null : source.Name;
    }

    /// <summary>
    /// Returns whether an Active-Active database may have writes on disk that no peer has: it reported a backlog, or its replication was
    /// not seen to be up when the outage began.
    /// </summary>
    public static bool NeedsItsDisk(ClusterSnapshot cluster, ObservedState world) =>
        Database(cluster) is { IsActiveActive: true, IsPersistent: true }
        && (world.Unsent.Contains(cluster.Name) || !world.History(cluster.Name).WasReplicating);

    /// <summary>Returns the shop's database, or null if no custom resource describes it.</summary>
    public static DatabaseSnapshot? Database(ClusterSnapshot cluster) =>
        cluster.Databases.FirstOrDefault(database => database.Name == cluster.Database);

    public static string UndescribedAdvice(ClusterSnapshot cluster, ObservedState world) =>
        $"{cluster.Database} has no visible REDB or REAADB, so DemoApp cannot know whether its disk has any data. If it was made with "
        + $"crdb-cli and has no persistence, add --{world.Route(cluster.Name).Section}:ActiveActive=true, and it resyncs from its peers.";

    public static DatabaseSnapshot[] OtherDatabases(ClusterSnapshot cluster) =>
        [.. cluster.Databases.Where(database => database.Name != cluster.Database)];

    /// <summary>Returns the cluster's databases that have no persistence, and no peer that could send their data again.</summary>
    /// <param name="broken">All clusters that go down, this one included.</param>
    public static DatabaseSnapshot[] LostInOutage(ClusterSnapshot cluster, IEnumerable<ClusterSnapshot> broken, ObservedState world)
    {
        var hasPeerLeft = ImpactSummary.Left(broken.Select(other => other.Name), world).Any(other => ArePeers(cluster, other));
        return [.. cluster.Databases.Where(database => !database.IsPersistent && !HasCopy(database))];

        // The peers of another application's database may be in clusters that DemoApp does not know.
        bool HasCopy(DatabaseSnapshot database) => database.Name == cluster.Database
            ? database.IsReplicating && hasPeerLeft
            : database is { IsActiveActive: true, IsReplicationDown: false };
    }

    /// <summary>Returns the databases whose only copy is in the memory of one pod.</summary>
    public static DatabaseSnapshot[] LostWithTheirPod(ClusterSnapshot cluster) =>
        [.. cluster.Databases.Where(database => database is { HasReplica: false, IsPersistent: false, IsActiveActive: false })];

    /// <summary>Says what a resync costs. On real clusters that is a warning, because their data is valuable.</summary>
    public static PlanLine ResyncLoss(ObservedState world) => world.IsLab
        ? "Writes from just before the outage that were not replicated yet are lost."
        : PlanLine.Warning("writes from just before the outage that were not replicated yet are lost.");

    /// <summary>Warns about data that is lost with these clusters' pods, and about other databases that stop too.</summary>
    public static IEnumerable<PlanLine> Warnings(IReadOnlyCollection<ClusterSnapshot> broken, ObservedState world)
    {
        foreach (var cluster in broken)
        {
            var emptied = LostInOutage(cluster, broken, world);
            if (Database(cluster) is null && !world.IsLab)
            {
                yield return PlanLine.Warning(
                    $"no REDB or REAADB named {cluster.Database} is visible in {cluster.Name}. If the database has no "
                    + "persistence, all its data is lost.");
            }
            else if (emptied.Contains(Database(cluster)))
            {
                yield return PlanLine.Warning($"{Wording.Database(cluster)} has no persistence. All its data is lost.");
            }

            var others = OtherDatabases(cluster);
            if (others.Length > 0)
            {
                yield return PlanLine.Warning(
                    $"{cluster.Name} also hosts {Names(others)}, which {(others.Length == 1 ? "stops" : "stop")} too.");
            }
            if (others.Intersect(emptied).ToArray() is { Length: > 0 } lost)
            {
                yield return PlanLine.Warning(
                    $"{Names(lost)} {(lost.Length == 1 ? "has" : "have")} no persistence and will come back empty.");
            }
        }

        // DemoApp cannot see databases whose REDB is in another namespace, or that were made in Redis' UI.
        if (!world.IsLab)
        {
            yield return PlanLine.Warning(
                "every database on the Redis Enterprise cluster stops, including those of other namespaces and those made in its UI. "
                    + "Databases without persistence come back empty.");
        }
    }

    public static string Names(IEnumerable<DatabaseSnapshot> databases) => Wording.List(databases.Select(database => database.Name));

    /// <summary>The instances of one Active-Active database have the same name in all clusters.</summary>
    private static bool ArePeers(ClusterSnapshot one, ClusterSnapshot other) =>
        one.Database == other.Database && Database(one) is { IsActiveActive: true } && Database(other) is { IsActiveActive: true };
}
