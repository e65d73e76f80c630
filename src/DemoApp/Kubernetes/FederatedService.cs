using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes;

/// <summary>The federated service of Calico, read from the manifest that kubectl applies: one text for both.</summary>
internal static class FederatedService
{
    public const string Manifest = "k8s/federation/testdb-federated.yaml";
    private const string Selector = "federation.tigera.io/serviceSelector";

    public static V1Service Read() => ManifestReader.Read<V1Service>(Manifest);

    /// <summary>Returns the manifest for a namespace.</summary>
    public static string ToJson(string space)
    {
        var service = Read();
        service.Metadata.NamespaceProperty = space;
        return KubernetesJson.Serialize(service);
    }

    /// <summary>Whether Calico is to write its endpoints.</summary>
    public static bool IsCalicos(V1ObjectMeta service) => service.Annotations?.ContainsKey(Selector) == true;
}
