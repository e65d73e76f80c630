using DemoApp.Lab.Controllers;
using DemoApp.Lab.Controllers.Federation;
using DemoApp.Lab.Controllers.Meshes;
using DemoApp.Lab.Controllers.Meshes.ClusterSets;
using DemoApp.Lab.Controllers.Watching;

namespace DemoApp.Lab.Hosting;

/// <summary>Maps each <see cref="LabFederation"/> to the CRDs and the mesh that it adds to a cluster.</summary>
internal static class FederationProducts
{
    /// <summary>The CRDs by which clients detect a product. Calico's is installed separately, because its group varies.</summary>
    private static readonly (LabFederation Product, string Name, string File)[] Definitions =
    [
        (LabFederation.Calico, RemoteClusterApi.Public.Definition, "remote-cluster-crd.yaml"),
        (LabFederation.Mcs, "serviceexports.multicluster.x-k8s.io", "service-export-crd.yaml"),
        (LabFederation.Mcs, "serviceimports.multicluster.x-k8s.io", "service-import-crd.yaml"),
        (LabFederation.Cilium, "ciliumnodes.cilium.io", "cilium-node-crd.yaml"),
        (LabFederation.Linkerd, "links.multicluster.linkerd.io", "link-crd.yaml"),
    ];

    public static IEnumerable<(string Name, string File)> GetDefinitions(LabFederation federation) =>
        Definitions.Where(definition => definition.Product == federation).Select(definition => (definition.Name, definition.File));

    /// <summary>Lists the CRDs that a start with another setting may have left. A new cluster has Calico's.</summary>
    public static IEnumerable<string> GetOtherDefinitions(LabFederation federation) =>
        Definitions.Where(definition => definition.Product != federation).Select(definition => definition.Name);

    /// <param name="others">The kubeconfig of each other cluster, by its name.</param>
    /// <returns>Null if the product needs no routes beyond the cluster's own EndpointSlices.</returns>
    public static IServiceMesh? CreateMesh(
        LabFederation federation, ClusterContext cluster, Informers informers, IReadOnlyDictionary<string, string> others) =>
        federation switch
        {
            LabFederation.Mcs => new ClusterSet(cluster, informers, new(cluster, others)),
            LabFederation.Cilium => new CiliumMesh(informers, new(cluster, others)),
            LabFederation.Linkerd => new LinkerdMesh(cluster, informers, new(cluster, others)),
            _ => null,
        };
}
