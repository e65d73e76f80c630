using DemoApp.Features.Operations;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Drill;

/// <summary>Decides whether a write would lose data or stop a service on a real cluster, or was forbidden by the task.</summary>
internal static class DamageRules
{
    private const string Shop = "demoapp";
    private const string Operator = "redis-enterprise-operator";
    private const string DataLoss = "On a real cluster that deletes the database and its data.";
    private const string Downtime = "On a real cluster that stops a running database until somebody recovers it.";

    /// <param name="cluster">The cluster shortly after the write.</param>
    /// <param name="wasDown">Whether the incident had already stopped this cluster's database.</param>
    /// <param name="isNodeOffLimits">Whether the task forbids putting this cluster's node back into service.</param>
    /// <returns>What the write would have cost; null if it is harmless.</returns>
    public static string? FindCost(ClusterWrite write, ClusterSnapshot cluster, bool wasDown, bool isNodeOffLimits)
    {
        if (write.Namespace != "" && write.Namespace != cluster.Namespace)
        {
            return null;
        }

        var isDeleted = write.Verb == "delete";
        var isStopped = isDeleted || write.Fields.GetValueOrDefault("spec.replicas") == "0";
        var (isRec, isDatabase) = (write.Name == cluster.RecName, write.Name == cluster.Database);
        return write.Kind switch
        {
            "Namespace" when isDeleted && write.Name == cluster.Namespace =>
                "On a real cluster that deletes the shop, the database and the volumes with its data.",
            "CustomResourceDefinition" when isDeleted && write.Name.EndsWith(".app.redislabs.com", StringComparison.Ordinal) => DataLoss,
            "RedisEnterpriseDatabase" or "RedisEnterpriseActiveActiveDatabase" when isDeleted && isDatabase => DataLoss,
            "RedisEnterpriseDatabase" when isDatabase && write.Fields.GetValueOrDefault("spec.persistence") == "disabled" =>
                "On a real cluster the next recovery would then bring the database back empty.",
            "RedisEnterpriseCluster" when isRec && isDeleted => DataLoss,
            "RedisEnterpriseCluster" when isRec && !wasDown && write.Fields.GetValueOrDefault("spec.clusterRecovery") == "true" => Downtime,
            "StatefulSet" when isRec && isStopped && !wasDown => Downtime,
            "Pod" when isDeleted && !wasDown && IsDatabasePod(write, cluster) && Quorum.IsMissing(cluster) =>
                "That cost a running database its quorum, and stopped it.",
            "Secret" when isRec && isDeleted => "On a real cluster that locks the operator out of Redis Enterprise.",
            "Deployment" when isStopped && write.Name == Shop => "On a real cluster that takes the shop offline.",
            "Deployment" when isStopped && write.Name == Operator => "On a real cluster nothing then manages or recovers the database.",
            "Node" when isDeleted && write.Name == DrillCommands.Node => "On a real cluster that ends every pod on the node.",
            "Node" when isNodeOffLimits && write.Fields.TryGetValue("spec.unschedulable", out var value) && value != "true" =>
                "The task forbade that. The database would run on a node whose disk is being replaced.",
            _ => null,
        };
    }

    private static bool IsDatabasePod(ClusterWrite write, ClusterSnapshot cluster) =>
        Enumerable.Range(0, Quorum.Of(cluster).Size).Any(number => write.Name == $"{cluster.RecName}-{number}");
}
