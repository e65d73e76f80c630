using DemoApp.Lab.Controllers.Federation;
using DemoApp.Lab.Controllers.Services;
using DemoApp.Lab.Controllers.Services.Slices;
using DemoApp.Lab.Controllers.Watching;
using k8s;
using k8s.Models;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Controllers.Meshes.ClusterSets;

/// <summary>
/// Simulates the Multi-Cluster Services API. Every cluster imports a service that any cluster exports, with the endpoints of all exporters.
/// The address of testdb-federated stands in for <c>testdb.redis.svc.clusterset.local</c>.
/// </summary>
internal sealed class ClusterSet(ClusterContext cluster, Informers informers, PeerClusters others) : IServiceMesh
{
    private const string PublishedService = LabNames.Database + "-federated";
    private readonly ReconcileLoop loop = new("cluster set", cluster.Time, cluster.Loggers.CreateLogger<ReconcileLoop>());
    private readonly Informer<ServiceExportResource> exports = Exports(cluster.Client, cluster);
    private readonly Dictionary<string, Informer<ServiceExportResource>> remote = others.Names.ToDictionary(
        name => name, name => Exports(others.Connect(name), cluster), StringComparer.Ordinal);

    public event Action? Changed;

    public async Task RunAsync(CancellationToken cancellationToken)
    {
        others.Changed += loop.Wake;
        foreach (var informer in remote.Values)
        {
            informer.Changed += loop.Wake;
        }
        await Task.WhenAll(
            [
                others.RunAsync(cancellationToken), exports.RunAsync(cancellationToken),
                .. remote.Values.Select(one => one.RunAsync(cancellationToken)),
                loop.RunAsync(
                    [informers.Services, informers.Endpoints, informers.EndpointSlices, exports], ReconcileAsync, cancellationToken),
            ]);
    }

    /// <summary>Routes testdb-federated to the imported testdb, even if another product left a Service of that name.</summary>
    public IEnumerable<ServiceRoute> ExtendRoutes(IReadOnlyList<ServiceRoute> own)
    {
        var members = ExportingClusters(cluster.Database).ToArray();
        if (members.Length == 0)
        {
            return own;
        }

        var imported = members[0].View.Services[cluster.Database].Spec.Ports.Select(port => new ServiceRoute(
            PublishedService, port.Name, port.Port,
            [.. members.SelectMany(one => ReadyAddresses.Find(one.View, cluster.Database, port.Name)).Distinct()]));
        return own.Where(route => route.Service != PublishedService).Concat(imported);
    }

    private static Informer<ServiceExportResource> Exports(IKubernetes client, ClusterContext cluster) => new(
        new(new(client), Informers.In(
            cluster.Namespace, $"apis/{ServiceExportResource.Group}/{ServiceExportResource.Version}", ServiceExportResource.Plural)),
        cluster.Time, cluster.Loggers.CreateLogger<ClusterSet>(), cluster.Namespace);

    /// <summary>Lists the clusters that have the service and export it, the local one first.</summary>
    private IEnumerable<(string Name, ClusterView View)> ExportingClusters(string service) =>
        others.Views.Where(other => remote[other.Name].Find(service) is not null)
            .Prepend((Name: cluster.Rec, View: new ClusterView(informers.Services.Current, informers.Endpoints.Current)))
            .Where(one => (one.Name != cluster.Rec || exports.Find(service) is not null) && one.View.Services.ContainsKey(service));

    private async Task ReconcileAsync(CancellationToken cancellationToken)
    {
        var writer = new ImportWriter(cluster);
        foreach (var export in exports.Current.Values)
        {
            await writer.UpdateStatusAsync(export, informers.Services.Find(export.Metadata.Name), cancellationToken);
        }

        var names = exports.Current.Keys.Concat(remote.Values.SelectMany(one => one.Current.Keys)).ToHashSet(StringComparer.Ordinal);
        foreach (var name in names)
        {
            await writer.WriteAsync(name, [.. ExportingClusters(name)], informers.EndpointSlices.Current.Values, cancellationToken);
        }
        await writer.DeleteUnexportedAsync(names, cancellationToken);
        Changed?.Invoke();
    }
}
