using System.Net;
using System.Text.Json.Serialization;
using DemoApp.Kubernetes.Chaos;
using DemoApp.Kubernetes.Discovery;
using DemoApp.Kubernetes.Federation;
using DemoApp.Kubernetes.Tunnels;

namespace DemoApp.Kubernetes;

/// <summary>What was last observed of one cluster. Immutable; every observation makes a new one.</summary>
/// <param name="Kubectl">How kubectl reaches it: <c>kubectl --context demo-clustera -n redis</c>.</param>
/// <param name="Connected">Whether its API server answered the last probe.</param>
/// <param name="ObservedAt">When all of its data was last known to be current; null before the first answer.</param>
/// <param name="Error">Why its API server does not answer. Null while it answers.</param>
/// <param name="Rec">Its RedisEnterpriseCluster. Null if there is none.</param>
/// <param name="Endpoints">Ready addresses of the testdb service, host:port.</param>
/// <param name="Federated">
/// The addresses behind the federated service, as far as Kubernetes lists them. Null if there is no such service, or if nobody has
/// written its endpoints yet.
/// </param>
/// <param name="Route">The service that its shop is to use, verbatim from its ConfigMap. Null until that has been read.</param>
internal sealed record ClusterSnapshot(
    string Name,
    string Kubectl,
    bool Connected,
    DateTimeOffset? ObservedAt,
    string? Error,
    RecSnapshot? Rec,
    TableSnapshot RecTable,
    ImmutableArray<PodSnapshot> Pods,
    ImmutableArray<string> Endpoints,
    ImmutableArray<EndpointSnapshot>? Federated,
    string? Route)
{
    /// <inheritdoc cref="ClusterConfig.Database"/>
    public string Database { get; init; } = ClusterConfig.Own;

    /// <summary>The name of the database's Service.</summary>
    public string Service { get; init; } = ClusterConfig.Own;

    public string Namespace { get; init; } = ClusterConfig.DefaultNamespace;

    /// <summary>The name of its rec, whether or not that exists.</summary>
    public string RecName { get; init; } = Name;

    /// <inheritdoc cref="ClusterConfig.HasKubernetes"/>
    public bool HasKubernetes { get; init; } = true;

    /// <inheritdoc cref="ClusterTables.OtherRecs"/>
    public ImmutableArray<FoundRec>? OtherRecs { get; init; }

    /// <summary>The missing permission that hides the rec, or null.</summary>
    public AccessAnswer? RecDenial =>
        NotAllowed.FirstOrDefault(answer => answer.Need is { Verb: "list", Resource: "redisenterpriseclusters" });

    /// <summary>Whether the ConfigMap that names the route is known not to exist.</summary>
    public bool LacksRouteMap { get; init; }

    /// <inheritdoc cref="DatabaseSnapshot.IsInRecovery"/>
    public bool IsDatabaseInRecovery => Databases.Any(database => database.Name == Database && database.IsInRecovery);

    /// <summary>The pods behind <see cref="Endpoints"/>.</summary>
    public ImmutableArray<PodPort> ReadyPods { get; init; } = [];

    /// <summary>The Service's pods that were deleted, and still serve.</summary>
    public ImmutableArray<PodPort> TerminatingPods { get; init; } = [];

    /// <inheritdoc cref="FederatedStatus.FindProduct"/>
    public FederationProduct? FederatedBy { get; init; }

    /// <summary>The port of the Service testdb-federated, if it exists.</summary>
    public int? FederatedPort { get; init; }

    /// <summary>The resources whose watches fail. It is empty while the API server is unreachable, which makes everything stale.</summary>
    public ImmutableArray<StaleResource> Stale { get; init; } = [];

    public bool IsCurrent => Connected && Stale.IsEmpty;

    /// <summary>The permissions that its watches lack.</summary>
    public ImmutableArray<AccessAnswer> NotAllowed { get; init; } = [];

    /// <summary>
    /// Whether each watched resource has been listed, or is forbidden. Only then is it known that a rec or a pod does not exist, because
    /// at the start the watches report one after the other.
    /// </summary>
    public bool IsListed { get; init; }

    /// <summary>The databases of its rec. It is also empty if the account may not list them.</summary>
    public ImmutableArray<DatabaseSnapshot> Databases { get; init; } = [];

    /// <summary>The installed federation products. Null if they are not known.</summary>
    public ImmutableArray<FederationApi>? Federations { get; init; }

    /// <summary>Whether the federated service was created by someone else, so that DemoApp must not delete it.</summary>
    public bool IsFederatedByOthers { get; init; }

    /// <summary>Whether the Service testdb-federated exists and was created by DemoApp or from its manifest.</summary>
    public bool OwnsFederatedService { get; init; }

    /// <summary>The uid of the Service testdb-federated, if it exists.</summary>
    public string? FederatedUid { get; init; }

    /// <inheritdoc cref="FederatedStatus.IsMeshed"/>
    public bool IsMeshed { get; init; }

    public ChaosSnapshot Chaos { get; init; } = ChaosSnapshot.None;

    /// <inheritdoc cref="ClusterConfig.ReplicationAddress"/>
    public string? ReplicationAddress { get; init; }

    /// <summary>Whether the federated service has a ready endpoint besides this cluster's own database.</summary>
    public bool HasFederatedPeer => Federated?.Any(endpoint => endpoint.Ready && !Endpoints.Contains(endpoint.Address)) == true;

    /// <summary>Whether it also has this cluster's own database. One without a ready endpoint cannot be added, and is not missed.</summary>
    public bool HasFederatedBoth => HasFederatedPeer
        && (Endpoints.IsEmpty || Federated?.Any(endpoint => endpoint.Ready && Endpoints.Contains(endpoint.Address)) == true);

    /// <summary>Whether it is known that there is no federated service. One without endpoints exists.</summary>
    public bool LacksFederatedService => IsCurrent && IsListed && NotAllowed.IsEmpty && Federated is null && FederatedUid is null;

    /// <summary>Whether the database's Service has no ready endpoint, although its REDB reports no problem.</summary>
    public bool IsServiceEmpty => CountEndpoints(ClusterConfig.Own) == 0
        && Databases.Any(database => database.Name == Database && database is { IsPending: false, IsInRecovery: false });

    /// <summary>Counts the ready endpoints of a route's Service. Returns null if it has no Service, or they were not observed.</summary>
    public int? CountEndpoints(string route)
    {
        // An empty list proves nothing if it cannot be read, or if the database is not in this cluster.
        var mayReadEndpoints = !NotAllowed.Any(answer => answer.Need.Resource is "endpointslices" or "endpoints");
        var areEndpointsKnown = IsCurrent && IsListed && mayReadEndpoints;
        if (!areEndpointsKnown || Rec is null)
        {
            return null;
        }
        return route switch
        {
            ClusterConfig.Own => Endpoints.Length,
            ClusterConfig.Federated => Federated?.Count(endpoint => endpoint.Ready),
            _ => null,
        };
    }

    /// <summary>Says why there is no <see cref="Rec"/>, and what to do.</summary>
    public string DescribeMissingRec()
    {
        if (RecDenial is { } denial)
        {
            return $"DemoApp cannot see the rec of {Name}, because this is {denial.Sentence}. Grant it, or correct Clusters:n:Namespace.";
        }

        var advice = OtherRecs is [_, ..] others
            ? $"Found {string.Join(", ", others)}. Set Clusters:n:Rec and Clusters:n:Namespace to match."
            : "Check Clusters:n:Namespace. With a plain Redis, the shop, the routes and the reports still work.";
        return $"Breaks, repairs and scaling need Redis Enterprise, and {Name} has no RedisEnterpriseCluster named {RecName} in "
            + $"namespace {Namespace}. {advice}";
    }

    public bool HasSameSyncState(ClusterSnapshot other) =>
        (Connected, Error, IsListed) == (other.Connected, other.Error, other.IsListed)
        && Stale.SequenceEqual(other.Stale) && NotAllowed.SequenceEqual(other.NotAllowed);

    /// <summary>Creates the snapshot of a cluster that has not been observed yet.</summary>
    public static ClusterSnapshot Unseen(ClusterConfig config) =>
        new(
            config.Name, config.Kubectl, Connected: false, ObservedAt: null, Error: null, Rec: null, TableSnapshot.Empty,
            Pods: [], Endpoints: [], Federated: null, Route: null)
        {
            Database = config.Database,
            Service = config.Service,
            Namespace = config.Namespace,
            RecName = config.Rec,
            HasKubernetes = config.HasKubernetes,
        };
}

/// <param name="Name">The object's name.</param>
/// <param name="State">status.state, verbatim; null before the operator wrote one.</param>
/// <param name="SpecStatus">Whether the operator accepts the spec: Valid or Invalid.</param>
/// <param name="ClusterRecovery">The flag that a break sets. It is absent while the cause is hidden.</param>
internal sealed record RecSnapshot(
    string Name, string? State, string? SpecStatus,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] bool? ClusterRecovery)
{
    /// <summary>The state of a cluster whose operator replaces its pods one by one.</summary>
    public const string RollingUpdate = "RunningRollingUpdate";

    /// <summary>With the value <c>true</c>, the owner of a rec says that all its data may be lost.</summary>
    public const string DisposableLabel = "demoapp/disposable";

    /// <summary>The states of a cluster recovery, in order.</summary>
    public static ImmutableArray<string> RecoveryStates { get; } = ["RecoveryReset", "RecoveringFirstPod", "Initializing"];

    /// <summary>Whether a recovery was requested or is under way.</summary>
    [JsonIgnore]
    public bool IsRecovering => ClusterRecovery == true || State is "RecoveryReset" or "RecoveringFirstPod";

    /// <summary>
    /// Whether the operator is at work. A new cluster passes through Initializing too, so that state alone is no recovery.
    /// </summary>
    [JsonIgnore]
    public bool IsStartingPods => IsRecovering || State == "Initializing";

    /// <summary>Whether its pods are up. That includes a rolling update.</summary>
    [JsonIgnore]
    public bool IsUp => State is "Running" or RollingUpdate;

    /// <summary>When the object was created.</summary>
    public DateTimeOffset? CreatedAt { get; init; }

    /// <summary>How many nodes the cluster is to have; null: its spec does not say.</summary>
    public int? Nodes { get; init; }

    /// <summary>metadata.generation, which grows with every change of the spec.</summary>
    [JsonIgnore]
    public long? Generation { get; init; }

    /// <summary>Whether its nodes keep their files on volumes: without them nothing is left to recover from.</summary>
    [JsonIgnore]
    public bool IsPersistent { get; init; } = true;

    /// <summary>Whether it has the <see cref="DisposableLabel"/>.</summary>
    [JsonIgnore]
    public bool IsDisposable { get; init; }

    /// <summary>status.licenseStatus.licenseState, verbatim; null where it is not known.</summary>
    [JsonIgnore]
    public string? License { get; init; }
}

/// <summary>The API server's own table: column names in capitals and cells as kubectl prints them.</summary>
/// <param name="Columns">The headings.</param>
/// <param name="Rows">The cells of each object, in the order of the headings.</param>
internal sealed record TableSnapshot(ImmutableArray<string> Columns, ImmutableArray<ImmutableArray<string>> Rows)
{
    public static readonly TableSnapshot Empty = new([], []);
}

/// <param name="Target">The pod behind it, <c>cluster/pod</c> when another cluster's; null where nobody says.</param>
internal sealed record EndpointSnapshot(string Address, string? Target, bool Ready)
{
    internal bool ServesWhileTerminating { get; init; }
}

/// <param name="Ready">Ready containers of all, such as <c>1/2</c>.</param>
internal sealed record PodSnapshot(string Name, string Ready, string Status, string Restarts, string Age, DateTimeOffset? CreatedAt)
{
    /// <summary>Distinguishes the pod from an earlier pod of the same name.</summary>
    public string? Uid { get; init; }

    public bool IsNode { get; init; }

    /// <summary>Whether it belongs neither to Redis Enterprise nor to DemoApp, and only shares their namespace.</summary>
    public bool IsOfOtherWorkload { get; init; }

    /// <summary>The version of its StatefulSet's template.</summary>
    public string? Revision { get; init; }

    public bool IsDeleting { get; init; }

    public ImmutableArray<string> Finalizers { get; init; } = [];

    public ImmutableArray<IPAddress> Addresses { get; init; } = [];

    /// <summary>When the pod became unready, according to its status; null if it is ready or its status does not say.</summary>
    public DateTimeOffset? UnreadySince { get; init; }

    /// <summary>Whether the pod is running, and all its containers are ready.</summary>
    public bool IsReady => Ready.Split('/') is [var ready, var all] && ready == all && Status == "Running";
}
