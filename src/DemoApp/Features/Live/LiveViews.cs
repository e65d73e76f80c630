using System.Text.Json.Serialization;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Api;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Guidance;
using DemoApp.Features.Workshop;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Live;

/// <summary>What the audience is told about one cluster: rec, pods, database and route as last observed.</summary>
/// <param name="Name">The name that requests use.</param>
/// <param name="Kubectl">The start of a kubectl command for this cluster and namespace.</param>
/// <param name="Home">Whether this is the first cluster, which stores the operations.</param>
/// <param name="Connected">Whether its API server answers.</param>
/// <param name="ObservedAt">When its objects were last known to be current.</param>
/// <param name="Error">Why its API server cannot be read. Null while it can.</param>
/// <param name="Rec">The RedisEnterpriseCluster object. Null if none was seen.</param>
/// <param name="Pods">The pods of the namespace, as kubectl lists them.</param>
/// <param name="Database">How the cluster's own database answers, whichever one its shop uses.</param>
/// <param name="Federated">The endpoints behind its federated service. Null if it has no such service.</param>
internal sealed record ClusterView(
    string Name, string Kubectl, bool Home, bool Connected, DateTimeOffset? ObservedAt, string? Error,
    RecSnapshot? Rec, TableSnapshot RecTable, ImmutableArray<PodView> Pods, DatabaseView Database, RouteView Route,
    ImmutableArray<EndpointView>? Federated, ClusterDiagnosis Diagnosis)
{
    /// <summary>Read this to know whether the cluster is well. To know whether its shop works, read route.status.</summary>
    public Health Health { get; init; } = Projections.HealthOf(Diagnosis);

    /// <summary>False for a plain Redis without Kubernetes. It has no API server, no rec, no pods and no operations.</summary>
    public bool Kubernetes { get; init; } = true;

    /// <summary>The product behind its federated service. Null without one, or if the Service does not tell.</summary>
    public FederationProduct? FederatedBy { get; init; }

    /// <summary>The resources that cannot be read although the API server answers. Their objects are the last ones seen.</summary>
    public ImmutableArray<StaleResource> Stale { get; init; } = [];

    /// <summary>What to do next. It is empty while the cause is hidden.</summary>
    public NextStep Next { get; init; } = NextStep.None;

    /// <summary>What its fail page says while its shop is down.</summary>
    public FailPageStatus FailPage { get; init; } = FailPageStatus.Unknown;

    /// <summary>The same as notAllowed, as data.</summary>
    public ImmutableArray<MissingRight> MissingRights { get; init; } = [];

    /// <summary>One sentence for each thing in the cluster that DemoApp is not allowed to see.</summary>
    public ImmutableArray<string> NotAllowed { get; init; } = [];

    /// <summary>The network faults; empty for callers from whom the cause is hidden.</summary>
    public ImmutableArray<FaultView> Faults { get; init; } = [];

    /// <summary>The faults that can be started here; empty without Chaos Mesh or the right to use it.</summary>
    public ImmutableArray<FaultKindView> FaultKinds { get; init; } = [];

    /// <summary>Omits the faults, clusterRecovery, the probes' details and what follows from them. The rec keeps its present state.</summary>
    public ClusterView WithoutCause() => this with
    {
        Rec = Rec is null ? null : Rec with { ClusterRecovery = null },
        Database = Database.TunnelBroken ? Database : Database with { Detail = HiddenStory.HideDetail(Database.Detail) },
        Route = Route with { Detail = HiddenStory.HideDetail(Route.Detail) },
        Federated = Federated?.Select(endpoint => endpoint with { Detail = HiddenStory.HideDetail(endpoint.Detail) }).ToImmutableArray(),
        Diagnosis = Diagnosis.WithoutCause(),
        Next = NextStep.None,
        Faults = [],
    };
}

/// <param name="Name">The pod's name.</param>
/// <param name="Ready">Its ready containers and all its containers, such as 1/2.</param>
/// <param name="Status">The status that kubectl prints, such as Running or Terminating.</param>
/// <param name="Restarts">How often its containers have restarted.</param>
/// <param name="Age">Its age as kubectl prints it.</param>
/// <param name="CreatedAt">When it was created.</param>
internal sealed record PodView(string Name, string Ready, string Status, int Restarts, string Age, DateTimeOffset? CreatedAt);

/// <param name="Name">The database's name, such as testdb.</param>
/// <param name="Since">When the status became what it is.</param>
/// <param name="LatencyMs">The latency of its last response, in milliseconds. Null without a response.</param>
/// <param name="Detail">Why it does not serve, for people. Null while it does.</param>
/// <param name="Endpoints">Ready addresses behind the service, host:port.</param>
/// <param name="ObservedAt">When it was last probed.</param>
internal sealed record DatabaseView(
    string Name, TestdbStatus Status, DateTimeOffset Since, double? LatencyMs, string? Detail, ImmutableArray<string> Endpoints,
    DateTimeOffset ObservedAt)
{
    /// <summary>Whether it accepts connections but replies with an error, for example because it is full.</summary>
    public bool Rejects { get; init; }

    /// <summary>Whether DemoApp's port-forward is broken. The database itself may be healthy.</summary>
    public bool TunnelBroken { get; init; }

    /// <summary>Whether nothing has replied since DemoApp started. The address may then be wrong.</summary>
    public bool NeverAnswered { get; init; }
}

/// <summary>The service that a cluster's shop uses, and its status. The database behind it may be another cluster's.</summary>
/// <param name="Service">It is testdb, testdb-federated or group.</param>
/// <param name="Status">What the shop gets: Refused is a 500, and Silent is a 504.</param>
/// <param name="Since">When that status began.</param>
/// <param name="Detail">Why it does not serve, for people. Null while it does.</param>
/// <param name="Refused">The value in the ConfigMap, verbatim, if it names an unknown service. Otherwise null.</param>
internal sealed record RouteView(string Service, TestdbStatus Status, DateTimeOffset Since, string? Detail, string? Refused)
{
    /// <summary>
    /// The cluster whose database serves the route. Null while none does, and behind the federated service, which hides it.
    /// </summary>
    public string? ServedBy { get; init; }
}

/// <param name="Kind">It is always snapshot.</param>
/// <param name="Epoch">Names the series of sequence numbers. It changes with a restart, and when a drill starts or ends.</param>
/// <param name="Sequence">The number of the last change that it includes.</param>
/// <param name="At">The server's time.</param>
/// <param name="Mode">It is lab or real.</param>
/// <param name="Clusters">Every cluster, the home cluster first.</param>
/// <param name="Operations">The latest 20 operations.</param>
/// <param name="HiddenMode">Whether <c>Story:Hidden</c> is on, or a drill is running.</param>
/// <param name="CauseHidden">Whether operations and faults are hidden from this caller.</param>
internal sealed record SnapshotMessage(
    string Kind, string Epoch, long Sequence, DateTimeOffset At, string Mode, ImmutableArray<ClusterView> Clusters,
    ImmutableArray<OperationView> Operations,
    OperationStop? Stop, OutageStatus Outage, bool HiddenMode = false, bool CauseHidden = false)
{
    /// <summary>The kinds that a finding can name.</summary>
    public ImmutableArray<CauseKind> Causes { get; } = Features.Drill.Causes.All;

    /// <summary>The version of the scripts and style sheets. A page that was loaded with another one reloads itself.</summary>
    public string AssetVersion { get; init; } = "";

    /// <summary>Where the lab's team is in the handout. It is absent in a lab that is no team's.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ProgressView? Progress { get; init; }

    public SnapshotMessage WithoutCause()
    {
        ImmutableArray<ClusterView> clusters = [.. Clusters.Select(cluster => cluster.WithoutCause())];
        return this with { Clusters = clusters, Operations = [], Outage = OutageWithoutCause(Clusters), CauseHidden = true };
    }

    /// <summary>Returns the outage as the clusters' symptoms show it, without any operation.</summary>
    public static OutageStatus OutageWithoutCause(IEnumerable<ClusterView> clusters) =>
        OutageStatus.From(OutageState.Find([.. clusters.Select(cluster => cluster.Diagnosis.WithoutCause())], [], default));
}

/// <param name="Kind">It is always cluster.</param>
/// <param name="Sequence">Grows by one with each change.</param>
/// <param name="At">When the change was observed.</param>
internal sealed record ClusterMessage(string Kind, long Sequence, DateTimeOffset At, ClusterView Cluster, OutageStatus Outage);

/// <param name="Kind">It is always operation.</param>
/// <param name="Sequence">Grows by one with each change.</param>
/// <param name="At">When the change was observed.</param>
internal sealed record OperationMessage(string Kind, long Sequence, DateTimeOffset At, OperationView Operation, OutageStatus Outage);

/// <param name="Kind">It is always stop.</param>
/// <param name="Sequence">Grows by one with each change.</param>
/// <param name="At">When the change was observed.</param>
/// <param name="Stop">The emergency stop. Null if it was lifted.</param>
internal sealed record StopMessage(string Kind, long Sequence, DateTimeOffset At, OperationStop? Stop);

/// <summary>Only a team's lab sends it.</summary>
/// <param name="Kind">It is always progress.</param>
/// <param name="Sequence">Grows by one with each change.</param>
/// <param name="At">When the change was observed.</param>
/// <param name="Progress">Where the team is in the handout.</param>
internal sealed record ProgressMessage(string Kind, long Sequence, DateTimeOffset At, ProgressView Progress);

/// <summary>
/// Is sent every second, so that a client can tell that its connection is alive and how old its data is. It does not increase the
/// sequence number.
/// </summary>
/// <param name="Kind">It is always heartbeat.</param>
/// <param name="Sequence">Repeats the number of the last change.</param>
/// <param name="At">The server's time.</param>
/// <param name="Clusters">How current each cluster's data is.</param>
/// <param name="RefreshSeconds">How often shop pages refresh themselves. With 0, they do not.</param>
internal sealed record HeartbeatMessage(
    string Kind, long Sequence, DateTimeOffset At, ImmutableArray<ClusterPulse> Clusters, int RefreshSeconds)
{
    /// <summary>The line at the top of attendees' pages, about the emergency stop or a running lesson. Null if there is none.</summary>
    public string? Notice { get; init; }

    /// <summary>Changes when attendees' pages have another card to show, such as a question. It is absent while they have none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Prediction { get; init; }
}

/// <param name="Name">The cluster's name.</param>
/// <param name="Connected">Whether its API server answers.</param>
/// <param name="ObservedAt">When its objects were last known to be current.</param>
/// <param name="LatencyMs">The latency of its database's last response, in milliseconds. Null without a response.</param>
internal sealed record ClusterPulse(string Name, bool Connected, DateTimeOffset? ObservedAt, double? LatencyMs);
