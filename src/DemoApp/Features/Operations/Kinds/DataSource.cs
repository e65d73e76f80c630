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

    /// <summary>Says what a resync costs. On real clusters that is a warning, because their data is valuable.</summary>
    public static PlanLine ResyncLoss(ObservedState world) => world.IsLab
        ? "Writes from just before the outage that were not replicated yet are lost."
        : PlanLine.Warning("writes from just before the outage that were not replicated yet are lost.");

    public static string Names(IEnumerable<DatabaseSnapshot> databases) => Wording.List(databases.Select(database => database.Name));

    /// <summary>The instances of one Active-Active database have the same name in all clusters.</summary>
    private static bool ArePeers(ClusterSnapshot one, ClusterSnapshot other) =>
        one.Database == other.Database && Database(one) is { IsActiveActive: true } && Database(other) is { IsActiveActive: true };
}
