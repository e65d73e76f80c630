using DemoApp.Redis;

namespace DemoApp.Features.Diagnosis;

/// <summary>What is the matter with one cluster. Guards, stories, reports and all pages read it, and none has rules of its own.</summary>
/// <param name="Shop">The status of the route that its shop uses.</param>
/// <param name="Repair">Whether the database waits for a person.</param>
/// <param name="Incident">The incident that goes on, or else the last one. Null if there was none.</param>
/// <param name="Failure">Names what goes on, such as break, killPods.minority or fault.slow. Null if no cause was seen.</param>
internal sealed record ClusterDiagnosis(
    ClusterPhase Phase, NodesView Nodes, TestdbStatus Shop, RepairNeed Repair, ClusterIncident? Incident = null, string? Failure = null)
{
    /// <summary>Whether the phase is Recovering.</summary>
    public bool InRecovery => Phase == ClusterPhase.Recovering;

    /// <summary>The number of ready endpoints of the Service that the shop uses. Null without one, or if unknown or hidden.</summary>
    public int? Endpoints { get; init; }

    internal ClusterFacts Facts { get; private init; } = null!;

    internal ClusterHistory History { get; init; } = ClusterHistory.Unknown;

    /// <inheritdoc cref="ClusterPhases.IsUnrepaired"/>
    internal bool IsUnrepaired { get; private init; }

    /// <summary>Whether the nodes have stopped since the database last served. If not, only the way to it may have failed.</summary>
    internal bool HasLostNodes { get; private init; }

    /// <summary>Whether it was Healthy at any time since DemoApp started. Until then, it may merely be starting.</summary>
    internal bool HasBeenHealthy => ReadyWhenHealthy is not null;

    internal ClusterIncident? OpenIncident => Incident is { EndedAt: null } ? Incident : null;

    /// <summary>Whether it can take over from another cluster. A missing pod or a slow network does not prevent that.</summary>
    internal bool IsAvailable =>
        Facts.IsDatabaseServing && Facts.IsCurrent && (!Facts.HasKubernetes || Facts.Rec is { IsUp: true, IsRecovering: false });

    /// <summary>Whether a story, a lesson or a drill may begin. A rollout leaves a cluster Healthy between two pods.</summary>
    internal bool IsSettled => Phase == ClusterPhase.Healthy && !Facts.IsUpdating;

    /// <summary>Whether a ready pod accepts connections that nothing answers, which turns 500 into 504.</summary>
    internal bool TimesOut => Facts is { Database: TestdbStatus.Silent, Quorum.Ready: > 0 };

    private int? ReadyWhenHealthy { get; init; }

    private bool IsFailing => Phase is not (ClusterPhase.Healthy or ClusterPhase.Unknown);

    /// <summary>Adds an observation to what is known. Adding the same one again changes nothing.</summary>
    /// <param name="previous">Null for the first observation.</param>
    public static ClusterDiagnosis Next(ClusterDiagnosis? previous, ClusterFacts facts, DateTimeOffset now)
    {
        var isUnrepaired = ClusterPhases.IsUnrepaired(previous is { IsUnrepaired: true }, facts);
        var phase = ClusterPhases.Find(facts, isUnrepaired);
        var nodes = NodesView.From(facts);
        var next = new ClusterDiagnosis(phase, nodes, facts.Shop, Projections.RepairNeedOf(phase, facts), previous?.Incident)
        {
            Facts = facts,
            // A shop that is served has an endpoint, whether or not the watch has seen it.
            Endpoints = facts is { Endpoints: 0, Shop: TestdbStatus.Serving } ? null : facts.Endpoints,
            History = previous?.History ?? ClusterHistory.Unknown,
            IsUnrepaired = isUnrepaired,
            HasLostNodes = isUnrepaired || facts is { HasQuorum: false } or { Rec.IsUp: false }
                || (previous is { HasLostNodes: true } && !facts.IsDatabaseServing),
            ReadyWhenHealthy = phase == ClusterPhase.Healthy ? nodes.Ready : previous?.ReadyWhenHealthy,
        };
        return next.With(next.FollowIncident(now));
    }

    /// <summary>One slow reply is no outage, and the first probes after a start may fail although the database serves.</summary>
    public bool IsInOutage(DateTimeOffset now) => Facts.IsDatabaseDown && now - Facts.DatabaseSince >= ClusterIncident.MinOutage;

    /// <summary>Takes over an incident from before DemoApp started, unless the cluster has had another, or has healed.</summary>
    public ClusterDiagnosis Resume(ClusterIncident earlier, DateTimeOffset now)
    {
        if (earlier.EndedAt is not null)
        {
            return Incident is null ? With(earlier) : this;
        }
        var isTakenOver = Incident?.BeganAt <= earlier.BeganAt;
        var goesOn = IsFailing && !HasBeenHealthy && (OpenIncident is not null || IsInOutage(now) || !Facts.IsDatabaseDown);
        return goesOn && !isTakenOver ? With(earlier.Add(this)) : this;
    }

    /// <summary>Diagnoses the cluster from its present symptoms alone, for callers from whom the cause is hidden.</summary>
    public ClusterDiagnosis WithoutCause()
    {
        var symptoms = Facts.WithoutCause();
        var began = Incident?.BeganAt ?? default;
        return Next(null, symptoms, began).Resume(ClusterIncident.Begin(symptoms, began), DateTimeOffset.MaxValue) with { Failure = null };
    }

    /// <summary>An incident begins when the cluster leaves Healthy, and ends when it serves and nothing is seen to be wrong.</summary>
    private ClusterIncident? FollowIncident(DateTimeOffset now)
    {
        if (!IsFailing)
        {
            return Facts.IsDatabaseServing ? OpenIncident?.End(Nodes, now) ?? Incident : Incident;
        }
        // The start of DemoApp or of its lab is no incident, so until the cluster has been healthy, a cause must be known.
        var hasCause = InRecovery || !Facts.Faults.IsEmpty || (IsUnrepaired && IsInOutage(now));
        if (OpenIncident is null && !HasBeenHealthy && !hasCause)
        {
            return Incident;
        }
        return (OpenIncident ?? ClusterIncident.Begin(Facts, now, ReadyWhenHealthy)).Add(this);
    }

    private ClusterDiagnosis With(ClusterIncident? incident) =>
        this with { Incident = incident, Failure = incident is { EndedAt: null } ? Projections.FailureOf(this, incident) : null };
}
