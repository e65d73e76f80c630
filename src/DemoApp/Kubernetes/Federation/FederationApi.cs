namespace DemoApp.Kubernetes.Federation;

/// <summary>The products that can put testdb of several clusters behind one name, the preferred one first.</summary>
internal enum FederationProduct
{
    /// <summary>Calico Enterprise and Calico Cloud. Open-source Calico has no federated services.</summary>
    Calico,

    /// <summary>The Multi-Cluster Services API: Submariner, GKE, AWS Cloud Map, Cilium and others implement it.</summary>
    MultiClusterServices,

    Linkerd,

    /// <summary>Last, because a cluster that has Cilium does not say whether it is part of a Cluster Mesh.</summary>
    Cilium,
}

/// <summary>A product that a cluster has, and the API by which it is recognized and used.</summary>
internal sealed record FederationApi(FederationProduct Product, string Group, string Version);
