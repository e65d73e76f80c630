using System.Text.Json.Nodes;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>Tells what people declare in an object from what the cluster and DemoApp maintain.</summary>
internal static class ObjectFields
{
    private const int MaxNamedFields = 3;

    private static readonly string[] DeclaredMetadata = ["name", "namespace", "labels", "annotations", "finalizers"];

    public static string Text(this JsonObject item, string metadataField) => $"{item["metadata"]?[metadataField]}";

    public static string Kind(this JsonObject item) => $"{item["kind"]}";

    public static string? Label(this JsonObject item, string key) => item["metadata"]?["labels"]?[key]?.ToString();

    public static string Status(this JsonObject item, string field) => $"{(item["status"] as JsonObject)?[field]}";

    public static bool IsReadyPod(this JsonObject pod) =>
        (pod["status"]?["conditions"] as JsonArray ?? []).Any(condition => $"{condition?["type"]}={condition?["status"]}" == "Ready=True");

    /// <summary>DemoApp's manifests have this label, also when a person applies them.</summary>
    public static bool IsDemoApps(this JsonObject item) => item.Label("app.kubernetes.io/managed-by") == "demoapp";

    /// <summary>A controller keeps a derived object up to date, and creates it again.</summary>
    public static bool IsDerived(this JsonObject item) => item.Kind() switch
    {
        "Endpoints" or "EndpointSlice" => true,
        "Pod" or "ReplicaSet" or "ControllerRevision" or "ConfigMap" => item.IsOwned(),
        _ => false,
    };

    public static bool IsDeleting(this JsonObject item) => item["metadata"]?["deletionTimestamp"] is not null;

    public static bool IsOwned(this JsonObject item) => item["metadata"]?["ownerReferences"] is JsonArray { Count: > 0 };

    /// <summary>Events, leases and DemoApp's records of operations change all the time, and configure nothing.</summary>
    public static bool IsBookkeeping(this JsonObject item) =>
        $"{item["kind"]}" is "Event" or "Lease" || item["metadata"]?["labels"]?["demoapp/record"] is not null;

    /// <summary>Returns a copy without the status and the metadata that the API server sets.</summary>
    public static JsonObject ToManifest(this JsonObject item)
    {
        var manifest = (JsonObject)item.DeepClone();
        manifest.Remove("status");
        var metadata = manifest["metadata"]!.AsObject();
        foreach (var key in metadata.Select(field => field.Key).Except(DeclaredMetadata).ToArray())
        {
            metadata.Remove(key);
        }

        return manifest;
    }

    /// <summary>Gives a field the value that it has in another object, or removes it if it has none there.</summary>
    /// <param name="field">The keys that lead to it.</param>
    public static void CopyField(this JsonObject item, JsonObject source, string[] field)
    {
        var value = field.Aggregate<string, JsonNode?>(source, (node, key) => (node as JsonObject)?[key]);
        var parent = item;
        foreach (var key in field[..^1])
        {
            parent = (JsonObject)(parent[key] ??= new JsonObject());
        }

        parent.Remove(field[^1]);
        if (value is not null)
        {
            parent.Add(field[^1], value.DeepClone());
        }
    }

    /// <summary>Returns the dotted paths of the fields that differ. An empty object equals none, and a list is one field.</summary>
    public static string[] FindChanged(JsonNode? one, JsonNode? other, string path = "")
    {
        if (one is not (JsonObject or null) || other is not (JsonObject or null))
        {
            return JsonNode.DeepEquals(one, other) ? [] : [path];
        }

        var keys = (one as JsonObject ?? []).Concat(other as JsonObject ?? []).Select(field => field.Key).Distinct();
        return [.. keys.SelectMany(key => FindChanged(one?[key], other?[key], path.Length == 0 ? key : $"{path}.{key}"))];
    }

    public static string Summarize(string[] fields) =>
        string.Join(", ", fields.Take(MaxNamedFields)) + (fields.Length > MaxNamedFields ? ", …" : "");

    /// <summary>Returns the value of each field by its dotted path. A list counts as one value.</summary>
    public static IEnumerable<KeyValuePair<string, string?>> Flatten(JsonObject item, string prefix = "") =>
        item.SelectMany(field => field.Value switch
        {
            JsonObject child => Flatten(child, $"{prefix}{field.Key}."),
            JsonArray list => [new(prefix + field.Key, list.ToJsonString())],
            var value => [new(prefix + field.Key, value?.ToString())],
        });
}
