using DemoApp.Platform.Targets;

namespace DemoApp.Kubernetes;

/// <summary>The Kubernetes settings of one entry of the section <c>Clusters</c>.</summary>
/// <param name="Kubeconfig">File; null for the usual ones (KUBECONFIG, ~/.kube/config, or inside a pod its service account).</param>
/// <param name="Context">Context in the kubeconfig; null for its current one.</param>
/// <param name="Service">The name of the database's Service.</param>
internal sealed record ClusterConfig(string Name, string? Kubeconfig, string? Context, string Namespace, string Rec, string Service)
{
    /// <summary>The ConfigMap that names the service a page goes through, under the key <see cref="RouteKey"/>.</summary>
    public const string RouteMap = "demoapp-route";

    /// <summary>The label of everything that DemoApp stores in a cluster, by which it is found and removed.</summary>
    public const string StoredLabel = "app.kubernetes.io/name";

    public const string StoredLabelValue = "demoapp";

    public const string RouteKey = "service";

    /// <summary>The route to a cluster's local database, whatever its Service is called. It is also the default database name.</summary>
    public const string Own = "testdb";

    /// <summary>The service that spreads over the databases of all clusters.</summary>
    public const string Federated = "testdb-federated";

    /// <inheritdoc cref="ClusterSettings.DefaultNamespace"/>
    public const string DefaultNamespace = ClusterSettings.DefaultNamespace;

    /// <summary>The database's name in Redis Enterprise, which is also the name of its REDB or REAADB.</summary>
    public string Database { get; init; } = Service;

    /// <summary>The host name or CIDR to which the other clusters replicate; null if unknown. The fault linkCut blocks it.</summary>
    public string? ReplicationAddress { get; init; }

    /// <summary>False for a plain Redis that runs without Kubernetes. Nothing is then watched or stored.</summary>
    public bool HasKubernetes { get; init; } = true;

    /// <summary>Whether the user says that a database without a REDB or REAADB is Active-Active and has no persistence.</summary>
    public bool IsActiveActive { get; init; }

    /// <summary>Creates a handler that every request to this cluster passes last. Tests record and fail API calls with it.</summary>
    public Func<DelegatingHandler>? CreateHandler { get; init; }

    /// <summary>The beginning of every kubectl line for this cluster.</summary>
    public string Kubectl =>
        ShellCommand.Of([.. Context is null ? ["kubectl"] : (string[])["kubectl", "--context", Context], "-n", Namespace]);

    public static ClusterConfig From(ClusterSettings settings) => new(
        settings.Name ?? "", settings.Kubeconfig, settings.Context, settings.NamespaceOrDefault, settings.RecOrDefault,
        settings.ServiceOrDefault)
    {
        Database = settings.DatabaseOrDefault,
        HasKubernetes = settings.Kubernetes,
        IsActiveActive = settings.ActiveActive,
        ReplicationAddress = settings.ReplicationAddress,
    };
}
