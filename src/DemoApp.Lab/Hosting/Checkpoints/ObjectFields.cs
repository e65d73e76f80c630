using System.Text.Json.Nodes;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>Tells what people declare in an object from what the cluster and DemoApp maintain.</summary>
internal static class ObjectFields
{
    private static readonly string[] DeclaredMetadata = ["name", "namespace", "labels", "annotations", "finalizers"];

    public static string Text(this JsonObject item, string metadataField) => $"{item["metadata"]?[metadataField]}";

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

    /// <summary>Returns the value of each field by its dotted path. A list counts as one value.</summary>
    public static IEnumerable<KeyValuePair<string, string?>> Flatten(JsonObject item, string prefix = "") =>
        item.SelectMany(field => field.Value switch
        {
            JsonObject child => Flatten(child, $"{prefix}{field.Key}."),
            JsonArray list => [new(prefix + field.Key, list.ToJsonString())],
            var value => [new(prefix + field.Key, value?.ToString())],
        });
}
