using System.Collections.Immutable;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Kubernetes;

/// <summary>All that is watched of one cluster, as its API server last told it.</summary>
internal sealed record ClusterTables
{
    public KubernetesTable Recs { get; init; } = KubernetesTable.Empty;

    public KubernetesTable Pods { get; init; } = KubernetesTable.Empty;

    public KubernetesTable Slices { get; init; } = KubernetesTable.Empty;

    public KubernetesTable Endpoints { get; init; } = KubernetesTable.Empty;

    public KubernetesTable Routes { get; init; } = KubernetesTable.Empty;

    /// <summary>The databases as the operator has them (REDB), and those that replicate between clusters (REAADB).</summary>
    public KubernetesTable Databases { get; init; } = KubernetesTable.Empty;

    /// <inheritdoc cref="Databases"/>
    public KubernetesTable ActiveActive { get; init; } = KubernetesTable.Empty;

    /// <summary>The Service testdb-federated, whoever made it.</summary>
    public KubernetesTable Federated { get; init; } = KubernetesTable.Empty;

    /// <inheritdoc cref="FederationWatch.Imports"/>
    public KubernetesTable Imports { get; init; } = KubernetesTable.Empty;

    /// <inheritdoc cref="FederationWatch.Found"/>
    public ImmutableArray<FederationApi>? Federations { get; init; }

    /// <summary>What tells two states apart. Of the rec only its cells: the rest of what is shown is in <see cref="RecSnapshot"/>.</summary>
    public string Fingerprint => string.Join(
        '|',
        new[] { Pods, Slices, Endpoints, Routes, Databases, ActiveActive, Federated, Imports }.Select(table => table.Fingerprint)
            .Concat(Recs.Rows.Values.SelectMany(row => row.Cells))
            .Append(string.Join(',', Federations?.Select(api => api.Product) ?? [])));
}
