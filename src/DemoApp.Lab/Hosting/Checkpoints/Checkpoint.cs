using System.Net;
using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Hosting.Data;
using DemoApp.Lab.KubeApi;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>Saves the objects of one cluster to a file, and restores them through its API server. The controllers do the rest.</summary>
internal sealed class Checkpoint(string file, KubeApiServer server, ManifestSender api, DamagedFiles damaged)
{
    private const int Format = 1;

    /// <summary>The cluster sets these fields, and would refuse or undo a change.</summary>
    private static readonly (string Kind, string[] Parent, string Field)[] Maintained =
    [
        ("Deployment", ["metadata", "annotations"], "deployment.kubernetes.io/revision"),
        ("StatefulSet", ["spec"], "replicas"),
        ("Service", ["spec"], "clusterIP"),
        ("Service", ["spec"], "clusterIPs"),
        ("Pod", ["metadata", "labels"], LabNames.EndpointLabel),
    ];

    public void Save(string id) =>
        LabDirectory.WriteSecret(file, JsonSerializer.Serialize(new Content(Format, id, List()), JsonSerializerOptions.Web));

    /// <summary>Makes one pass over the objects. Deletions take time and objects depend on each other, so call it again.</summary>
    /// <returns>The paths of the objects that are not restored yet; null if the checkpoint with this id is not there.</returns>
    public async Task<List<string>?> RestoreAsync(string id, CancellationToken ct)
    {
        if (Read() is not { Objects: { } saved } content || content.Id != id)
        {
            return null;
        }

        var current = List();
        List<string> pending = [];
        foreach (var path in saved.Keys.Union(current.Keys))
        {
            try
            {
                if (!await RestoreAsync(path, saved.GetValueOrDefault(path), current.GetValueOrDefault(path), ct))
                {
                    pending.Add(path);
                }
            }
            catch (HttpRequestException)
            {
                // A controller wrote first, or the namespace or definition is not back yet.
                pending.Add(path);
            }
        }

        return pending;
    }

    private static bool IsDerived(JsonObject item) => $"{item["kind"]}" switch
    {
        "Endpoints" or "EndpointSlice" => true,
        "Secret" => item.Text("name").StartsWith(LabRemoteClusters.SecretPrefix, StringComparison.Ordinal),
        "Pod" or "ReplicaSet" or "ControllerRevision" or "ConfigMap" => item.IsOwned(),
        _ => false,
    };

    private static JsonObject Merge(JsonObject saved, JsonObject current)
    {
        var merged = saved.ToManifest();
        merged["metadata"]!["resourceVersion"] = current.Text("resourceVersion");
        merged["metadata"]!["ownerReferences"] = current["metadata"]!["ownerReferences"]?.DeepClone();
        foreach (var (_, parent, field) in Maintained.Where(rule => rule.Kind == $"{saved["kind"]}"))
        {
            var target = parent.Aggregate<string, JsonNode?>(merged, (node, key) => node?[key]) as JsonObject;
            target?.Remove(field);
            if (parent.Aggregate<string, JsonNode?>(current, (node, key) => node?[key])?[field] is { } value)
            {
                target?.Add(field, value.DeepClone());
            }
        }

        return merged;
    }

    /// <returns>Whether the object is now as it was saved, or is left to its controller.</returns>
    private async Task<bool> RestoreAsync(string path, JsonObject? saved, JsonObject? current, CancellationToken ct)
    {
        if (current is null)
        {
            if (!IsDerived(saved!) && !saved!.IsOwned())
            {
                await CreateAsync(path, saved!, ct);
            }
            return IsDerived(saved!);
        }

        if (current.IsDeleting())
        {
            await RemoveFinalizersAsync(path, current, ct);
            return false;
        }

        if (saved is null)
        {
            if (!current.IsOwned())
            {
                await api.WriteAsync(HttpMethod.Delete, path, null, ct);
            }
            return current.IsOwned();
        }

        // A derived object belongs to its controller, but a person may have labelled a pod.
        var isSamePod = $"{saved["kind"]}" == "Pod" && saved.Text("uid") == current.Text("uid");
        if (!IsDerived(saved) || isSamePod)
        {
            await ReplaceAsync(path, Merge(saved, current), current, ct);
        }
        return true;
    }

    private Task CreateAsync(string path, JsonObject saved, CancellationToken ct)
    {
        var manifest = saved.ToManifest();
        if ($"{saved["kind"]}" == "Node")
        {
            // A node registers with its status, and reports it again only after minutes.
            manifest["status"] = saved["status"]?.DeepClone();
        }

        return api.WriteAsync(HttpMethod.Post, path[..path.LastIndexOf('/')], manifest, ct);
    }

    private async Task ReplaceAsync(string path, JsonObject wanted, JsonObject current, CancellationToken ct)
    {
        try
        {
            if (!JsonNode.DeepEquals(wanted.ToManifest(), current.ToManifest()))
            {
                await api.WriteAsync(HttpMethod.Put, path, wanted, ct);
            }
        }
        catch (HttpRequestException e) when (e.StatusCode == HttpStatusCode.UnprocessableEntity)
        {
            // An immutable field differs, so the next pass creates the object again.
            await api.WriteAsync(HttpMethod.Delete, path, null, ct);
            throw;
        }
    }

    /// <summary>Nothing in the lab removes a finalizer that a person added. The server's own finalizer empties a definition.</summary>
    private async Task RemoveFinalizersAsync(string path, JsonObject item, CancellationToken ct)
    {
        if ($"{item["kind"]}" != "CustomResourceDefinition" && item["metadata"]!.AsObject().Remove("finalizers"))
        {
            await api.WriteAsync(HttpMethod.Put, path, item, ct);
        }
    }

    private Dictionary<string, JsonObject> List() => server.ListObjects().Where(item => !item.Value.IsBookkeeping()).ToDictionary();

    /// <returns>Null if the file is missing or damaged, or if a later release wrote it.</returns>
    private Content? Read()
    {
        try
        {
            return JsonSerializer.Deserialize<Content>(File.ReadAllText(file), JsonSerializerOptions.Web) switch
            {
                { Format: > Format } => null,
                // An object that is null would be taken for one that the drill has added, and deleted.
                { Format: Format, Id: not null, Objects: { } objects } content when !objects.ContainsValue(null!) => content,
                _ => throw new JsonException("Its format, its id or an object is missing."),
            };
        }
        catch (FileNotFoundException)
        {
            return null;
        }
        catch (JsonException e)
        {
            damaged.SetAside(file, "only the drill's incident is undone. To undo other changes too, start once with --Lab:Reset", e);
            return null;
        }
    }

    private sealed record Content(int Format, string Id, Dictionary<string, JsonObject>? Objects);
}
