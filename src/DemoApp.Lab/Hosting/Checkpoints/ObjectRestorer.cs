using System.Net;
using System.Text.Json.Nodes;
using DemoApp.Lab.KubeApi;

namespace DemoApp.Lab.Hosting.Checkpoints;

/// <summary>Moves the objects of one cluster towards a baseline, through its API server. The controllers do the rest.</summary>
internal sealed class ObjectRestorer(KubeApiServer server, ManifestSender api)
{
    /// <summary>The server's own finalizer, which empties a definition.</summary>
    private const string DefinitionCleanup = "customresourcecleanup.apiextensions.k8s.io";

    /// <inheritdoc cref="KubeApiServer.ObjectMemory"/>
    public (long Used, long Limit) Memory => server.ObjectMemory;

    /// <summary>Returns the objects by their paths, without those that a restore never touches.</summary>
    public Dictionary<string, JsonObject> List() => server.ListObjects(item => !item.IsBookkeeping());

    /// <summary>Makes one pass. Deletions take time and objects depend on each other, so compare and call it again.</summary>
    /// <returns>The differences whose writes the server has refused.</returns>
    public async Task<List<Difference>> ApplyAsync(IEnumerable<Difference> differences, CancellationToken ct)
    {
        List<Difference> refused = [];
        foreach (var difference in differences)
        {
            try
            {
                await ApplyAsync(difference, ct);
            }
            catch (HttpRequestException)
            {
                // A controller wrote first, or the namespace or definition is not back yet.
                refused.Add(difference);
            }
        }

        return refused;
    }

    private Task ApplyAsync(Difference difference, CancellationToken ct) => difference.Remedy switch
    {
        Remedy.Create => CreateAsync(difference.Path, difference.Item, ct),
        Remedy.Replace => ReplaceAsync(difference.Path, difference.Item, ct),
        Remedy.Delete or Remedy.Recreate => api.WriteAsync(HttpMethod.Delete, difference.Path, null, ct),
        Remedy.FinishDeletion => RemoveFinalizersAsync(difference.Path, difference.Item, ct),
        _ => Task.CompletedTask,
    };

    private Task CreateAsync(string path, JsonObject saved, CancellationToken ct)
    {
        var manifest = saved.ToManifest();
        if (saved.Kind() == "Node")
        {
            // A node registers with its status, and reports it again only after minutes.
            manifest["status"] = saved["status"]?.DeepClone();
        }

        return api.WriteAsync(HttpMethod.Post, path[..path.LastIndexOf('/')], manifest, ct);
    }

    private async Task ReplaceAsync(string path, JsonObject wanted, CancellationToken ct)
    {
        try
        {
            await api.WriteAsync(HttpMethod.Put, path, wanted, ct);
        }
        catch (HttpRequestException e) when (e.StatusCode == HttpStatusCode.UnprocessableEntity)
        {
            // An immutable field differs. If the creation were left to the next pass, that would report the object as missing.
            await api.WriteAsync(HttpMethod.Delete, path, null, ct);
            await CreateAsync(path, wanted, ct);
        }
    }

    /// <summary>Nothing in the lab removes a finalizer that a person added.</summary>
    private async Task RemoveFinalizersAsync(string path, JsonObject item, CancellationToken ct)
    {
        if (item["metadata"]!["finalizers"] is JsonArray finalizers && finalizers.RemoveAll(name => $"{name}" != DefinitionCleanup) > 0)
        {
            await api.WriteAsync(HttpMethod.Put, path, item, ct);
        }
    }
}
