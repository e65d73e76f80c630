using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Changes the number of nodes in a cluster. A cluster of five nodes tolerates two failures.</summary>
internal sealed class ScaleKind : IOperationKind
{
    /// <summary>The key of the mark that holds the previous node count.</summary>
    public const string Before = "nodes";

    /// <summary>Redis Enterprise needs an odd number of at least three nodes. An even number adds no fault tolerance.</summary>
    private const int MinNodes = 3;

    public string Name => "scale";

    public string[] Fields => ["cluster", "nodes"];

    public OperationSubject Subject => OperationSubject.Database;

    public OperationDraft Draft(OperationRequest request, ObservedState world)
    {
        if (string.IsNullOrEmpty(request.Cluster) || request.Nodes is not { } nodes)
        {
            throw new OperationRefusedException(OperationRefusal.Malformed(
                "cluster and nodes are required. Example: {\"kind\":\"scale\",\"cluster\":\"demo-clustera\",\"nodes\":5}."));
        }
        if (nodes < MinNodes || nodes % 2 == 0)
        {
            throw new OperationRefusedException(
                OperationRefusal.NotPossible($"nodes must be an odd number, {MinNodes} or more: a cluster needs a majority of its nodes."));
        }

        var cluster = world.Cluster(request.Cluster);
        var before = request.Marks?.GetValueOrDefault(Before) ?? cluster.Rec?.Nodes?.ToString(CultureInfo.InvariantCulture) ?? "";
        return new([cluster.Name], [.. Steps(cluster, nodes)], Story(cluster, nodes), Refusal(cluster, nodes, world))
        {
            Marks = ImmutableDictionary<string, string>.Empty.Add(Before, before),
        };
    }

    private static OperationRefusal? Refusal(ClusterSnapshot cluster, int nodes, ObservedState world) => cluster switch
    {
        { Connected: false } => BreakGuard.Unreachable(cluster),
        { Rec: null } => OperationRefusal.Conflict("No rec", $"{cluster.Name} has no rec to scale."),
        { Rec: not { State: "Running", ClusterRecovery: false } } => OperationRefusal.Conflict(
            "Not running", $"The rec of {cluster.Name} is {cluster.Rec.State ?? "without a state"}. It can be scaled once it is Running."),
        _ when nodes < cluster.Rec.Nodes && !world.CanRemoveNodes => OperationRefusal.NotPossible(
            $"{cluster.Name} has {cluster.Rec.Nodes} nodes. Redis Enterprise for Kubernetes does not support removing nodes."),
        _ => null,
    };

    private static IEnumerable<OperationStep> Steps(ClusterSnapshot cluster, int nodes)
    {
        var name = cluster.Name;
        var patch = $"{{\"spec\":{{\"nodes\":{nodes}}}}}";
        yield return new(
            name, $"{name}: patch spec.nodes",
            cluster.Line("patch", "rec", cluster.Rec?.Name ?? name, "--type", "merge", "--patch", patch))
        {
            Needs = AccessNeeds.PatchRec(cluster.Rec?.Name ?? name),
            Act = async (hands, ct) =>
            {
                if (hands.World.Cluster(name).Rec?.Nodes == nodes)
                {
                    return StepProgress.Skipped($"already {nodes}");
                }
                await hands.Commands.ScaleAsync(nodes, ct);
                return StepProgress.Done("accepted by the API server");
            },
        };
        yield return new(name, $"{name}: {nodes} nodes ready")
        {
            Look = (world, _) =>
            {
                var seen = world.Cluster(name);
                var pods = seen.Pods.Where(pod => pod.IsNode).ToArray();
                return seen.Rec is { SpecStatus: "Invalid" } && seen.Rec.Nodes == nodes
                    ? StepProgress.Goes($"the operator does not accept {nodes} nodes: see kubectl describe rec")
                    : pods.Length == nodes && pods.All(pod => pod.IsReady) ? StepProgress.Done("seen")
                    : StepProgress.Goes($"{pods.Count(pod => pod.IsReady)} of {nodes} ready");
            },
        };
    }

    private static ImmutableArray<string> Story(ClusterSnapshot cluster, int nodes)
    {
        var now = cluster.Rec?.Nodes;
        return now == nodes
            ? [$"Nothing changes: {cluster.Name} already has {nodes} nodes."]
            :
            [
                $"{cluster.Name} is scaled {(now is null ? "" : $"from {now} ")}to {nodes} nodes, one pod at a time. testdb keeps serving.",
                $"Then {nodes / 2} of {nodes} nodes may fail without the cluster losing its majority.",
            ];
    }
}
