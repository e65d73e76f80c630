using System.Text.Json.Serialization;
using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes.Federation;

/// <summary>Exports testdb to all clusters of a cluster set. It is read from the same manifests that kubectl applies.</summary>
internal sealed class ServiceExport : IKubernetesObject<V1ObjectMeta>
{
    public const string Plural = "serviceexports";
    public const string Group = "multicluster.x-k8s.io";

    /// <summary>GKE serves the same API under its own group.</summary>
    public const string GoogleGroup = "net.gke.io";

    [JsonPropertyName("apiVersion")]
    public string ApiVersion { get; set; } = "";

    [JsonPropertyName("kind")]
    public string Kind { get; set; } = "";

    [JsonPropertyName("metadata")]
    public V1ObjectMeta Metadata { get; set; } = new();

    public static string ManifestOf(string group) =>
        group == GoogleGroup ? "k8s/federation/testdb-export-gke.yaml" : "k8s/federation/testdb-export.yaml";

    /// <summary>Reads the manifest, and sets the Service's name, its namespace and the API version that the cluster prefers.</summary>
    public static ServiceExport Of(FederationApi api, string service, string space)
    {
        var export = ManifestReader.Read<ServiceExport>(ManifestOf(api.Group));
        export.ApiVersion = $"{api.Group}/{api.Version}";
        (export.Metadata.Name, export.Metadata.NamespaceProperty) = (service, space);
        return export;
    }

    public string ToJson() => KubernetesJson.Serialize(this);
}
