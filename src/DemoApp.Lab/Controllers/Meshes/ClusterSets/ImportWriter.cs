using System.Net;
using System.Text.Json;
using DemoApp.Lab.Controllers.Federation;
using DemoApp.Lab.Controllers.Services;
using DemoApp.Lab.Controllers.Services.Slices;
using k8s;
using k8s.Models;

namespace DemoApp.Lab.Controllers.Meshes.ClusterSets;

/// <summary>Writes the ServiceImports and EndpointSlices of the Multi-Cluster Services API in one cluster.</summary>
internal sealed class ImportWriter(ClusterContext cluster)
{
    private const string ServiceLabel = "multicluster.kubernetes.io/service-name";
    private const string ClusterLabel = "multicluster.kubernetes.io/source-cluster";
    public const string Manager = "cluster-set.demoapp-lab";
    private readonly string ns = cluster.Namespace;

    /// <summary>Sets the condition Valid of an export.</summary>
    public async Task UpdateStatusAsync(ServiceExportResource export, V1Service? service, CancellationToken cancellationToken)
    {
        var (status, reason) = service is null ? ("False", "NoService")
            : service.Spec.Type == "ExternalName" ? ("False", "InvalidServiceType") : ("True", "Valid");
        if (export.Status?.Conditions?.FirstOrDefault(condition => condition.Type == "Valid")?.Reason == reason)
        {
            return;
        }
        var now = cluster.Time.GetUtcNow().UtcDateTime;
        V1Condition[] conditions =
        [
            new() { Type = "Valid", Status = status, Reason = reason, Message = "", LastTransitionTime = now },
        ];
        await cluster.Client.CustomObjects.PatchNamespacedCustomObjectStatusAsync(
            Patches.Merge(new { status = new { conditions } }), ServiceExportResource.Group, ServiceExportResource.Version, ns,
            ServiceExportResource.Plural, export.Metadata.Name, cancellationToken: cancellationToken).Unless(HttpStatusCode.NotFound);
    }

    /// <summary>Creates the import of a service, and an EndpointSlice for each cluster that exports it.</summary>
    public async Task WriteAsync(
        string name, (string Name, ClusterView View)[] members, IEnumerable<V1EndpointSlice> slices, CancellationToken cancellationToken)
    {
        if (members.Length > 0)
        {
            var ports = (members[0].View.Services[name].Spec.Ports ?? [])
                .Select(port => new ServiceImportPort { Name = port.Name, Port = port.Port, Protocol = port.Protocol ?? "TCP" });
            var import = new ServiceImportResource
            {
                Metadata = new() { Name = name, NamespaceProperty = ns },
                Spec = new() { Ports = [.. ports] },
            };
            await cluster.Client.CustomObjects.CreateNamespacedCustomObjectAsync(
                import, ServiceExportResource.Group, ServiceExportResource.Version, ns, ServiceImportResource.Plural,
                cancellationToken: cancellationToken).Unless(HttpStatusCode.Conflict);
        }

        var own = slices.Where(slice => slice.Metadata.Labels.ValueOf(SliceNames.ManagedBy) == Manager)
            .Where(slice => slice.Metadata.Labels.ValueOf(ServiceLabel) == name)
            .ToLookup(slice => slice.Metadata.Labels.ValueOf(ClusterLabel));
        foreach (var gone in own.Where(source => members.All(member => member.Name != source.Key)).SelectMany(source => source))
        {
            await DeleteAsync(gone, cancellationToken);
        }
        foreach (var (source, view) in members)
        {
            var contents =
                SliceContent.Group((view.Endpoints.GetValueOrDefault(name)?.Subsets ?? []).SelectMany(MirroredSlices.EndpointsOf));
            await cluster.Client.WriteAsync(SlicePlan.For(SliceMetadata(name, source), contents, own[source]), ns, cancellationToken);
        }
    }

    /// <summary>Deletes the imports of services that nobody exports any more, with their slices.</summary>
    public async Task DeleteUnexportedAsync(IReadOnlySet<string> exported, CancellationToken cancellationToken)
    {
        var list = (JsonElement)await cluster.Client.CustomObjects.ListNamespacedCustomObjectAsync(
            ServiceExportResource.Group, ServiceExportResource.Version, ns, ServiceImportResource.Plural,
            cancellationToken: cancellationToken);
        foreach (var name in list.GetProperty("items").EnumerateArray()
            .Select(item => item.GetProperty("metadata").GetProperty("name").GetString()!).Except(exported))
        {
            var slices = await cluster.Client.DiscoveryV1.ListNamespacedEndpointSliceAsync(
                ns, labelSelector: $"{ServiceLabel}={name},{SliceNames.ManagedBy}={Manager}", cancellationToken: cancellationToken);
            foreach (var slice in slices.Items)
            {
                await DeleteAsync(slice, cancellationToken);
            }
            await cluster.Client.CustomObjects.DeleteNamespacedCustomObjectAsync(
                ServiceExportResource.Group, ServiceExportResource.Version, ns, ServiceImportResource.Plural, name,
                cancellationToken: cancellationToken).Unless(HttpStatusCode.NotFound);
        }
    }

    private V1ObjectMeta SliceMetadata(string name, string source) => new()
    {
        GenerateName = $"{name}-{source}-",
        NamespaceProperty = ns,
        Labels = new Dictionary<string, string> { [ServiceLabel] = name, [ClusterLabel] = source, [SliceNames.ManagedBy] = Manager },
    };

    private Task DeleteAsync(V1EndpointSlice slice, CancellationToken cancellationToken) =>
        cluster.Client.DiscoveryV1.DeleteNamespacedEndpointSliceAsync(slice.Metadata.Name, ns, cancellationToken: cancellationToken)
            .Unless(HttpStatusCode.NotFound);
}
