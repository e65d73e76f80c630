using System.Collections.Immutable;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>What a cluster loses with some of its database pods.</summary>
internal enum QuorumLoss
{
    None,

    /// <summary>testdb is back once the majority is.</summary>
    ForAWhile,
    ForGood,
}

/// <summary>Judges by the pods that are ready now: one that is down already counts as lost.</summary>
internal static class QuorumLosses
{
    public static QuorumLoss Of(ImmutableArray<PodSnapshot> nodes, IReadOnlyDictionary<string, string> killed)
    {
        var left = Left(nodes, killed);
        return left == 0 ? QuorumLoss.ForGood : left <= nodes.Length / 2 ? QuorumLoss.ForAWhile : QuorumLoss.None;
    }

    public static ImmutableArray<string> Story(
        string cluster, ImmutableArray<PodSnapshot> nodes, IReadOnlyDictionary<string, string> killed, ObservedState world)
    {
        var (left, loss) = (Left(nodes, killed), Of(nodes, killed));
        var first = $"{killed.Count} of {nodes.Length} database pods of {cluster} {(killed.Count == 1 ? "is" : "are")} deleted at once";
        var after = ImpactSummary.Of([cluster], world);
        if (!world.Serves(cluster))
        {
            return [$"{first}.", $"testdb of {cluster} is already down, and stays down.", after];
        }
        return loss switch
        {
            QuorumLoss.None =>
            [
                $"{first}: {left} ready pods remain, still a majority.",
                "If one of them serves testdb, another pod takes over: attendees see a blip at most.",
            ],
            QuorumLoss.ForAWhile =>
            [
                $"{first}: {left} ready {(left == 1 ? "pod remains" : "pods remain")}, not a majority.",
                "testdb stops. It comes back on its own, with all its data, when the pods do.", after,
            ],
            _ =>
            [
                $"{first}: no ready pod remains, and the majority is lost for good.",
                "The pods come back but never become ready. Only a break (recovery) and a repair bring testdb back.", after,
            ],
        };
    }

    private static int Left(ImmutableArray<PodSnapshot> nodes, IReadOnlyDictionary<string, string> killed) =>
        nodes.Count(node => node.IsReady && !killed.ContainsKey(node.Name));
}
