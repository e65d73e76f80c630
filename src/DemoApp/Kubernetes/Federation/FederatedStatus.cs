using System.Collections.Immutable;
using System.Text.Json;

namespace DemoApp.Kubernetes.Federation;

/// <summary>What is seen of the federated service in one cluster. Pure.</summary>
internal static class FederatedStatus
{
    /// <summary>The annotation by which Cilium spreads a service over all clusters of a mesh.</summary>
    public const string Global = "service.cilium.io/global";

    /// <summary>Of the EndpointSlices that belong to an imported service and to no Service of the cluster.</summary>
    private const string ImportLabel = "multicluster.kubernetes.io/service-name";

    /// <returns>Null: testdb is not federated here. Empty also where a product keeps the addresses to itself.</returns>
    public static ImmutableArray<EndpointSnapshot>? EndpointsOf(ClusterConfig config, ClusterTables seen)
    {
        if (ServiceEndpoints.Of(ClusterConfig.Federated, seen.Slices, seen.Endpoints) is { } listed)
        {
            return listed;
        }
        if (seen.Imports.Rows.ContainsKey(config.Service))
        {
            return ServiceEndpoints.OfSlices(ImportLabel, config.Service, seen.Slices);
        }
        // Calico's is federated once Calico has written its endpoints.
        return ServiceOf(seen) is { } service && !FederatedService.IsCalicos(service) ? [] : null;
    }

    /// <summary>Whether neither DemoApp made the federated service nor a product on its behalf.</summary>
    public static bool IsOfOthers(ClusterTables seen) =>
        ServiceOf(seen) is { } service && !FederatedService.IsOwn(service) && !ManagedByLabel.IsMirrored(service);

    /// <summary>Whether databases of other clusters are behind it that Kubernetes does not list: only the product knows them.</summary>
    public static bool IsMeshed(ClusterConfig config, ClusterTables seen) =>
        ServiceOf(seen) is { } service
            ? ManagedByLabel.IsMirrored(service) || KubernetesRow.Text(service, "metadata", "annotations", Global) == "true"
            : seen.Imports.Rows.ContainsKey(config.Service) && ServiceEndpoints.OfSlices(ImportLabel, config.Service, seen.Slices).IsEmpty;

    /// <summary>
    /// Puts the databases that a mesh does not list behind the federated services: those that this program sees behind testdb of the clusters
    /// that take part.
    /// </summary>
    public static ImmutableArray<ClusterSnapshot> Join(ImmutableArray<ClusterSnapshot> clusters)
    {
        var meshed = clusters.Where(cluster => cluster.IsMeshed).ToArray();
        return meshed.Length == 0 ? clusters : [.. clusters.Select(cluster => !cluster.IsMeshed ? cluster : cluster with
        {
            Federated =
            [
                .. cluster.Federated ?? [],
                .. from other in meshed
                   from address in other.Endpoints
                   where !(cluster.Federated ?? []).Any(listed => listed.Address == address)
                   select new EndpointSnapshot(address, other.Name, true),
            ],
        })];
    }

    private static JsonElement? ServiceOf(ClusterTables seen) => seen.Federated.Rows.GetValueOrDefault(ClusterConfig.Federated)?.Object;
}
