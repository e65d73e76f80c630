using System.Collections.Immutable;
using System.ComponentModel;
using System.Globalization;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

[assembly: RegisterKind<DemoApp.Features.Operations.Kinds.ScaleKind>(Order = 7)]

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Changes the number of nodes in a cluster. A cluster of five nodes tolerates two failures.</summary>
internal sealed record ScaleKind() : OperationKind<ScaleRequest>("scale")
{
    public const string LabSizes = "accepts only 3 or 5 nodes";

    /// <summary>The key of the mark that holds the previous node count.</summary>
    private const string Before = "nodes";

    /// <summary>Redis Enterprise needs an odd number of at least three nodes. An even number adds no fault tolerance.</summary>
    private const int MinNodes = 3;

    /// <summary>More nodes teach nothing new about a quorum, and each one costs a machine for good.</summary>
    private const int MaxNodes = 9;

    /// <summary>The lab's operator rejects a larger cluster.</summary>
    private const int MaxLabNodes = 5;

    public override string Description => "changes the number of database nodes.";

    public override OperationSubject Subject => OperationSubject.Database;

    public override Intent Intent => Intent.Other;

    public override bool CanUndo => true;

    /// <summary>The rollback restores the size only until the operator adds a pod, which is not ready at first.</summary>
    public override bool CancelHasEffect(OperationView view, ObservedState world) =>
        world.Clusters.Any(cluster => view.Clusters.Contains(cluster.Name) && Quorum.Of(cluster).Pods.All(pod => pod.IsReady));

    protected override string Advice => "Check the cluster before you try again.";

    public override OperationVerbs Verbs(string clusters) => new($"Scale {clusters}", $"Scaling {clusters}", $"Scaled {clusters}");

    public override OperationRequest Example(IReadOnlyList<string> clusters) => new ScaleRequest(clusters[0], Nodes: 5);

    public override OperationDraft Draft(ScaleRequest request, ObservedState world)
    {
        var nodes = request.Nodes;
        if (nodes is < MinNodes or > MaxNodes || nodes % 2 == 0)
        {
            var inLab = world.IsLab ? $" The lab {LabSizes}." : "";
            throw OperationRefusedException.NotPossible($"nodes must be an odd number from {MinNodes} to {MaxNodes}.{inLab}");
        }

        var cluster = world.Cluster(request.Cluster);
        var marks = request.Marks ?? ImmutableDictionary<string, string>.Empty.Add(Before, $"{cluster.Rec?.Nodes}");
        var isFinal = !world.CanRemoveNodes && nodes > Quorum.Of(cluster).Size;
        var unconfirmed = OperationRefusal.Unconfirmed(
            "Cannot be undone", $"Scaling {cluster.Name} up cannot be undone.", cluster.Name, request.Confirm, "scale it anyway");
        return new(
            [cluster.Name], [.. Steps(cluster, nodes, NodesBefore(marks))], Plan(cluster, nodes, isFinal, world),
            Guard(cluster, nodes, world) ?? (isFinal ? unconfirmed : null))
        {
            Marks = marks,
        };
    }

    public override bool IsInEffect(OperationView view, OperationOrigin origin, ObservedState world) =>
        view.Clusters.Any(cluster => world.Cluster(cluster).Rec?.Nodes == ((ScaleRequest)origin.Request).Nodes);

    public override OperationRequest Undo(OperationView view, OperationOrigin origin, ObservedState world) =>
        view.Clusters is not [var only] || NodesBefore(origin.Marks) is not { } nodes
            ? throw OperationRefusedException.NotPossible("The previous number of nodes is not known.")
        : world.CanRemoveNodes || nodes > world.Cluster(only).Rec?.Nodes ? new ScaleRequest(only, nodes)
        : throw OperationRefusedException.NotPossible("Redis Enterprise for Kubernetes does not support removing nodes.");

    protected override string Success(OperationView view, string time) => $"Scaled in {time}.";

    private static int? NodesBefore(ImmutableDictionary<string, string> marks) =>
        int.TryParse(marks.GetValueOrDefault(Before), CultureInfo.InvariantCulture, out var nodes) ? nodes : null;

    private static OperationRefusal? Guard(ClusterSnapshot cluster, int nodes, ObservedState world) => cluster switch
    {
        { Connected: false } => BreakGuard.Unreachable(cluster),
        { Rec: null } => BreakGuard.NoRec(cluster),
        { Rec.IsRecovering: true } => OperationRefusal.Conflict("Not running", $"{cluster.Name} is in recovery. Scale it afterwards."),
        { Rec.State: not "Running" } => OperationRefusal.Conflict(
            "Not running", $"{cluster.Name} is in state {BreakGuard.StateOf(cluster)}. Scale it once it is Running."),
        // Going back to the actual size is the cure for a size that was rejected.
        { Rec.SpecStatus: "Invalid" } when nodes != Quorum.Of(cluster).Size => OperationRefusal.Conflict(
            "Invalid spec", $"The operator rejects the spec of {cluster.Name}. Fix that first: {NodeLoss.DescribeLine(cluster)}"),
        _ when nodes < Quorum.Of(cluster).Size && !world.CanRemoveNodes => OperationRefusal.NotPossible(
            $"{cluster.Name} has {Quorum.Of(cluster).Size} nodes. Redis Enterprise for Kubernetes does not support removing nodes."),
        _ => null,
    };

    private static IEnumerable<OperationStep> Steps(ClusterSnapshot cluster, int nodes, int? before)
    {
        var (name, rec) = (cluster.Name, cluster.Rec?.Name ?? cluster.Name);
        yield return new(name, "patch-nodes", $"{name}: patch spec.nodes", cluster.PatchLine("rec", rec, $"spec: {{nodes: {nodes}}}"))
        {
            Needs = AccessNeeds.PatchRec(rec),
            Act = async (context, _) =>
            {
                if (context.World.Cluster(name).Rec?.Nodes == nodes)
                {
                    return StepProgress.Skipped($"already {nodes}");
                }

                // An aborted request could still arrive after the rollback.
                await context.Commands.Rec.ScaleAsync(nodes, CancellationToken.None);
                return StepProgress.Accepted;
            },
            Rollback = async (context, ct) =>
            {
                // Once the operator has added pods, the old size would ask it to remove nodes.
                var now = await context.CatchUpWithRecAsync(name, ct);
                if (before == nodes || now.Rec?.Nodes != nodes || Quorum.Of(now).Pods.Length > (before ?? MinNodes))
                {
                    return null;
                }
                await context.Commands.Rec.ScaleAsync(before, ct);
                return $"spec.nodes is back at {before ?? MinNodes}";
            },
        };
        yield return new(name, "nodes-ready", $"{name}: {nodes} nodes ready")
        {
            Check = (world, _) => Check(world.Cluster(name), nodes, cluster.Rec?.Generation, world.IsLab),
            Obstacle = Obstacles.Pods(name),
        };
    }

    /// <param name="generation">The rec's generation before the patch.</param>
    private static StepProgress Check(ClusterSnapshot cluster, int nodes, long? generation, bool isLab)
    {
        if (cluster.Rec?.Generation > generation && cluster.Rec!.Nodes != nodes)
        {
            return StepProgress.Reverted("spec.nodes", cluster.Name);
        }

        var quorum = Quorum.Of(cluster);
        if (quorum.Pods.Length == nodes && quorum.Ready == nodes)
        {
            return StepProgress.Seen;
        }
        if (quorum.Pods.Length != nodes && cluster.Rec is { SpecStatus: "Invalid" } rec && rec.Nodes == nodes)
        {
            var why = isLab && nodes > MaxLabNodes ? $", because the lab {LabSizes}" : "";
            return StepProgress.Failed($"the operator rejects {nodes} nodes{why}");
        }
        return StepProgress.Goes($"{quorum.Ready} of {nodes} ready");
    }

    private static ImmutableArray<PlanLine> Plan(ClusterSnapshot cluster, int nodes, bool isFinal, ObservedState world)
    {
        var now = cluster.Rec?.Nodes;
        if (world.IsLab && nodes > MaxLabNodes)
        {
            return [PlanLine.Warning($"the lab {LabSizes}. The scale will fail, and change nothing.")];
        }
        if (now == nodes)
        {
            return [$"Nothing to do: {cluster.Name} already has {nodes} nodes."];
        }

        var from = now is null ? "" : $"from {now} ";
        var database = world.Serves(cluster.Name) ? $" {cluster.Database} keeps serving." : "";
        return
        [
            $"Scales {cluster.Name} {from}to {nodes} nodes.{database}",
            $"Afterwards, {nodes / 2} of {nodes} nodes may fail without a loss of quorum.",
            .. PlanLine.If(isFinal, PlanLine.Warning(
                "this is final and cannot be undone, not even by a reset. Redis Enterprise for Kubernetes cannot remove nodes, and "
                    + "each one needs its own Kubernetes node and volume.")),
        ];
    }
}

internal sealed record ScaleRequest(
    [Description(OperationField.Cluster)] string Cluster,
    [Description($"an odd number from 3 to 9. The lab {ScaleKind.LabSizes}.")] int Nodes,
    [Description(OperationField.Confirm)] string? Confirm = null) : OperationRequest, IConfirmable;
