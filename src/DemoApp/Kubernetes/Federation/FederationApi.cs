using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Kubernetes.Federation;

/// <summary>The products that can federate testdb across clusters, in order of preference.</summary>
[JsonConverter(typeof(EnumNameConverter<FederationProduct>))]
internal enum FederationProduct
{
    /// <summary>Calico Enterprise and Calico Cloud. Open-source Calico has no federated services.</summary>
    Calico,

    /// <summary>The Multi-Cluster Services API: Submariner, GKE, AWS Cloud Map, Cilium and others implement it.</summary>
    MultiClusterServices,

    /// <summary>Linkerd's multicluster extension.</summary>
    Linkerd,

    /// <summary>Cilium comes last, because its API does not show whether the cluster is part of a Cluster Mesh.</summary>
    Cilium,
}

/// <summary>An installed federation product and the API group that identifies it.</summary>
internal sealed record FederationApi(FederationProduct Product, string Group, string Version);
