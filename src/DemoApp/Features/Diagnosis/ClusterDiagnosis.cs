using System.Text.Json.Serialization;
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
    /// <summary>The number of ready endpoints of the Service that the shop uses. Null without one, or if unknown or hidden.</summary>
    public int? Endpoints { get; init; }

    /// <summary>Why the shop gets nothing from a database that may be running. It is absent if there is no such sign.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public Obstacle Obstacle { get; init; }

    /// <summary>Whether the shop uses the federated service, and that does not exist. It is absent if not.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool LacksService { get; init; }

    internal ClusterFacts Facts { get; private init; } = null!;

    internal ClusterHistory History { get; init; } = ClusterHistory.Unknown;

    internal LabStart Start { get; private init; } = LabStart.Over;

    /// <inheritdoc cref="ClusterPhases.IsUnrepaired"/>
    internal bool IsUnrepaired { get; private init; }

    /// <summary>Whether the nodes have stopped since the database last served. If not, only the way to it may have failed.</summary>
    internal bool HasLostNodes { get; private init; }

    /// <summary>Whether it was Healthy at any time since DemoApp started. Until then, it may merely be starting.</summary>
    internal bool HasBeenHealthy => ReadyWhenHealthy is not null;

    internal bool InRecovery => Phase == ClusterPhase.Recovering;

    internal bool IsStarting => Phase == ClusterPhase.Starting;

    internal ClusterIncident? OpenIncident => Incident is { EndedAt: null } ? Incident : null;

    /// <summary>Whether it has an incident, or its shop or its database is down for another reason than the lab's start.</summary>
    internal bool IsTroubled => !IsStarting && (OpenIncident is not null || Facts.IsShopDown || Facts.IsDatabaseDown);

    /// <summary>Whether it can take over from another cluster. A missing pod or a slow network does not prevent that.</summary>
    internal bool IsAvailable => Facts.IsDatabaseServing && Facts.IsCurrent && IsRecReadyOrNotNeeded;

    /// <summary>Whether a story, a lesson or a drill may begin. A rollout leaves a cluster Healthy between two pods.</summary>
    internal bool IsSettled => Phase == ClusterPhase.Healthy && !Facts.IsUpdating;

    /// <summary>Whether a ready pod accepts connections that nothing answers, which turns 500 into 504.</summary>
    internal bool TimesOut => Facts is { Database: TestdbStatus.Silent, Quorum.Ready: > 0 };

    private int? ReadyWhenHealthy { get; init; }

    private bool IsFailing => Phase is not (ClusterPhase.Healthy or ClusterPhase.Unknown or ClusterPhase.Starting);

    private bool IsRecReadyOrNotNeeded => Facts.IsRecReady || !Facts.HasKubernetes;

    /// <summary>Adds an observation to what is known. Adding the same one again changes nothing.</summary>
    /// <param name="previous">Null for the first observation.</param>
    /// <param name="start">Null if the lab's start has not changed since the previous observation.</param>
    public static ClusterDiagnosis Next(ClusterDiagnosis? previous, ClusterFacts facts, DateTimeOffset now, LabStart? start = null)
    {
        start ??= previous?.Start ?? LabStart.Over;
        if (start.IsUnderWay)
        {
            facts = facts with { IsStarting = true };
        }

        var isUnrepaired = ClusterPhases.IsUnrepaired(previous is { IsUnrepaired: true }, facts);
        var phase = ClusterPhases.Find(facts, isUnrepaired);
        var nodes = NodesView.From(facts);
        var hasLostNodesNow = isUnrepaired || facts.HasQuorum == false || facts.Rec is { IsUp: false };
        var isDownSinceLoss = previous is { HasLostNodes: true } && !facts.IsDatabaseServing;
        var hasLostNodes = hasLostNodesNow || isDownSinceLoss;
        var next = new ClusterDiagnosis(phase, nodes, facts.Shop, Projections.RepairNeedOf(phase, facts), previous?.Incident)
        {
            Facts = facts,
            // A shop that is served has an endpoint, whether or not the watch has seen it.
            Endpoints = facts is { Endpoints: 0, Shop: TestdbStatus.Serving } ? null : facts.Endpoints,
            Obstacle = Obstacles.Find(facts, hasLostNodes),
            LacksService = facts is { LacksService: true, IsStarting: false },
            History = previous?.History ?? ClusterHistory.Unknown,
            Start = start,
            IsUnrepaired = isUnrepaired,
            HasLostNodes = hasLostNodes,
            ReadyWhenHealthy = phase == ClusterPhase.Healthy ? nodes.Ready : previous?.ReadyWhenHealthy,
        };
        return next.WithIncident(next.FollowIncident(now));
    }

    /// <summary>One slow reply is no outage, and the first probes after a start may fail although the database serves.</summary>
    public bool IsInOutage(DateTimeOffset now) => Facts.IsDatabaseDown && now - Facts.DatabaseSince >= ClusterIncident.MinOutage;

    /// <summary>Takes over an incident from before DemoApp started, unless the cluster has had another, or has healed.</summary>
    public ClusterDiagnosis Resume(ClusterIncident earlier, DateTimeOffset now)
    {
        if (earlier.EndedAt is not null)
        {
            return Incident is null ? WithIncident(earlier) : this;
        }

        var isAlreadyResumed = Incident?.BeganAt <= earlier.BeganAt;
        if (isAlreadyResumed || HasBeenHealthy || !IsFailing)
        {
            return this;
        }

        var mayBeStarting = OpenIncident is null && Facts.IsDatabaseDown && !IsInOutage(now);
        return mayBeStarting ? this : WithIncident(earlier.Add(this));
    }

    /// <summary>Diagnoses the cluster from its present symptoms alone, for callers from whom the cause is hidden.</summary>
    public ClusterDiagnosis WithoutCause()
    {
        var symptoms = Facts.WithoutCause();
        var began = Incident?.BeganAt ?? default;
        var diagnosis = Next(null, symptoms, began).Resume(ClusterIncident.Begin(symptoms, began), DateTimeOffset.MaxValue);
        return diagnosis with { Failure = null };
    }

    /// <summary>An incident begins when the cluster leaves Healthy, and ends when it serves and nothing is seen to be wrong.</summary>
    private ClusterIncident? FollowIncident(DateTimeOffset now)
    {
        if (OpenIncident is { } open)
        {
            if (IsFailing)
            {
                return open.Add(this);
            }
            return Facts.IsDatabaseServing ? open.End(Nodes, now) : open;
        }

        // The first probes may fail, so until the cluster has been healthy, a cause must be known.
        if (IsFailing && (HasBeenHealthy || HasKnownCause(now)))
        {
            return ClusterIncident.Begin(Facts, now, ReadyWhenHealthy).Add(this);
        }
        return Incident;
    }

    private bool HasKnownCause(DateTimeOffset now)
    {
        var isLeftUnrepaired = IsUnrepaired && IsInOutage(now);
        return InRecovery || isLeftUnrepaired || !Facts.Faults.IsEmpty;
    }

    private ClusterDiagnosis WithIncident(ClusterIncident? incident)
    {
        var failure = incident is { EndedAt: null } ? Projections.FailureOf(this, incident) : null;
        return this with { Incident = incident, Failure = failure };
    }
}
