using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Federation;
using DemoApp.Lab.Controllers.Pods.Nodes;
using k8s;
using k8s.Models;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>Decides which objects break the lab, or the handout's next round, although its own objects are as they began.</summary>
/// <remarks>A reset deletes no others.</remarks>
internal static class ObstacleRules
{
    /// <summary>The lab's pods need this much room on the node: five database pods, and three Deployments during a rollout.</summary>
    private const int ReservedPods = 11;

    /// <param name="first">The lab's own objects.</param>
    /// <returns>The reason for each object's deletion, by its path.</returns>
    public static Dictionary<string, string> Find(
        ClusterContext cluster, bool hasCalico, IReadOnlyDictionary<string, JsonObject> first,
        IReadOnlyDictionary<string, JsonObject> current, OwnerTree owners)
    {
        var reasons = new Dictionary<string, string>(StringComparer.Ordinal);
        var stuck = new StuckPods(current);
        var services = first.Values.Where(item => item.Kind() == "Service").ToArray();
        foreach (var (path, item) in current.Where(item => !first.ContainsKey(item.Key)))
        {
            var root = owners.FindRoot(path);
            if (first.ContainsKey(root))
            {
                Add(path, stuck.WhyDelete(path));
            }
            else if (IsUsersRoot(root))
            {
                Add(root, FindInUsersObject(item, cluster, services, hasCalico));
            }
        }

        var workloads = current.Where(item => item.Value.Kind() == "Pod" && item.Value.Status("phase") is not ("Succeeded" or "Failed"))
            .CountBy(pod => owners.FindRoot(pod.Key)).Where(pods => IsUsersRoot(pods.Key)).OrderBy(pods => pods.Value);
        var room = NodeReport.MaxPods - ReservedPods;
        foreach (var (root, pods) in workloads)
        {
            room -= pods;
            Add(root, room < 0 ? "it leaves no room on the node for the lab's pods" : null);
        }

        return reasons;

        // A root that names an owner has just lost it, and the garbage collector is about to delete it.
        bool IsUsersRoot(string root) => !first.ContainsKey(root) && !current[root].IsOwned();

        void Add(string path, string? reason)
        {
            if (reason is not null)
            {
                reasons.TryAdd(path, reason);
            }
        }
    }

    /// <summary>Returns why an object has to go once no shop depends on a failover, or null.</summary>
    public static string? FindInOutage(JsonObject item)
    {
        if (item.Kind() is "NetworkChaos" or "PodChaos" && item.Text("namespace") == KubeconfigFile.Namespace)
        {
            return "it is a fault";
        }

        return IsFederatedService(item) && item.IsDemoApps() ? "it belongs to the failover" : null;
    }

    private static string? FindInUsersObject(JsonObject item, ClusterContext cluster, JsonObject[] services, bool hasCalico)
    {
        if (item.Kind() == "Node")
        {
            return item.Label("kubernetes.io/hostname") == LabNames.Node ? $"it has the host name of {LabNames.Node}" : null;
        }

        if (item.Text("namespace") != cluster.Namespace)
        {
            return null;
        }

        return item.Kind() switch
        {
            "Pod" when Enumerable.Range(0, 5).Any(ordinal => item.Text("name") == $"{cluster.Rec}-{ordinal}") =>
                "it takes the name of a database pod",
            "Pod" when Array.Find(services, service => Selects(service, item)) is { } service =>
                $"the Service {service.Text("name")} selects it",
            "EndpointSlice" when services.Any(service => service.Text("name") == item.Label("kubernetes.io/service-name")) =>
                "it adds endpoints to a Service of the lab",
            "Service" when hasCalico && IsFederatedService(item) && !item.IsDemoApps() && !CanFederate(item) =>
                "it has the name of the federated Service, but cannot federate",
            "Job" when item.Text("name") == "clients" && item.IsDemoApps() => "it belongs to the handout's failover",
            _ => null,
        };
    }

    private static bool Selects(JsonObject service, JsonObject pod) =>
        service["spec"]!["selector"]!.AsObject().All(label => pod.Label(label.Key) == $"{label.Value}");

    /// <summary>Whether it is the federated Service, or an object of the same name, such as the Endpoints that Calico writes.</summary>
    public static bool HasFederatedName(JsonObject item) =>
        (item.Text("namespace"), item.Text("name")) == (KubeconfigFile.Namespace, "testdb-federated");

    private static bool IsFederatedService(JsonObject item) => item.Kind() == "Service" && HasFederatedName(item);

    private static bool CanFederate(JsonObject item)
    {
        var service = KubernetesJson.Deserialize<V1Service>(item.ToJsonString());
        var ports = service.Spec?.Ports ?? [];
        var hasPort = ports.Any(port => port is { Name: "redis", Port: LabNames.DatabasePort });
        return hasPort && FederatedService.Of(service) is FederatedService.By;
    }
}
