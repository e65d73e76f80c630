using System.Collections.Immutable;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>
/// Detects a cluster that has lost its quorum and cannot heal by itself. Only that justifies a recovery, which deletes every pod. A rec in
/// <c>Error</c> may still serve, because that state only means that a resource could not be created.
/// </summary>
internal static class NodeLoss
{
    /// <summary>The prefix of the message that <see cref="Found"/> returns.</summary>
    public const string Finding = "The rec of ";

    private const string Error = "Error";

    /// <summary>A younger pod may still be pulling its image or mounting its volume, so it does not count as stuck.</summary>
    private static readonly TimeSpan StartsWithin = TimeSpan.FromMinutes(3);

    public static bool IsInError(ClusterSnapshot cluster) => cluster.Rec is { State: Error, ClusterRecovery: false };

    public static bool IsLost(ClusterSnapshot cluster, ObservedState world)
    {
        if (cluster is not { Connected: true, Rec: { ClusterRecovery: false } rec } || world.Answers(cluster.Name))
        {
            return false;
        }
        var (nodes, ready) = Count(cluster);
        // An empty pod list proves nothing if the account may not list pods.
        var isSeen = cluster.Pods.Any(pod => pod.IsNode) || cluster is { IsListed: true, NotAllowed: [] };
        return isSeen && ready <= nodes / 2
            && (rec.State == Error || (rec.IsUp && cluster.Pods.Where(pod => pod is { IsNode: true, IsReady: false }).All(pod => IsStuck(pod, cluster))));
    }

    /// <summary>Describes a cluster that is in <c>Error</c> but has its quorum, and suggests a command to investigate.</summary>
    public static string Found(ClusterSnapshot cluster, ObservedState world)
    {
        var (nodes, ready) = Count(cluster);
        return $"{Finding}{cluster.Name} is in Error, but {(world.Answers(cluster.Name) ? "testdb answers" : "testdb does not answer")} and "
            + $"{ready} of {nodes} nodes are ready: its majority is not lost. To see what went wrong: "
            + cluster.Line("describe", "rec", cluster.Rec!.Name);
    }

    private static (int Nodes, int Ready) Count(ClusterSnapshot cluster)
    {
        var nodes = cluster.Pods.Where(pod => pod.IsNode).ToImmutableArray();
        return (Math.Max(cluster.Rec?.Nodes ?? 0, nodes.Length), nodes.Count(pod => pod.IsReady));
    }

    private static bool IsStuck(PodSnapshot pod, ClusterSnapshot cluster) => cluster.ObservedAt - pod.CreatedAt > StartsWithin;
}
