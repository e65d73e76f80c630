using k8s.Models;

namespace DemoApp.Kubernetes.Resources;

/// <summary>The fields of a RedisEnterpriseCluster that DemoApp reads.</summary>
internal sealed record RecResource(V1ObjectMeta Metadata, RecSpec? Spec, RecStatus? Status);

internal sealed record RecSpec(int? Nodes, bool? ClusterRecovery, PersistentSpec? PersistentSpec, RiggerSpec? ServicesRiggerSpec);

internal sealed record RiggerSpec(string? DatabaseServicePortPolicy);

internal sealed record PersistentSpec(bool? Enabled);

internal sealed record RecStatus(string? State, string? SpecStatus, LicenseStatus? LicenseStatus);

internal sealed record LicenseStatus(string? LicenseState);
