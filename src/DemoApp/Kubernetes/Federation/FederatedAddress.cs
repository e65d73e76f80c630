namespace DemoApp.Kubernetes.Federation;

/// <summary>The address at which a pod reaches the federated service of its own cluster.</summary>
/// <param name="Port">Null for the port of the database's Service.</param>
internal sealed record FederatedAddress(string Host, int? Port)
{
    /// <summary>The port in <see cref="FederatedService.Manifest"/>, whatever the database's port is.</summary>
    public const int CalicoPort = 11069;

    /// <returns>Null without a product, and for Cilium, whose API does not show whether the clusters form a mesh.</returns>
    public static FederatedAddress? Find(ClusterSnapshot cluster, FederationProduct? product) => product switch
    {
        FederationProduct.Calico => new($"{ClusterConfig.Federated}.{cluster.Namespace}.svc", cluster.FederatedPort ?? CalicoPort),
        FederationProduct.MultiClusterServices => new($"{cluster.Service}.{cluster.Namespace}.svc.clusterset.local", null),
        FederationProduct.Linkerd => new($"{cluster.Service}-federated.{cluster.Namespace}.svc", null),
        _ => null,
    };
}
