using System.Collections.Immutable;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>What may not be broken.</summary>
internal static class BreakGuard
{
    /// <summary>Null: nothing of the cluster itself forbids it.</summary>
    public static OperationRefusal? OfCluster(ClusterSnapshot cluster) => cluster switch
    {
        { Connected: false } => Unreachable(cluster),
        { Rec: null } => OperationRefusal.Conflict("No rec", $"{cluster.Name} has no rec to put into recovery."),
        { Rec: { ClusterRecovery: true } or { State: "RecoveryReset" or "RecoveringFirstPod" or "Initializing" } } =>
            OperationRefusal.Conflict(
            "Already in recovery", $"{cluster.Name} is already in recovery: its rec is {cluster.Rec.State ?? "without a state"}."),
        _ => null,
    };

    /// <summary>
    /// What would keep a cluster from coming back out of a recovery; null: nothing that is seen. One in <c>Error</c> is not broken by a
    /// recovery but mended, where its majority is lost; where it is not, <see cref="Unconfirmed"/> asks.
    /// </summary>
    public static OperationRefusal? OfRecovery(ClusterSnapshot cluster) => OfCluster(cluster) ?? (cluster switch
    {
        { Rec.IsPersistent: false } => Never(
            "No volumes", cluster, "spec.persistentSpec.enabled is false, so its nodes have no data to recover from."),
        { Rec.License: { Length: > 0 } license } when !license.Equals("Valid", StringComparison.OrdinalIgnoreCase) => Never(
            "No valid licence", cluster, $"its licence is {license}, which can block a recovery. Renew it first."),
        { Rec.State: RecSnapshot.RollingUpdate } => Never(
            "Rolling update", cluster, "its operator is replacing the pods one by one. Wait until the rec is Running."),
        { Rec.State: not "Running" } when !NodeLoss.IsInError(cluster) => Never(
            "Not running", cluster, $"its rec is {cluster.Rec.State ?? "without a state"}. Wait until it is Running."),
        _ => null,
    });

    public static OperationRefusal Unreachable(ClusterSnapshot cluster) => OperationRefusal.Conflict(
        "Cluster not reachable",
        $"The API server of {cluster.Name} does not answer ({cluster.Error ?? "not asked yet"}). Try again once it does.");

    /// <summary>A cluster whose name has to be typed first, and why; null: none, or it was typed.</summary>
    public static (string Name, OperationRefusal Why)? Unconfirmed(
        ImmutableArray<ClusterSnapshot> asked, string? confirm, ObservedState world)
    {
        if (asked.FirstOrDefault(cluster => NodeLoss.IsInError(cluster) && !NodeLoss.IsLost(cluster, world)) is { } kept && kept.Name != confirm)
        {
            return (kept.Name, OperationRefusal.Conflict(
                "Majority not lost", $"{NodeLoss.Found(kept, world)}. To delete its pods anyway, type its name: {kept.Name}."));
        }
        return NameToConfirm(asked, confirm, world) is { } last ? (last, LastHealthy(last, confirm, asked, world)) : null;
    }

    private static OperationRefusal Never(string title, ClusterSnapshot cluster, string why) =>
        OperationRefusal.Conflict(title, $"{cluster.Name} might not come back from a recovery: {why}");

    /// <summary>The last healthy cluster, when it is among those asked for and its name was not typed; else null.</summary>
    private static string? NameToConfirm(ImmutableArray<ClusterSnapshot> asked, string? confirm, ObservedState world)
    {
        var healthy = world.Clusters.Where(world.IsHealthy).Select(cluster => cluster.Name).ToArray();
        var last = healthy.Except(asked.Select(cluster => cluster.Name)).Any() ? null : healthy.LastOrDefault();
        return confirm == last ? null : last;
    }

    private static OperationRefusal LastHealthy(
        string last, string? confirm, ImmutableArray<ClusterSnapshot> asked, ObservedState world)
    {
        var wrong = string.IsNullOrEmpty(confirm) ? "" : $" '{confirm}' is not its name.";
        return OperationRefusal.Conflict(
            "Last healthy cluster",
            $"{last} is the last healthy cluster. {ImpactSummary.Of(asked.Select(cluster => cluster.Name), world)}{wrong} To break it anyway, "
                + $"type its name: {last}.");
    }
}
