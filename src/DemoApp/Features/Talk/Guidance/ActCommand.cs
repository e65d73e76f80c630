using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Talk.Guidance;

/// <summary>
/// Chooses the commands that the stage shows in an act. They come from the steps of the act's operation, so an act that somebody has
/// played with kubectl has none: DemoApp cannot see what was typed. It is pure.
/// </summary>
internal static class ActCommand
{
    /// <returns>Null if the act has nothing to show, or the cause is hidden.</returns>
    public static ImmutableArray<TerminalLine>? Find(OutageStatus outage, ObservedState world)
    {
        if (world.IsCauseHidden || outage is not { Screen: Screen.Live or Screen.Ending, Cluster: { } name })
        {
            return null;
        }

        var cluster = world.Cluster(name);
        var lines = outage.Phase switch
        {
            OutagePhase.Breaking => DescribeBreak(cluster, world),
            // The break lasts until the operator has brought the cluster back.
            OutagePhase.Watching when cluster.Rec is { IsStartingPods: true } => DescribeBreak(cluster, world),
            OutagePhase.FailingOver => DescribeFailover(cluster, world),
            OutagePhase.Repairing or OutagePhase.Repaired => DescribeRepair(cluster, world),
            _ => [],
        };
        return lines.IsEmpty ? null : lines;
    }

    private static ImmutableArray<TerminalLine> DescribeBreak(ClusterSnapshot cluster, ObservedState world)
    {
        if (FindLatest(Intent.Fail, cluster, world) is { Kind: BreakKind } operation)
        {
            return [.. FindCommands(operation.Steps, cluster).SelectMany(CommandExcerpt.Create), .. DescribeRec(cluster)];
        }
        return cluster.Rec is { IsStartingPods: true } ? DescribeRec(cluster) : [];
    }

    private static ImmutableArray<TerminalLine> DescribeRec(ClusterSnapshot cluster)
    {
        if (cluster is not { IsCurrent: true, Rec: { State: { } state } rec })
        {
            return [];
        }

        // kubectl leaves three spaces between its columns.
        var width = Math.Max("NAME".Length, rec.Name.Length) + 3;
        return [new("$ kubectl get rec"), new($"{"NAME".PadRight(width)}STATE"), new(rec.Name.PadRight(width), state)];
    }

    private static ImmutableArray<TerminalLine> DescribeFailover(ClusterSnapshot cluster, ObservedState world)
    {
        if (FindLatest(Intent.Reroute, cluster, world) is not { Kind: FederateKind or RouteKind, Steps: var steps })
        {
            return [];
        }

        // The route is DemoApp's own plumbing, so it is shown only if the failover consists of nothing else.
        var federating = FindCommands(steps.Where(step => step.Id != $"{cluster.Name}/patch-route"), cluster);
        var commands = federating.Length > 0 ? federating : FindCommands(steps, cluster);
        return [.. commands.SelectMany(CommandExcerpt.Create)];
    }

    /// <summary>A repair may restore from disk although it has planned a resync, so what it has done replaces its plan.</summary>
    private static ImmutableArray<TerminalLine> DescribeRepair(ClusterSnapshot cluster, ObservedState world)
    {
        var steps = FindLatest(Intent.Repair, cluster, world)?.Steps ?? [];
        if (FindCommands(steps, cluster) is not [var planned, ..])
        {
            return [];
        }
        if (DatabaseRecovery.ResyncedFrom.In(steps).FirstOrDefault() is not { } sources)
        {
            return [.. CommandExcerpt.Create(planned)];
        }

        var line = DatabaseRecovery.Line(cluster, [.. world.Clusters.Where(source => sources.Contains(source.Name))]);
        var origin = sources is [] ? "its own disk" : Wording.List(sources);
        return [.. CommandExcerpt.Create(KubectlLines.SplitWithoutTarget(line)[0]), new($"# The data comes from {origin}.")];
    }

    /// <summary>Returns the cluster's latest operation with this intent, unless it has gone wrong or is of an earlier outage.</summary>
    private static Operation? FindLatest(Intent intent, ClusterSnapshot cluster, ObservedState world)
    {
        var latest = world.AllOperations.FirstOrDefault(operation =>
            operation.Kind.Intent == intent && operation.Clusters.Contains(cluster.Name));
        var beganAt = world.Diagnose(cluster.Name).Incident?.BeganAt;
        return latest switch
        {
            { IsRunning: true } => latest,
            { Status: OperationStatus.Succeeded } when latest.FinishedAt >= beganAt => latest,
            _ => null,
        };
    }

    /// <summary>A step that was skipped has run no command.</summary>
    private static string[] FindCommands(IEnumerable<OperationStepView> steps, ClusterSnapshot cluster) =>
    [
        .. from step in steps
           where step is { Command: not null, Status: not (StepStatus.Skipped or StepStatus.Failed) }
           where step.Id?.StartsWith($"{cluster.Name}/", StringComparison.Ordinal) == true
           from command in KubectlLines.SplitWithoutTarget(step.Command!)
           select command,
    ];
}
