using System.Collections.Immutable;
using System.Text.Json.Serialization;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Diagnosis;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Live;

/// <summary>What the audience is told about one cluster: rec, pods, database and route as last observed.</summary>
/// <param name="Federated">What is behind its federated service; null: there is none.</param>
internal sealed record ClusterView(
    string Name, string Kubectl, bool Home, ClusterState State, bool Connected, DateTimeOffset? ObservedAt, string? Error,
    RecSnapshot? Rec, TableSnapshot RecTable, ImmutableArray<PodView> Pods, DatabaseView Database, RouteView Route,
    ImmutableArray<EndpointView>? Federated, [property: JsonIgnore] ClusterHealth Condition, ClusterDiagnosis Diagnosis)
{
    public Health Health { get; init; } = Condition.Health;

    public Lesson? Lesson { get; init; } = Diagnosis.Lesson;

    /// <summary>False for a plain Redis without Kubernetes. It has no API server, no rec, no pods and no operations.</summary>
    public bool Kubernetes { get; init; } = true;

    /// <summary>The resources that cannot be read although the API server answers. Their objects are the last ones seen.</summary>
    public ImmutableArray<StaleResource> Stale { get; init; } = [];

    /// <summary>Whether the operator is done, and the database waits for a person. It is false while the cause is hidden.</summary>
    public bool NeedsRepair { get; init; } = Diagnosis.Repair == RepairNeed.Needed;

    /// <summary>What to do next. It is empty while the cause is hidden.</summary>
    public NextStep Next { get; init; } = NextStep.None;

    /// <summary>The same as <see cref="NotAllowed"/>, as data.</summary>
    public ImmutableArray<MissingRight> MissingRights { get; init; } = [];

    /// <summary>What of it this program may not see, a sentence each.</summary>
    public ImmutableArray<string> NotAllowed { get; init; } = [];

    /// <summary>The network faults; empty for callers from whom the cause is hidden.</summary>
    public ImmutableArray<FaultView> Faults { get; init; } = [];

    /// <summary>The faults that can be started here; empty without Chaos Mesh or the right to use it.</summary>
    public ImmutableArray<FaultKindView> FaultKinds { get; init; } = [];
}

internal sealed record PodView(string Name, string Ready, string Status, int Restarts, string Age, DateTimeOffset? CreatedAt);

/// <param name="Since">When the status became what it is.</param>
/// <param name="LatencyMs">The last answer's, in milliseconds; null without an answer.</param>
/// <param name="Endpoints">Ready addresses behind the service, host:port.</param>
internal sealed record DatabaseView(
    string Name, TestdbStatus Status, DateTimeOffset Since, double? LatencyMs, string? Detail, ImmutableArray<string> Endpoints,
        DateTimeOffset ObservedAt)
{
    /// <summary>Whether it accepts connections but replies with an error, for example because it is full.</summary>
    public bool Rejects { get; init; }

    /// <summary>Whether DemoApp's port-forward is broken. The database itself may be healthy.</summary>
    public bool TunnelBroken { get; init; }

    /// <inheritdoc cref="TestdbHealth.NeverAnswered"/>
    public bool NeverAnswered { get; init; }
}

/// <summary>The service its page goes through, and how that answers: the database may be another cluster's.</summary>
/// <param name="Refused">What the ConfigMap names when there is no such service, verbatim; else null.</param>
internal sealed record RouteView(string Service, TestdbStatus Status, DateTimeOffset Since, string? Detail, string? Refused)
{
    /// <summary>
    /// The cluster whose database serves the route. Null while none does, and behind the federated service, which hides it.
    /// </summary>
    public string? ServedBy { get; init; }
}

/// <param name="HiddenMode">Whether <c>Story:Hidden</c> is on, or a drill is running.</param>
/// <param name="CauseHidden">Whether operations and faults are hidden from this caller.</param>
internal sealed record SnapshotMessage(
    string Kind, string Epoch, long Sequence, DateTimeOffset At, string Mode, ImmutableArray<ClusterView> Clusters,
    ImmutableArray<OperationView> Operations,
    OperationStop? Stop, OutageStatus Outage, bool HiddenMode = false, bool CauseHidden = false)
{
    /// <summary>The kinds that a finding can name.</summary>
    public ImmutableArray<CauseKind> Causes { get; } = Features.Drill.Causes.All;
}

internal sealed record ClusterMessage(string Kind, long Sequence, DateTimeOffset At, ClusterView Cluster, OutageStatus Outage);

internal sealed record OperationMessage(string Kind, long Sequence, DateTimeOffset At, OperationView Operation, OutageStatus Outage);

/// <param name="Stop">Null: it is lifted.</param>
internal sealed record StopMessage(string Kind, long Sequence, DateTimeOffset At, OperationStop? Stop);

/// <summary>Every second, changes or not: that the link lives, and how old what was told is. Does not raise the sequence.</summary>
internal sealed record HeartbeatMessage(
    string Kind, long Sequence, DateTimeOffset At, ImmutableArray<ClusterPulse> Clusters, int RefreshSeconds);

/// <param name="LatencyMs">Of its database's last answer; null without one.</param>
internal sealed record ClusterPulse(string Name, bool Connected, DateTimeOffset? ObservedAt, double? LatencyMs);
