using System.Collections.Immutable;
using System.Text.Json;
using DemoApp.Kubernetes.Resources;
using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes;

/// <summary>Reads and writes the ConfigMaps in one cluster's namespace: the route, the records and the reports.</summary>
internal sealed class ConfigMaps(ApiCalls calls, ApiReader reader)
{
    private readonly string space = calls.Config.Namespace;

    private ICoreV1Operations Core => calls.Client.CoreV1;

    /// <returns>Null if there is none of that name.</returns>
    public async Task<ClusterRecord?> ReadAsync(string name, CancellationToken ct)
    {
        var map = await calls.AskAsync(
            $"ConfigMap {name}",
            timeout => ApiCalls.FindAsync(Core.ReadNamespacedConfigMapAsync(name, space, cancellationToken: timeout)),
            ct);
        return map is null ? null : ClusterRecord.From(map);
    }

    /// <param name="what">Names the ConfigMaps in an error.</param>
    public async Task<ImmutableArray<ClusterRecord>> ListAsync(string what, string selector, CancellationToken ct)
    {
        var maps = await calls.AskAsync(
            $"to list {what}", timeout => Core.ListNamespacedConfigMapAsync(space, labelSelector: selector, cancellationToken: timeout), ct);
        return [.. maps.Items.Select(ClusterRecord.From)];
    }

    /// <summary>Lists ConfigMaps without their data, which may be large.</summary>
    /// <inheritdoc cref="ListAsync"/>
    public async Task<IEnumerable<(string Name, string Version)>> ListVersionsAsync(string what, string selector, CancellationToken ct)
    {
        var query = ResourceQuery.ConfigMaps.Labelled(selector) with { MetadataOnly = true };
        var table = await calls.AskAsync($"to list {what}", timeout => reader.ListAsync(query, timeout), ct);
        return ResourceTable<PartialObject>.From(table).Versions();
    }

    /// <returns>False if there is one of that name already.</returns>
    public Task<bool> CreateAsync(ConfigMapWrite map, CancellationToken ct) =>
        calls.AskAsync(map.Subject, timeout => ApiCalls.UncontestedAsync(() => SendCreateAsync(map, timeout)), ct);

    /// <summary>Sets the given keys, and leaves the others as they are.</summary>
    /// <returns>False if there is none of that name.</returns>
    public Task<bool> PatchAsync(ConfigMapWrite map, CancellationToken ct) =>
        calls.AskAsync(map.Subject, timeout => ApiCalls.FoundAsync(() => SendPatchAsync(map, timeout)), ct);

    /// <summary>Creates or patches. The patch comes first, because a remote cluster's Role allows it, but no create.</summary>
    public Task PutAsync(ConfigMapWrite map, CancellationToken ct) => calls.AskAsync(
        map.Subject,
        async timeout =>
        {
            if (!await ApiCalls.FoundAsync(() => SendPatchAsync(map, timeout))
                && !await ApiCalls.UncontestedAsync(() => SendCreateAsync(map, timeout)))
            {
                // Somebody else has created it between the two requests.
                await SendPatchAsync(map, timeout);
            }
        },
        ct);

    /// <summary>Succeeds also if there is none of that name.</summary>
    public Task DeleteAsync(string name, CancellationToken ct) => calls.AskAsync(
        $"to delete ConfigMap {name}",
        timeout => ApiCalls.FoundAsync(() => Core.DeleteNamespacedConfigMapAsync(name, space, cancellationToken: timeout)),
        ct);

    private Task<V1ConfigMap> SendCreateAsync(ConfigMapWrite map, CancellationToken ct)
    {
        var created = new V1ConfigMap { Metadata = new() { Name = map.Name, Labels = map.Labels }, Data = map.Data };
        return Core.CreateNamespacedConfigMapAsync(created, space, cancellationToken: ct);
    }

    private Task<V1ConfigMap> SendPatchAsync(ConfigMapWrite map, CancellationToken ct)
    {
        object patch = map.Label is null ? new { data = map.Data } : new { metadata = new { labels = map.Labels }, data = map.Data };
        return Core.PatchNamespacedConfigMapAsync(ApiCalls.Merge(patch), map.Name, space, cancellationToken: ct);
    }
}

/// <summary>The keys that are to be written to a ConfigMap.</summary>
/// <param name="Label">
/// The label by which it is listed. A patch sets it too, or no list would find a ConfigMap that was made by hand. Without one, a patch
/// leaves all labels alone.
/// </param>
internal sealed record ConfigMapWrite(string Name, ImmutableDictionary<string, string> Data, (string Key, string Value)? Label = null)
{
    /// <summary>Names the write in an error.</summary>
    public string Subject { get; init; } = $"ConfigMap {Name}";

    public Dictionary<string, string> Labels => Label is var (key, value)
        ? new() { [ClusterConfig.StoredLabel] = ClusterConfig.StoredLabelValue, [key] = value }
        : new() { [ClusterConfig.StoredLabel] = ClusterConfig.StoredLabelValue };
}

/// <summary>A ConfigMap as it was read.</summary>
/// <param name="Version">Changes with every write.</param>
internal sealed record ClusterRecord(string Name, string Version, ImmutableDictionary<string, string> Data)
{
    public static ClusterRecord From(V1ConfigMap map) =>
        new(map.Metadata.Name, map.Metadata.ResourceVersion, map.Data?.ToImmutableDictionary() ?? []);

    /// <exception cref="JsonException">The key is missing, so the record is damaged.</exception>
    public string Require(string key) => Data.GetValueOrDefault(key) ?? throw new JsonException($"The key {key} is missing.");
}
