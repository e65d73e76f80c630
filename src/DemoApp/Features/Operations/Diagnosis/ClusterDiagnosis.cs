using System.Text.Json.Serialization;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Redis;

namespace DemoApp.Features.Operations.Diagnosis;

/// <summary>What is the matter with one cluster. Guards, stories, reports and all pages read it, and none has rules of its own.</summary>
/// <param name="Shop">The status of the route that its shop uses.</param>
/// <param name="InRecovery">Whether a cluster recovery was requested or is under way.</param>
/// <param name="Repair">Whether the database waits for a person.</param>
/// <param name="Incident">The incident that goes on, or else the last one. Null if there was none.</param>
/// <param name="Failure">Names what goes on, such as break, killPods.minority or fault.slow. Null if no cause was seen.</param>
internal sealed record ClusterDiagnosis(
    NodesView Nodes, TestdbStatus Shop, bool InRecovery, RepairNeed Repair, ClusterIncident? Incident, string? Failure)
{
    [JsonIgnore]
    public ClusterFacts Facts { get; private init; } = null!;

    [JsonIgnore]
    public ClusterIncident? OpenIncident => Incident is { EndedAt: null } ? Incident : null;

    /// <summary>Whether a ready pod accepts connections that nothing answers, which turns 500 into 504.</summary>
    [JsonIgnore]
    public bool TimesOut => Facts is { Database: TestdbStatus.Silent, Quorum.Ready: > 0 };

    [JsonIgnore]
    public Lesson? Lesson => this switch
    {
        { Repair: RepairNeed.Needed, Facts.Database: TestdbStatus.Silent } => Diagnosis.Lesson.PodsBack,
        { Nodes: { Quorum: false, Ready: 0 }, Facts.IsDatabaseDown: true } => Diagnosis.Lesson.NoPods,
        _ => null,
    };

    private int? ReadyWhenHealthy { get; init; }

    /// <summary>Adds an observation to what is known. Adding the same one again changes nothing.</summary>
    /// <param name="previous">Null for the first observation.</param>
    public static ClusterDiagnosis Next(ClusterDiagnosis? previous, ClusterFacts facts, DateTimeOffset now)
    {
        var nodes = NodesView.From(facts);
        // The operator may clear its flag before the rec has left Initializing.
        var inRecovery = facts.Rec is { IsRecovering: true } || (previous is { InRecovery: true } && facts.Rec is { IsStartingPods: true });
        var lacksPods = nodes.Quorum is not null && nodes.Ready < facts.Quorum.Desired;
        var (incident, readyWhenHealthy) = (previous?.Incident, previous?.ReadyWhenHealthy);
        if (facts.IsDatabaseDown || inRecovery || lacksPods || !facts.Faults.IsEmpty)
        {
            incident = (previous?.OpenIncident ?? new(now, readyWhenHealthy, facts.Route, facts.IsFederated)).Add(facts, nodes);
        }
        else if (facts.Database == TestdbStatus.Serving)
        {
            incident = previous?.OpenIncident?.End(nodes, now) ?? incident;
            readyWhenHealthy = nodes.Quorum is null ? readyWhenHealthy ?? 0 : nodes.Ready;
        }

        return new(nodes, facts.Shop, inRecovery, FindRepairNeed(facts, nodes, incident), incident, FindFailure(facts, nodes, incident))
        {
            Facts = facts,
            ReadyWhenHealthy = readyWhenHealthy,
        };
    }

    /// <summary>Diagnoses the cluster from its present symptoms alone, for callers from whom the cause is hidden.</summary>
    public ClusterDiagnosis WithoutCause()
    {
        var rec = Facts.Rec is null ? null : Facts.Rec with { ClusterRecovery = false };
        var symptoms = Facts with { Rec = rec, Faults = [], IsBlocked = false, WasLeftBroken = false };
        return Next(null, symptoms, Incident?.BeganAt ?? default) with { Failure = null };
    }

    private static RepairNeed FindRepairNeed(ClusterFacts facts, NodesView nodes, ClusterIncident? incident)
    {
        var isOperatorDone = facts.Rec is { IsUp: true, IsRecovering: false } && nodes.Quorum != false;
        if (!facts.IsDatabaseDown || !isOperatorDone || facts.HasAccessProblem)
        {
            return RepairNeed.None;
        }

        // Behind a network fault, even a repaired database looks silent.
        return incident is { Recovery: true } && !facts.IsBlocked ? RepairNeed.Needed : RepairNeed.Unknown;
    }

    private static string? FindFailure(ClusterFacts facts, NodesView nodes, ClusterIncident? incident) => incident switch
    {
        null or { EndedAt: not null } => null,
        { Recovery: true } => BreakKind.Id,
        { LostPods: > 0 and var lost } when lost >= nodes.Total => "killPods.all",
        { LostPods: > 0 and var lost } => nodes.Total - lost >= nodes.Needed ? "killPods.minority" : "killPods.majority",
        // A delay that outlasts the timeouts is a silent database, whatever its kind.
        _ when facts.IsBlocked => "fault.silent",
        _ when facts.Faults is [var kind, ..] => $"fault.{kind}",
        _ => null,
    };
}

[JsonConverter(typeof(EnumNameConverter<RepairNeed>))]
internal enum RepairNeed
{
    /// <summary>The database answers, or a repair cannot help now.</summary>
    None,

    /// <summary>The database is down behind a running rec, and may return by itself.</summary>
    Unknown,

    /// <summary>The operator has finished a recovery, and the database waits for a person.</summary>
    Needed,
}
