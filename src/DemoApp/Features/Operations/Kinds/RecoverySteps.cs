using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>The steps with which a reset brings a cluster's nodes back. It starts a cluster recovery only as the last resort.</summary>
internal static class RecoverySteps
{
    public const string WaitForRunning = "wait until the rec is Running";

    private static readonly TimeSpan OperatorTimeout = TimeSpan.FromMinutes(2);

    public static string PatchLine(ClusterSnapshot cluster) => cluster.RecoveryLine(OperatingSystem.IsWindows());

    /// <summary>The timeout for the operator's first reaction to <c>spec.clusterRecovery</c>.</summary>
    public static StepTimeout OperatorReaction(ClusterSnapshot cluster) => new(
        OperatorTimeout,
        $"the operator in {cluster.Name} did not start the recovery within {Wording.Duration(OperatorTimeout)}. It may still do so later, "
            + $"unless you set spec.clusterRecovery back to false. See {NodeLoss.DescribeLine(cluster)}");

    public static IEnumerable<OperationStep> Of(ClusterSnapshot cluster, ObservedState world)
    {
        var name = cluster.Name;
        var isLost = NodeLoss.IsLost(cluster, world);
        yield return new(name, "quorum", $"{name}: wait for the quorum")
        {
            IsIdle = !NodeLoss.IsInGrace(cluster, world),
            Check = (now, _) => NodeLoss.IsInGrace(now.Cluster(name), now) && Quorum.Of(now.Cluster(name)) is var quorum
                ? StepProgress.Goes($"{quorum.Ready} of {quorum.Size} pods ready") : StepProgress.Skipped(),
        };
        yield return new(name, "patch-recovery", $"{name}: patch spec.clusterRecovery if the quorum is lost", PatchLine(cluster))
        {
            IsIdle = !isLost,
            IsConditional = NodeLoss.IsInGrace(cluster, world) || world.Breaking.Contains(name),
            Needs = AccessNeeds.PatchRec(cluster.Rec?.Name ?? name),
            Act = (context, ct) => RecoverIfLostAsync(name, context, ct),
            // The cluster stops counting as lost once the watch has seen the patch.
            Check = (now, acted) => acted && NodeLoss.IsLost(now.Cluster(name), now) ? StepProgress.Waits() : StepProgress.Skipped(),
        };
        yield return new(name, "rec-Running", $"{name}: {WaitForRunning}")
        {
            IsIdle = cluster.Rec is { IsUp: true, ClusterRecovery: false } && !isLost,
            Timeout = new(
                OperatorTimeout, $"the operator in {name} is not bringing the cluster back. See {NodeLoss.DescribeLine(cluster)}"),
            Obstacle = Obstacles.Pods(name),
            Check = (now, _) => CheckRec(now.Cluster(name), now),
        };

        var unready = $"not all pods in {name} are ready (see {cluster.Line("get", "pods")})";
        yield return new(name, "pods-ready", $"{name}: all pods are ready")
        {
            IsIdle = Quorum.Of(cluster).Pods.All(pod => pod.IsReady),
            Obstacle = Obstacles.Pods(name),
            Timeout = new(NodeLoss.Grace, unready) { Outcome = _ => StepProgress.Left(unready) },
            Check = (now, _) => Quorum.Of(now.Cluster(name)).Pods.Where(pod => !pod.IsReady).ToArray() switch
            {
                [] => StepProgress.Seen,
                var pods when pods.All(pod => now.Cluster(name).ObservedAt - pod.UnreadySince > NodeLoss.Grace) =>
                    StepProgress.Left(unready),
                var pods => StepProgress.Waits($"{pods.Length} not ready yet"),
            },
        };
    }

    /// <summary>Returns the plan's sentences about these steps; none if the cluster needs nothing.</summary>
    public static IEnumerable<PlanLine> Plan(ClusterSnapshot cluster, ObservedState world)
    {
        var (isLost, isInGrace) = (NodeLoss.IsLost(cluster, world), NodeLoss.IsInGrace(cluster, world));
        if (IsStalled(cluster, world))
        {
            return
            [
                $"{cluster.Name} is in state {BreakGuard.StateOf(cluster)}, and may never have been up. Reset waits for its operator, and "
                    + $"fails after {Wording.Duration(OperatorTimeout)} unless the cluster comes up. See {NodeLoss.DescribeLine(cluster)}",
            ];
        }

        if (!isLost && !isInGrace)
        {
            return Problem(cluster, world) is { } problem ? [$"Left unchanged: {problem}."] : [];
        }

        var missing = $"{cluster.Name} has had no quorum for {NodeLoss.MissingFor(cluster, world)!.Value.TotalSeconds:0} s";
        if (BreakGuard.OfRecovery(cluster) is { } refusal)
        {
            return [$"{missing}. Reset fails unless the quorum returns by itself, because {refusal.Detail}"];
        }
        return
        [
            isLost
                ? $"{cluster.Name} has lost its quorum. Reset starts a cluster recovery, which deletes its pods and recreates them."
                : $"{missing}. Reset waits for it. If it is still missing after {Wording.Duration(NodeLoss.Grace)}, "
                    + "or the rec reports Error with no node ready, reset starts a cluster recovery, which recreates every pod, and "
                    + "repairs the database.",
            .. DataSource.Warnings([cluster], world),
        ];
    }

    /// <summary>Returns whether the rec is down without a recovery or a lost quorum, like one that never came up.</summary>
    public static bool IsStalled(ClusterSnapshot cluster, ObservedState world) =>
        cluster.Rec is { IsUp: false, IsStartingPods: false, SpecStatus: not "Invalid" } && !NodeLoss.IsInError(cluster)
        && !world.Answers(cluster.Name);

    private static async Task<StepProgress> RecoverIfLostAsync(string name, StepContext context, CancellationToken ct)
    {
        var cluster = context.World.Cluster(name);
        if (!NodeLoss.IsLost(cluster, context.World))
        {
            return StepProgress.Skipped("not needed");
        }
        if (BreakGuard.OfRecovery(cluster) is { } refusal)
        {
            return StepProgress.Failed(refusal.Detail);
        }
        await context.Commands.Rec.RecoverAsync(ct);
        return StepProgress.Accepted;
    }

    private static StepProgress CheckRec(ClusterSnapshot cluster, ObservedState world) => cluster.Rec switch
    {
        { State: { } state } when RecSnapshot.RecoveryStates.Contains(state) => StepProgress.Goes($"it is in state {state}"),
        _ when Problem(cluster, world) is { } problem => StepProgress.Left(problem),
        { IsUp: true, ClusterRecovery: false } => StepProgress.Seen,
        _ => StepProgress.Waits("waiting for the operator"),
    };

    /// <summary>Describes what is wrong with a rec that a reset neither changes nor waits for.</summary>
    private static string? Problem(ClusterSnapshot cluster, ObservedState world) => cluster.Rec switch
    {
        { IsStartingPods: true } => null,
        _ when NodeLoss.IsInError(cluster) => NodeLoss.IsLost(cluster, world) ? null : NodeLoss.DescribeError(cluster, world),
        { SpecStatus: "Invalid" } => $"the operator rejects the spec of {cluster.Name} (see {NodeLoss.DescribeLine(cluster)})",
        null when cluster.RecDenial is { } denial => $"DemoApp cannot see the rec of {cluster.Name}, because this is {denial.Sentence}",
        null => $"no RedisEnterpriseCluster was found in {cluster.Name}",
        { IsUp: false } when world.Answers(cluster.Name) => $"{cluster.Name} is in state {BreakGuard.StateOf(cluster)}",
        _ => null,
    };
}
