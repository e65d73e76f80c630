using System.Collections.Concurrent;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using YamlDotNet.Serialization;

namespace DemoApp.EndToEnd.Deployment.Manifests;

/// <summary>Manifests as kubectl renders them, object by object.</summary>
internal static class Rendered
{
    private static readonly ConcurrentDictionary<string, Task<ToolAnswer>> Folders = new();

    public static string Folder(string name) => Path.Combine(Repository.Root, "k8s", name);

    /// <summary>Runs kubectl once for each folder. Every caller gets its own objects, which it may change.</summary>
    public static async Task<IReadOnlyList<JsonNode>> ByKustomizeAsync(string folder)
    {
        var yaml = (await Folders.GetOrAdd(folder, _ => Tool.RunAsync("kubectl", ["kustomize", folder]))).Succeeded().Output;
        var json = new SerializerBuilder().JsonCompatible().Build();
        var reader = new DeserializerBuilder().WithAttemptingUnquotedStringTypeDeserialization().Build();
        return [.. yaml.Split("\n---\n").Select(text => JsonNode.Parse(json.Serialize(reader.Deserialize(text)!))!)];
    }

    public static IEnumerable<JsonNode> OfKind(this IEnumerable<JsonNode> objects, string kind) => objects.Where(obj => Text(obj["kind"]) == kind);

    public static string? Text(JsonNode? node) => node?.ToString();
}
