using System.Net;
using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Meshes;
using DemoApp.Lab.Controllers.Meshes.ClusterSets;
using DemoApp.Lab.Controllers.Services;
using DemoApp.Lab.Controllers.Services.Slices;
using k8s;

namespace DemoApp.Lab.Hosting;

/// <summary>
/// Removes the product that an earlier start simulated, together with its federation. No controller would maintain those objects, so they
/// would look like a working failover, and block the name of the federated Service.
/// </summary>
internal sealed class FederationUninstaller(IKubernetes client, string ns)
{
    private const string FederatedService = "testdb-federated";
    private const string RouteMap = "demoapp-route";

    public async Task UninstallAllExceptAsync(LabFederation product, CancellationToken ct)
    {
        var installed = await client.ApiextensionsV1.ListCustomResourceDefinitionAsync(cancellationToken: ct);
        var obsolete = installed.Items.Select(crd => crd.Metadata.Name).Intersect(FederationProducts.GetOtherDefinitions(product)).ToArray();
        if (obsolete.Length == 0)
        {
            return;
        }

        await ResetRouteAsync(ct).Unless(HttpStatusCode.NotFound);
        await RemoveLabelsAsync(ct).Unless(HttpStatusCode.NotFound);
        await DeleteServicesAsync(ct);

        // The CRDs go last, so that the next start finishes an interrupted removal.
        foreach (var name in obsolete)
        {
            await client.ApiextensionsV1.DeleteCustomResourceDefinitionAsync(name, cancellationToken: ct).Unless(HttpStatusCode.NotFound);
        }
    }

    private async Task ResetRouteAsync(CancellationToken ct)
    {
        var route = await client.CoreV1.ReadNamespacedConfigMapAsync(RouteMap, ns, cancellationToken: ct);
        if (route.Data.ValueOf("service") == FederatedService)
        {
            var patch = Patches.Merge(new { data = new { service = LabNames.Database } });
            await client.CoreV1.PatchNamespacedConfigMapAsync(patch, RouteMap, ns, cancellationToken: ct);
        }
    }

    private async Task RemoveLabelsAsync(CancellationToken ct)
    {
        var labels = new Dictionary<string, string?> { ["federation"] = null, [LinkerdMesh.MemberLabel] = null };
        var annotations = new Dictionary<string, string?> { ["demoapp/label"] = null };
        var patch = Patches.Merge(new { metadata = new { labels, annotations } });
        await client.CoreV1.PatchNamespacedServiceAsync(patch, LabNames.Database, ns, cancellationToken: ct);
    }

    private async Task DeleteServicesAsync(CancellationToken ct)
    {
        await client.CoreV1.DeleteNamespacedServiceAsync(FederatedService, ns, cancellationToken: ct).Unless(HttpStatusCode.NotFound);
        await client.CoreV1.DeleteNamespacedEndpointsAsync(FederatedService, ns, cancellationToken: ct).Unless(HttpStatusCode.NotFound);
        await client.DiscoveryV1.DeleteCollectionNamespacedEndpointSliceAsync(
            ns, labelSelector: $"{SliceNames.ManagedBy}={ImportWriter.Manager}", cancellationToken: ct);
    }
}
