using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Decides when a cluster must not be broken. <see cref="BreakRisks"/> decides when its name has to be typed first.</summary>
internal static class BreakGuard
{
    /// <summary>Refuses a cluster that is unreachable, has no rec, or is already in recovery.</summary>
    public static OperationRefusal? OfCluster(ClusterSnapshot cluster) => cluster switch
    {
        { Connected: false } => Unreachable(cluster),
        { Rec: null } => NoRec(cluster),
        { Rec.IsRecovering: true } =>
            OperationRefusal.Conflict("Already in recovery", $"{cluster.Name} is already in recovery (state {StateOf(cluster)})."),
        { Rec.IsStartingPods: true } =>
            OperationRefusal.Conflict("Not running", $"{cluster.Name} is in state {StateOf(cluster)}. Wait until it is Running."),
        _ => null,
    };

    /// <summary>
    /// Also refuses a cluster that might not come back from a recovery. One in <c>Error</c> passes, because a recovery may be its cure;
    /// <see cref="BreakRisks"/> asks if it is not.
    /// </summary>
    public static OperationRefusal? OfRecovery(ClusterSnapshot cluster) => OfCluster(cluster) ?? (cluster switch
    {
        { Rec.IsPersistent: false } => Unrecoverable(
            "No volumes", cluster, "spec.persistentSpec.enabled is false, so its nodes have no data to recover from."),
        { Rec.License: { Length: > 0 } license } when !license.Equals("Valid", StringComparison.OrdinalIgnoreCase) => Unrecoverable(
            "No valid licence", cluster, $"its licence is {license}, which can block a recovery. Renew it first."),
        { Rec.State: RecSnapshot.RollingUpdate } => Unrecoverable(
            "Rolling update", cluster, "a rolling update is in progress. Wait until its state is Running."),
        { Rec.State: not "Running" } when !NodeLoss.IsInError(cluster) => Unrecoverable(
            "Not running", cluster, $"its state is {StateOf(cluster)}. Wait until it is Running."),
        { Rec.SpecStatus: "Invalid" } => Unrecoverable(
            "Invalid spec", cluster, $"the operator rejects its spec. Fix that first: {NodeLoss.DescribeLine(cluster)}"),
        _ => null,
    });

    public static OperationRefusal Unreachable(ClusterSnapshot cluster) => OperationRefusal.Conflict(
        "Cluster not reachable",
        $"The API server of {cluster.Name} is unreachable ({cluster.Error ?? "still connecting"}). Try again once it is back.");

    public static OperationRefusal NoRec(ClusterSnapshot cluster) => OperationRefusal.Conflict("No rec", cluster.DescribeMissingRec());

    public static string StateOf(ClusterSnapshot cluster) => cluster.Rec?.State ?? "unknown";

    /// <summary>Refuses an operation if the API server of one of its clusters is unreachable.</summary>
    public static OperationRefusal? AnyUnreachable(IEnumerable<ClusterSnapshot> clusters) =>
        clusters.Where(cluster => !cluster.Connected).Select(Unreachable).FirstOrDefault();

    private static OperationRefusal Unrecoverable(string title, ClusterSnapshot cluster, string why) =>
        OperationRefusal.Conflict(title, $"{cluster.Name} might not come back from a recovery: {why}");
}
