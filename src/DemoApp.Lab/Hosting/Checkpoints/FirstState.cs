using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Meshes;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>The baseline of the lab's reset in one cluster: the lab's objects as they began, and the users' as they are.</summary>
/// <param name="listFirstObjects">Called when the first reset needs the objects, so that the lab's start does not wait for it.</param>
internal sealed class FirstState(ClusterContext cluster, bool hasCalico, Func<Dictionary<string, JsonObject>> listFirstObjects)
{
    public const string FederationLabel = "federation";

    private static readonly string[] StatefulSetLabels =
        ["controller-revision-hash", "statefulset.kubernetes.io/pod-name", "apps.kubernetes.io/pod-index"];

    /// <summary>The fields of the database's Service with which DemoApp and the handout federate it.</summary>
    private static readonly string[][] FederationFields =
    [
        ["metadata", "labels", FederationLabel],
        ["metadata", "labels", LinkerdMesh.MemberLabel],
        ["metadata", "annotations", "demoapp/label"],
    ];

    /// <summary>A JsonObject is not safe for several threads, so each pass parses its own.</summary>
    private readonly Lazy<string> firstObjects = new(() => JsonSerializer.Serialize(listFirstObjects()));

    public string ServicePath => $"api/v1/namespaces/{cluster.Namespace}/services/{cluster.Database}";

    private string RoutePath => $"api/v1/namespaces/{cluster.Namespace}/configmaps/demoapp-route";

    /// <param name="keepsOutage">Whether the faults, the route and the federation stay, because the shop may still depend on them.</param>
    /// <param name="keepsLabel">Whether a user's own Service selects the database's Service by <see cref="FederationLabel"/>.</param>
    public Baseline CreateBaseline(IReadOnlyDictionary<string, JsonObject> current, bool keepsOutage, bool keepsLabel)
    {
        var objects = JsonSerializer.Deserialize<Dictionary<string, JsonObject>>(firstObjects.Value)!;
        if (keepsOutage)
        {
            KeepFailoverFields(objects, current);
        }
        else if (keepsLabel)
        {
            Keep(objects, current, ServicePath, ["metadata", "labels", FederationLabel]);
        }

        var owners = new OwnerTree(current);
        var obstacles = ObstacleRules.Find(cluster, hasCalico, objects, current, owners);
        foreach (var (path, pod) in current.Where(item => item.Value.Kind() == "Pod" && objects.ContainsKey(owners.FindRoot(item.Key))))
        {
            objects[path] = WithFirstLabels(pod, owners.FindOwner(path)!, objects);
        }

        return new(objects, (path, item) => obstacles.GetValueOrDefault(path) ?? (keepsOutage ? null : ObstacleRules.FindInOutage(item)));

        JsonObject WithFirstLabels(JsonObject pod, string owner, Dictionary<string, JsonObject> first)
        {
            var template = (first.GetValueOrDefault(owner) ?? current[owner])["spec"]?["template"]?["metadata"];
            var wanted = (JsonObject)pod.DeepClone();
            wanted["metadata"]!["labels"] = template?["labels"]?.DeepClone();
            wanted["metadata"]!.AsObject().Remove("finalizers");
            Array.ForEach(StatefulSetLabels, label => wanted.CopyField(pod, ["metadata", "labels", label]));
            return wanted;
        }
    }

    /// <summary>Returns a drill's baseline that leaves the shop's route, the federated Service and its label as they are.</summary>
    public Baseline KeepFailover(Baseline baseline, IReadOnlyDictionary<string, JsonObject> current)
    {
        KeepFailoverFields(baseline.Objects, current);
        return baseline with { WhyDelete = (path, item) => ObstacleRules.HasFederatedName(item) ? null : baseline.WhyDelete(path, item) };
    }

    private static void Keep(
        IReadOnlyDictionary<string, JsonObject> wanted, IReadOnlyDictionary<string, JsonObject> current, string path, string[] field)
    {
        if (current.TryGetValue(path, out var item))
        {
            wanted.GetValueOrDefault(path)?.CopyField(item, field);
        }
    }

    private void KeepFailoverFields(IReadOnlyDictionary<string, JsonObject> wanted, IReadOnlyDictionary<string, JsonObject> current)
    {
        Keep(wanted, current, RoutePath, ["data", "service"]);
        Array.ForEach(FederationFields, field => Keep(wanted, current, ServicePath, field));
    }
}
