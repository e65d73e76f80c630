using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Chaos;

namespace DemoApp.Features.Operations.Kinds.Faults;

/// <summary>Explains what active faults mean for a repair, which recovers a database but cannot fix the network.</summary>
internal static class FaultAdvice
{
    public static string NotRemoved(ClusterSnapshot cluster, IReadOnlyCollection<ChaosName> stuck) =>
        $"Chaos Mesh did not remove the fault {Wording.List(stuck.Select(one => one.Name))} in {cluster.Name}, so it may still be active. "
            + $"To see why: {cluster.Line(["describe", .. stuck.Select(one => $"{one}")])}";

    /// <summary>Returns why a repair cannot bring testdb back, or null if no fault prevents it.</summary>
    public static OperationRefusal? RepairRefusal(ClusterSnapshot cluster) => NetworkFaults.FindBlocking(cluster) is { } chaos
        ? OperationRefusal.Conflict(
            "Network fault",
            $"The network fault {chaos.Name} cuts off {Wording.Database(cluster)}, and a repair cannot fix that. End the fault first: "
                + EndFaultKind.Command(cluster, [chaos.Name]))
        : null;

    /// <summary>Makes a step that waits for the database fail at once if a fault keeps it from responding.</summary>
    public static OperationStep FailIfBlocked(OperationStep wait) => wait with
    {
        Check = (world, underWay) => !world.Serves(wait.Lane) && RepairRefusal(world.Cluster(wait.Lane)) is { } refusal
            ? StepProgress.Failed(refusal.Detail) : wait.Check!(world, underWay),
    };

    /// <summary>Names the active faults that outlast a repair of the cluster: its own, and other clusters' faults on replication.</summary>
    public static IEnumerable<PlanLine> RepairWarnings(ClusterSnapshot cluster, ObservedState world)
    {
        var address = cluster.ReplicationAddress ?? cluster.Name;
        return from other in world.Clusters
               from chaos in other.Chaos.Faults
               let affectsCluster = other.Name == cluster.Name || chaos.ExternalTargets.Contains(address)
               where chaos.IsInjected && affectsCluster
               select PlanLine.Warning($"the network fault {chaos.Name} in {other.Name} stays active. A repair does not end it.");
    }
}
