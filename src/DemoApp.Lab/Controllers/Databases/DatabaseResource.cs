using System.Text.Json.Serialization;
using k8s;
using k8s.Models;

namespace DemoApp.Lab.Controllers.Databases;

/// <summary>The fields of a RedisEnterpriseDatabase (REDB) that the lab reads.</summary>
internal sealed class DatabaseResource : IKubernetesObject<V1ObjectMeta>
{
    public const string Version = "v1alpha1";
    public const string Plural = "redisenterprisedatabases";
    public const string KindName = "RedisEnterpriseDatabase";

    [JsonPropertyName("apiVersion")]
    public string ApiVersion { get; set; } = $"{LabNames.RecGroup}/{Version}";

    [JsonPropertyName("kind")]
    public string Kind { get; set; } = KindName;

    [JsonPropertyName("metadata")]
    public V1ObjectMeta Metadata { get; set; } = new();

    [JsonPropertyName("spec")]
    public DatabaseSpec? Spec { get; set; }

    [JsonPropertyName("status")]
    public DatabaseStatus? Status { get; set; }
}

internal sealed class DatabaseSpec
{
    [JsonPropertyName("memorySize")]
    public string? MemorySize { get; set; }

    [JsonPropertyName("persistence")]
    public string? Persistence { get; set; }
}

internal sealed class DatabaseStatus
{
    [JsonPropertyName("status")]
    public string? Status { get; set; }

    [JsonPropertyName("specStatus")]
    public string? SpecStatus { get; set; }
}
