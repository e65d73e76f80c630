using System.Text.Json;
using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes.Federation;

/// <summary>What became of something that was to be taken away.</summary>
internal enum Removal
{
    Done,
    NotThere,

    /// <summary>It is there and stays: somebody else made it.</summary>
    NotOurs,
}

/// <summary>
/// What federates testdb in one cluster, and takes it back. Each answers once the API server has accepted it, and throws
/// <see cref="ApiAnswerException"/> with the reason when it did not. Those that answer false found nothing to do.
/// </summary>
internal sealed class FederationCommands(ApiCalls calls)
{
    /// <summary>The annotation of testdb that names the label DemoApp gave it.</summary>
    public const string Signature = "demoapp/label";

    private readonly ClusterConfig config = calls.Config;

    private ICoreV1Operations Core => calls.Client.CoreV1;

    /// <summary>Gives the service testdb a label by which a product finds it.</summary>
    /// <param name="isSigned">Whether DemoApp notes that the label is its own: see <see cref="RemoveLabelAsync"/>.</param>
    public Task<bool> LabelAsync(string label, string value, bool isSigned, CancellationToken ct) => calls.AskAsync(
        $"the label of {config.Service}",
        async limit =>
        {
            var service = await Core.ReadNamespacedServiceAsync(config.Service, config.Namespace, cancellationToken: limit);
            return ValueOf(service.Metadata.Labels, label) != value && await PatchAsync(label, value, isSigned, limit);
        },
        ct);

    /// <summary>Takes the label away, if it has the value that DemoApp writes and is signed where DemoApp signs it.</summary>
    public Task<Removal> RemoveLabelAsync(string label, string value, bool isSigned, CancellationToken ct) => calls.AskAsync(
        $"the label of {config.Service}",
        async limit =>
        {
            var meta = (await Core.ReadNamespacedServiceAsync(config.Service, config.Namespace, cancellationToken: limit)).Metadata;
            if (ValueOf(meta.Labels, label) is not { } now)
            {
                return Removal.NotThere;
            }
            var isOwn = now == value && (!isSigned || ValueOf(meta.Annotations, Signature) == label);
            return isOwn && await PatchAsync(label, null, isSigned, limit) ? Removal.Done : Removal.NotOurs;
        },
        ct);

    /// <summary>Creates a federated service that leads to the same pods as testdb, with an annotation that makes it global.</summary>
    public Task<bool> CopyServiceAsync(string annotation, string value, CancellationToken ct) => calls.AskAsync(
        $"the Service {ClusterConfig.Federated}",
        async limit =>
        {
            var spec = (await Core.ReadNamespacedServiceAsync(config.Service, config.Namespace, cancellationToken: limit)).Spec;
            if (spec.Selector is not { Count: > 0 })
            {
                throw new ApiAnswerException($"{config.Service} of {config.Name} has no selector: it does not say which pods it leads to");
            }
            return await CreateServiceAsync(
                new()
                {
                    Metadata = new()
                    {
                        Name = ClusterConfig.Federated,
                        Annotations = new Dictionary<string, string> { [annotation] = value },
                        Labels = new Dictionary<string, string> { [ManagedByLabel.Key] = ManagedByLabel.Value },
                    },
                    Spec = new() { Selector = spec.Selector, Ports = [.. spec.Ports.Select(port => Copy(port, spec.Ports.Count == 1))] },
                },
                limit);
        },
        ct);

    /// <summary>Offers testdb to the other clusters of the set.</summary>
    public Task<bool> ExportAsync(FederationApi api, CancellationToken ct) => calls.AskAsync(
        $"the ServiceExport {config.Service}",
        limit =>
        {
            var export = ServiceExport.Of(api);
            export.Metadata.NamespaceProperty = config.Namespace;
            return ApiCalls.UncontestedAsync(() => calls.Client.CustomObjects.CreateNamespacedCustomObjectAsync(
                export, api.Group, api.Version, config.Namespace, ServiceExport.Plural, cancellationToken: limit));
        },
        ct);

    public Task<Removal> StopExportAsync(FederationApi api, CancellationToken ct) => calls.AskAsync(
        $"the deletion of the ServiceExport {config.Service}",
        async limit =>
        {
            var custom = calls.Client.CustomObjects;
            JsonElement export = default;
            if (!await ApiCalls.FoundAsync(async () => export = (JsonElement)await custom.GetNamespacedCustomObjectAsync(
                api.Group, api.Version, config.Namespace, ServiceExport.Plural, config.Service, limit)))
            {
                return Removal.NotThere;
            }
            if (ManagedByLabel.IsOn(export) != true)
            {
                return Removal.NotOurs;
            }
            var options = new V1DeleteOptions { Preconditions = new() { Uid = KubernetesRow.Text(export, "metadata", "uid") } };
            return await ApiCalls.FoundAsync(() => custom.DeleteNamespacedCustomObjectAsync(
                api.Group, api.Version, config.Namespace, ServiceExport.Plural, config.Service, body: options, cancellationToken: limit))
                ? Removal.Done : Removal.NotThere;
        },
        ct);

    /// <summary>Creates the federated service. One that DemoApp made for another product is replaced.</summary>
    public Task<bool> CreateServiceAsync(V1Service service, CancellationToken ct) => calls.AskAsync(
        $"the Service {ClusterConfig.Federated}",
        async limit =>
        {
            if (await FindAsync(limit) is { } there)
            {
                if (!IsOwn(there) || service.Metadata.Annotations.Keys.All(key => ValueOf(there.Metadata.Annotations, key) is not null))
                {
                    return false;
                }
                await Core.DeleteNamespacedServiceAsync(ClusterConfig.Federated, config.Namespace, OnlyThis(there), cancellationToken: limit);
            }
            service.Metadata.NamespaceProperty = config.Namespace;
            await Core.CreateNamespacedServiceAsync(service, config.Namespace, cancellationToken: limit);
            return true;
        },
        ct);

    /// <summary>Deletes the federated service, exactly the one that was looked at.</summary>
    public Task<Removal> DeleteServiceAsync(CancellationToken ct) => calls.AskAsync(
        $"the deletion of the Service {ClusterConfig.Federated}",
        async limit =>
        {
            if (await FindAsync(limit) is not { } service)
            {
                return Removal.NotThere;
            }
            if (!IsOwn(service))
            {
                return Removal.NotOurs;
            }
            return await ApiCalls.FoundAsync(
                () => Core.DeleteNamespacedServiceAsync(ClusterConfig.Federated, config.Namespace, OnlyThis(service), cancellationToken: limit))
                ? Removal.Done : Removal.NotThere;
        },
        ct);

    private static bool IsOwn(V1Service service) =>
        FederatedService.IsOwn(JsonSerializer.Deserialize<JsonElement>(KubernetesJson.Serialize(service)));

    private static V1DeleteOptions OnlyThis(V1Service service) => new() { Preconditions = new() { Uid = service.Metadata.Uid } };

    private static string? ValueOf(IDictionary<string, string>? map, string key) => map?.TryGetValue(key, out var value) == true ? value : null;

    /// <summary>As <c>kubectl expose</c> does: an only port has no name. Products match the ports of different clusters by name.</summary>
    private static V1ServicePort Copy(V1ServicePort port, bool isOnly) => new()
    {
        Name = isOnly ? null : port.Name,
        Port = port.Port,
        TargetPort = port.TargetPort,
        Protocol = port.Protocol,
    };

    private async Task<V1Service?> FindAsync(CancellationToken ct)
    {
        V1Service? found = null;
        await ApiCalls.FoundAsync(
            async () => found = await Core.ReadNamespacedServiceAsync(ClusterConfig.Federated, config.Namespace, cancellationToken: ct));
        return found;
    }

    private async Task<bool> PatchAsync(string label, string? value, bool isSigned, CancellationToken ct)
    {
        var metadata = new Dictionary<string, Dictionary<string, string?>> { ["labels"] = new() { [label] = value } };
        if (isSigned)
        {
            metadata["annotations"] = new() { [Signature] = value is null ? null : label };
        }
        var patch = new V1Patch(JsonSerializer.Serialize(new { metadata }), V1Patch.PatchType.MergePatch);
        await Core.PatchNamespacedServiceAsync(patch, config.Service, config.Namespace, cancellationToken: ct);
        return true;
    }
}
