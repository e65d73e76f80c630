using DemoApp.Kubernetes;

namespace DemoApp.Features.Drill;

/// <summary>Describes what a person changed in a cluster between two observations. It leaves out what the operator did.</summary>
internal static class ClusterChanges
{
    public static IEnumerable<string> Between(ClusterSnapshot before, ClusterSnapshot after)
    {
        // In a fast lab the whole recovery may pass between two observations.
        if (before.Rec is { IsRecovering: false } && (after.Rec is { IsRecovering: true } || (IsLost(before) && !IsLost(after))))
        {
            yield return $"set spec.clusterRecovery on rec/{after.RecName}";
        }
        else if (before.Rec?.Nodes != after.Rec?.Nodes)
        {
            yield return $"set spec.nodes of rec/{after.RecName} to {after.Rec?.Nodes}";
        }
        else if (before.Rec is { IsRecovering: false, State: not RecSnapshot.RollingUpdate })
        {
            foreach (var pod in before.Pods.Where(pod => IsAlive(pod) && !after.Pods.Any(now => now.Uid == pod.Uid && IsAlive(now))))
            {
                yield return $"deleted pod/{pod.Name}";
            }
        }

        foreach (var change in Objects(after).Except(Objects(before)).Select(name => $"created {name}")
            .Concat(Objects(before).Except(Objects(after)).Select(name => $"deleted {name}")))
        {
            yield return change;
        }
        foreach (var chaos in after.Chaos.Faults.Where(
            chaos => chaos is { HasEnded: true, IsDeleted: false } && before.Chaos.Find(chaos.Name) is { HasEnded: false }))
        {
            yield return $"stopped networkchaos/{chaos.Name}";
        }
        if (before.Route != after.Route)
        {
            yield return $"set the route in configmap/{ClusterConfig.RouteMap} to {after.Route}";
        }
    }

    public static IEnumerable<string> Between(UnwatchedFields before, UnwatchedFields after, ClusterSnapshot cluster)
    {
        if (before.MemorySize != after.MemorySize)
        {
            yield return $"set spec.memorySize of redb/{cluster.Database} to {after.MemorySize ?? "its default"}";
        }
        if (before.DatabaseStatus == "recovery" && after.DatabaseStatus == "active")
        {
            yield return $"recovered {cluster.Database} with rladmin";
        }
        if (before.IsCordoned != after.IsCordoned)
        {
            yield return $"{(after.IsCordoned ? "cordoned" : "uncordoned")} node/{DrillCommands.Node}";
        }
        foreach (var (key, value) in after.ServiceLabels.Except(before.ServiceLabels))
        {
            yield return $"labelled service/{cluster.Service} with {key}={value}";
        }
        foreach (var key in before.ServiceLabels.Keys.Except(after.ServiceLabels.Keys))
        {
            yield return $"removed the label {key} from service/{cluster.Service}";
        }
    }

    private static bool IsLost(ClusterSnapshot cluster) => cluster.Rec is null or { State: "Error" };

    private static bool IsAlive(PodSnapshot pod) => pod.Status != "Terminating";

    private static IEnumerable<string> Objects(ClusterSnapshot cluster) =>
    [
        .. cluster.Chaos.Faults.Where(chaos => !chaos.IsDeleted).Select(chaos => $"networkchaos/{chaos.Name}"),
        .. cluster.FederatedUid is null ? [] : (string[])[$"service/{ClusterConfig.Federated}"],
    ];
}
