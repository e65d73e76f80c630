using System.Collections.Immutable;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>
/// Whether a cluster has lost its majority and cannot come back by itself. Only then is a recovery, which deletes every pod, the cure: a
/// rec in <c>Error</c> may serve all the same, for the state says no more than that a resource could not be made.
/// </summary>
internal static class NodeLoss
{
    /// <summary>How the sentence of <see cref="Found"/> begins.</summary>
    public const string Finding = "The rec of ";

    private const string Error = "Error";

    /// <summary>A pod that starts has to pull an image and mount a volume: before this it may still come back.</summary>
    private static readonly TimeSpan StartsWithin = TimeSpan.FromMinutes(3);

    public static bool IsInError(ClusterSnapshot cluster) => cluster.Rec is { State: Error, ClusterRecovery: false };

    public static bool IsLost(ClusterSnapshot cluster, ObservedState world)
    {
        if (cluster is not { Connected: true, Rec: { ClusterRecovery: false } rec } || world.Answers(cluster.Name))
        {
            return false;
        }
        var (nodes, ready) = Count(cluster);
        // Who may not see pods sees none: that is no evidence.
        var isSeen = cluster.Pods.Any(pod => pod.IsNode) || cluster is { IsListed: true, NotAllowed: [] };
        return isSeen && ready <= nodes / 2
            && (rec.State == Error || (rec.IsUp && cluster.Pods.Where(pod => pod is { IsNode: true, IsReady: false }).All(pod => IsStuck(pod, cluster))));
    }

    /// <summary>What is seen of a cluster in <c>Error</c> that is not lost, and what a person can do.</summary>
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
