using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Decides when a cluster must not be broken, and when its name has to be typed first.</summary>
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
    /// <see cref="Unconfirmed"/> asks if it is not.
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

    /// <summary>Asks for a name before a rec in <c>Error</c>, or the last healthy cluster, goes down.</summary>
    public static OperationRefusal? Unconfirmed(ImmutableArray<ClusterSnapshot> asked, string? confirm, ObservedState world)
    {
        if (asked.FirstOrDefault(cluster => NodeLoss.IsInError(cluster) && !NodeLoss.IsLost(cluster, world)) is { } ill
            && ill.Name != confirm)
        {
            return OperationRefusal.Unconfirmed(
                "Majority not lost", $"{NodeLoss.DescribeError(ill, world)}. It may need no recovery.", ill.Name, confirm,
                "delete its pods anyway");
        }

        return UnconfirmedLast([.. asked.Select(cluster => cluster.Name)], confirm, world);
    }

    /// <summary>Asks for a name before the last healthy cluster goes down. Without a healthy one, the last that serves counts.</summary>
    public static OperationRefusal? UnconfirmedLast(string[] asked, string? confirm, ObservedState world)
    {
        var healthy = world.Clusters.Where(world.IsAvailable).ToArray();
        var (left, what) = healthy.Length > 0 ? (healthy, "healthy cluster") : (ImpactSummary.Left([], world), "cluster that serves");
        if (left.LastOrDefault(cluster => asked.Contains(cluster.Name)) is not { } last
            || left.Any(cluster => !ImpactSummary.IsHit(cluster, asked, world)))
        {
            return null;
        }

        // A plan shows the impact beside the risk, so only the refusal's own text repeats it.
        var risk = $"{last.Name} is the last {what}.";
        var refusal = OperationRefusal.Unconfirmed(
            "Last healthy cluster", $"{risk} {ImpactSummary.Of(asked, world)}", last.Name, confirm, "break it anyway");
        return refusal is null ? null : refusal with { Risk = risk };
    }

    /// <summary>Refuses an operation if the API server of one of its clusters is unreachable.</summary>
    public static OperationRefusal? AnyUnreachable(IEnumerable<ClusterSnapshot> clusters) =>
        clusters.Where(cluster => !cluster.Connected).Select(Unreachable).FirstOrDefault();

    private static OperationRefusal Unrecoverable(string title, ClusterSnapshot cluster, string why) =>
        OperationRefusal.Conflict(title, $"{cluster.Name} might not come back from a recovery: {why}");
}
