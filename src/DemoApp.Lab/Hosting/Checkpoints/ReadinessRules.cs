using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Databases;
using DemoApp.Lab.Controllers.Rec;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>Decides from an object's status whether its controller has brought it up as in a new lab.</summary>
internal static class ReadinessRules
{
    private static readonly string Nodes = $"{RecSpec.DefaultNodes}";

    public static bool IsReady(JsonObject item) => item.Kind() switch
    {
        "Deployment" => IsRolledOut(item, "1"),
        "StatefulSet" => IsRolledOut(item, Nodes),
        "Pod" when item.Label(LabNames.RoleLabel) == LabNames.NodeRole => item.IsReadyPod() && !item.IsDeleting(),
        LabNames.RecKind => (item.Status("state"), item.Status("nodes")) == ("Running", Nodes) && !IsRecoveryRequested(item),
        DatabaseResource.KindName => item.Status("status") == "active",
        ReaadbController.KindName => item.Status("replicationStatus") == "up",
        _ => true,
    };

    private static bool IsRecoveryRequested(JsonObject rec) => $"{rec["spec"]?["clusterRecovery"]}" == "true";

    private static bool IsRolledOut(JsonObject workload, string pods)
    {
        string[] counts = [workload.Status("replicas"), workload.Status("updatedReplicas"), workload.Status("readyReplicas")];
        return workload.Status("observedGeneration") == workload.Text("generation") && counts.All(count => count == pods);
    }
}
