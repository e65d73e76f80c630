using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>
/// Detects a cluster that has lost its quorum and does not heal by itself. Only that justifies a recovery, which deletes every pod. A rec
/// in <c>Error</c> may still serve, because that state only means that a resource could not be created.
/// </summary>
internal static class NodeLoss
{
    /// <summary>Pods get this long to restart, pull their image and mount their volume.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromMinutes(3);

    public static bool IsInError(ClusterSnapshot cluster) => cluster.Rec is { State: "Error", ClusterRecovery: false };

    /// <summary>A cluster in <c>Error</c> without any ready node gets no grace, because no node is left that others could rejoin.</summary>
    public static bool IsLost(ClusterSnapshot cluster, ObservedState world)
    {
        if (MissingFor(cluster, world) is not { } missingFor || world.Answers(cluster.Name))
        {
            return false;
        }

        var hasNoNodeLeft = IsInError(cluster) && Quorum.Of(cluster).Ready == 0;
        return missingFor >= Grace || hasNoNodeLeft;
    }

    /// <summary>Returns whether the quorum is missing but may still return by itself.</summary>
    public static bool IsInGrace(ClusterSnapshot cluster, ObservedState world) =>
        MissingFor(cluster, world) < Grace && !IsLost(cluster, world) && world.Diagnose(cluster.Name).Nodes.Quorum == false;

    /// <returns>Null if the cluster has its quorum, or if its operator is already working on it.</returns>
    public static TimeSpan? MissingFor(ClusterSnapshot cluster, ObservedState world)
    {
        var isOperatorIdle = cluster.Rec is { IsUp: true, ClusterRecovery: false } || IsInError(cluster);
        if (!cluster.IsCurrent || !isOperatorIdle || !Quorum.IsMissing(cluster))
        {
            return null;
        }
        var time = cluster.ObservedAt - (world.History(cluster.Name).QuorumLostAt ?? Quorum.Of(cluster).LostAt);
        return time > TimeSpan.Zero ? time : TimeSpan.Zero;
    }

    /// <summary>Describes a rec in <c>Error</c> that needs no recovery, as the middle of a sentence.</summary>
    public static string DescribeError(ClusterSnapshot cluster, ObservedState world)
    {
        var quorum = Quorum.Of(cluster);
        return $"{cluster.Name} is in state Error, with {quorum.Ready} of {quorum.Size} nodes ready and {cluster.Database} "
            + $"{(world.Answers(cluster.Name) ? "responding" : "down")} (see {DescribeLine(cluster)})";
    }

    public static string DescribeLine(ClusterSnapshot cluster) => cluster.Line("describe", "rec", cluster.Rec?.Name ?? cluster.Name);
}
