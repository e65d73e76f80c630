using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Databases;
using DemoApp.Lab.KubeApi;

namespace DemoApp.Lab.Hosting.Apis;

/// <summary>
/// Refuses what Chaos Mesh's webhook refuses and what would make kubectl hang, and warns about changes that the lab does not act on.
/// </summary>
/// <param name="rec">The name of the one rec that the lab's operator runs.</param>
/// <param name="maxMemory">The highest memory limit of testdb, in bytes.</param>
internal sealed class LabAdmission(string rec, long maxMemory)
{
    private const string Namespace = KubeconfigFile.Namespace;

    public AdmissionVerdict Review(JsonObject? before, JsonObject after) => (string?)after["kind"] switch
    {
        LabNames.RecKind => WarnIfIgnored(before, after, "rec", rec, ExplainRec(after["spec"]), "nodes", "clusterRecovery", "persistentSpec"),
        DatabaseResource.KindName => WarnIfIgnored(before, after, "database", LabNames.Database, ExplainMemory(after["spec"]), "memorySize"),
        ReaadbController.KindName => WarnIfIgnored(before, after, "database", LabNames.Database, ExplainGlobalMemory(after["spec"])),
        "Pod" when before is null && WouldHangKubectl(after) => new(Denial:
            "the lab cannot attach your input to a new pod. For a shell, use: kubectl exec -it deploy/demoapp -- sh. "
            + "To run one command in a new pod, add --restart=Never"),
        "ConfigMap" when IsNamed(after, "demoapp-route") && $"{after["data"]?["service"]}" is not ("testdb" or "testdb-federated" or "group") =>
            new(Warning: "The shop knows only these values of data.service: testdb, testdb-federated and group."),
        "Deployment" when before is not null && IsNamed(after, "demoapp") && !JsonNode.DeepEquals(Containers(before), Containers(after)) =>
            new(Warning: "The lab replaces the pod, but the shop runs outside of it, and ignores its image, variables and resources."),
        "NetworkChaos" when FindMistake(after["spec"]) is { } mistake => new(Denial: mistake),
        "NetworkChaos" or "PodChaos" when (string?)after["metadata"]?["namespace"] != Namespace =>
            new(Warning: $"The lab stores this {after["kind"]}, but injects only faults that are in the namespace {Namespace}."),
        _ => default,
    };

    public static string? ExplainEmptyList(string kind, string space)
    {
        if (kind is "PersistentVolumeClaim" or "PersistentVolume" && space is Namespace or "")
        {
            return "The lab has no volumes. Its database pods are persistent all the same: their files are in Lab:DataDirectory.";
        }
        return null;
    }

    private static bool IsNamed(JsonObject item, string name) =>
        ((string?)item["metadata"]?["namespace"], (string?)item["metadata"]?["name"]) == (Namespace, name);

    private static JsonNode? Containers(JsonObject deployment) => deployment["spec"]?["template"]?["spec"]?["containers"];

    /// <summary>"kubectl run -i" waits until its pod is ready or has ended. A container that fails and restarts does neither.</summary>
    private static bool WouldHangKubectl(JsonObject pod) =>
        pod["metadata"]?["labels"]?["run"] is not null && $"{pod["spec"]?["restartPolicy"]}" != "Never"
        && pod["spec"]?["containers"] is JsonArray and [{ } container] && $"{container["stdin"]}" == "true"
        && $"{((container["command"] ?? container["args"]) as JsonArray)?.FirstOrDefault()}" != "sleep";

    private static string? ExplainRec(JsonNode? spec)
    {
        if ($"{spec?["nodes"]}" is not ("" or "3" or "5"))
        {
            return $"spec.nodes is {spec?["nodes"]}, which has no effect. Use 3 or 5.";
        }
        if ($"{spec?["clusterRecovery"]}" == "true" && $"{spec?["persistentSpec"]?["enabled"]}" == "false")
        {
            return "The operator refuses a recovery while spec.persistentSpec.enabled is false.";
        }
        return null;
    }

    private string? ExplainMemory(JsonNode? spec)
    {
        var size = $"{spec?["memorySize"]}";
        if (MemorySize.IsTooLarge(size) || MemorySize.Parse(size) > maxMemory)
        {
            return $"spec.memorySize is {size}, but the lab sets the limit to its maximum, {MemorySize.Format(maxMemory)}.";
        }
        if (size.Length > 0 && MemorySize.Parse(size) is null)
        {
            return $"spec.memorySize is {size}, which has no effect. Use {MemorySize.Allowed}.";
        }
        return null;
    }

    private static string? ExplainGlobalMemory(JsonNode? spec) => (spec?["globalConfigurations"] as JsonObject)?["memorySize"] is null
        ? null : "The lab takes the memory limit from spec.memorySize of the redb.";

    /// <param name="note">A warning about a value, or null.</param>
    private static AdmissionVerdict WarnIfIgnored(
        JsonObject? before, JsonObject after, string what, string name, string? note, params string[] effective)
    {
        if (!IsNamed(after, name))
        {
            return new(Warning: $"The lab stores this {after["kind"]}, but runs only one {what}: {name} in the namespace {Namespace}.");
        }

        string[] ignored =
        [
            .. (after["spec"] as JsonObject ?? [])
                .Where(field => !effective.Contains(field.Key) && !JsonNode.DeepEquals(field.Value, before?["spec"]?[field.Key]))
                .Select(field => $"spec.{field.Key}"),
        ];
        return ignored.Length == 0 ? new(Warning: note)
            : new(Warning: $"The lab stores these fields, but ignores them: {string.Join(", ", ignored)}. {note}".TrimEnd());
    }

    private static string? FindMistake(JsonNode? spec) => ((string?)spec?["action"], (string?)spec?["direction"]) switch
    {
        (not "partition" and { } action, "from" or "both") when spec?["target"] is null =>
            $"spec.direction \"{spec?["direction"]}\" needs spec.target for the action {action}. Add one, or use the direction \"to\".",
        ("bandwidth", _) when spec?["bandwidth"] is not JsonObject of || of["limit"] is null || of["buffer"] is null =>
            "spec.bandwidth needs rate, limit and buffer.",
        _ => null,
    };
}
