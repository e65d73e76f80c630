using System.Text.Json.Serialization;
using DemoApp.Platform.Files;
using k8s;
using k8s.Models;

namespace DemoApp.Kubernetes.Federation;

/// <summary>Offers testdb to all clusters of a set; read from the manifests that kubectl applies.</summary>
internal sealed class ServiceExport : IKubernetesObject<V1ObjectMeta>
{
    public const string Plural = "serviceexports";
    public const string Group = "multicluster.x-k8s.io";

    /// <summary>GKE has the same API in a group of Google's own.</summary>
    public const string GoogleGroup = "net.gke.io";

    [JsonPropertyName("apiVersion")]
    public string ApiVersion { get; set; } = "";

    [JsonPropertyName("kind")]
    public string Kind { get; set; } = "";

    [JsonPropertyName("metadata")]
    public V1ObjectMeta Metadata { get; set; } = new();

    public static string ManifestOf(string group) =>
        group == GoogleGroup ? "k8s/federation/testdb-export-gke.yaml" : "k8s/federation/testdb-export.yaml";

    /// <summary>In the version that the cluster prefers.</summary>
    public static ServiceExport Of(FederationApi api)
    {
        var export = KubernetesYaml.Deserialize<ServiceExport>(ManifestFiles.Text(ManifestOf(api.Group)));
        export.ApiVersion = $"{api.Group}/{api.Version}";
        return export;
    }
}
