using System.Collections.Immutable;
using DemoApp.Kubernetes.Resources;
using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes;

/// <summary>
/// The large ConfigMaps in which the application keeps reports, told by their label. Not watched: they are read when somebody asks. Throws
/// <see cref="ApiAnswerException"/> when the API server refuses or cannot be reached.
/// </summary>
internal sealed class ClusterMaps(ApiCalls calls, ApiReader api)
{
    private const string Label = "demoapp";
    private const string LabelValue = "report";
    private readonly string space = calls.Config.Namespace;

    public Task PutAsync(string name, IDictionary<string, string> data, CancellationToken ct) => calls.AskAsync(
        $"ConfigMap {name}",
        async limit =>
        {
            var map = new V1ConfigMap
            {
                Metadata = new()
                {
                    Name = name, Labels = new Dictionary<string, string> { [Label] = LabelValue, [ClusterConfig.StoredLabel] = ClusterConfig.StoredLabelValue },
                },
                Data = data,
            };
            if (!await ApiCalls.UncontestedAsync(
                () => calls.Client.CoreV1.CreateNamespacedConfigMapAsync(map, space, cancellationToken: limit)))
            {
                var patch = new V1Patch(KubernetesJson.Serialize(new V1ConfigMap { Data = data }), V1Patch.PatchType.MergePatch);
                await calls.Client.CoreV1.PatchNamespacedConfigMapAsync(patch, name, space, cancellationToken: limit);
            }
            return true;
        },
        ct);

    /// <summary>Their names, without what is in them.</summary>
    public Task<ImmutableArray<string>> NamesAsync(CancellationToken ct) => calls.AskAsync<ImmutableArray<string>>(
        "to list reports",
        async limit =>
        {
            var query = ResourceQuery.ConfigMaps.Labelled($"{Label}={LabelValue}") with { MetadataOnly = true };
            return [.. ResourceTable<PartialObject>.From(await api.ListAsync(query, limit)).Rows.Keys];
        },
        ct);

    /// <returns>Null: there is none of that name.</returns>
    public Task<IReadOnlyDictionary<string, string>?> FindAsync(string name, CancellationToken ct) =>
        calls.AskAsync<IReadOnlyDictionary<string, string>?>(
            $"ConfigMap {name}",
            async limit =>
            {
                var map = await ApiCalls.FindAsync(calls.Client.CoreV1.ReadNamespacedConfigMapAsync(name, space, cancellationToken: limit));
                return map is null ? null : map.Data?.ToImmutableDictionary() ?? ImmutableDictionary<string, string>.Empty;
            },
            ct);

    public Task DeleteAsync(string name, CancellationToken ct) => calls.AskAsync(
        $"to delete ConfigMap {name}",
        limit => ApiCalls.FoundAsync(() => calls.Client.CoreV1.DeleteNamespacedConfigMapAsync(name, space, cancellationToken: limit)),
        ct);
}
