using System.Text.Json.Serialization;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.Workshop;

/// <summary>
/// What a team has done, as progress.json stores it. A decided prediction, an ended drill, and the first repaired outage with its ticks and
/// figures are kept until the lab is replaced.
/// </summary>
internal sealed record ProgressRecord(TeamStep Step, DateTimeOffset Since)
{
    public const int NewestFormat = 1;

    public int Format { get; } = NewestFormat;

    /// <summary>When the lab was made. Records of 0.15.0 and earlier lack it, and get the time at which their step began.</summary>
    public DateTimeOffset CreatedAt { get; init; } = Since;

    public bool HasConnected { get; init; }

    public bool HasCart { get; init; }

    /// <summary>Whether the handout's key was there too.</summary>
    public bool HasStake { get; init; }

    public bool IsDrilling { get; init; }

    /// <summary>The handout's outage. A new one replaces it only if Start over has abandoned it.</summary>
    public OutageRecord? Outage { get; init; }

    /// <summary>The last repaired outage before <see cref="Outage"/>. Only 0.15.0 and earlier set it, at a second break.</summary>
    public OutageRecord? EarlierOutage { get; init; }

    public ImmutableArray<EndedDrill> Drills { get; init; } = [];

    /// <summary>The team's questions, in the order in which they were asked.</summary>
    public ImmutableArray<Prediction> Predictions { get; init; } = [];

    /// <summary>The time on each step before <see cref="Since"/>. A team can come back to a step.</summary>
    public ImmutableDictionary<TeamStep, double> StepSeconds { get; init; } = [];

    [JsonIgnore]
    public int? ShopStatus { get; init; }

    /// <summary>The team's last try at its step. A restart forgets it, so feedback then waits as if there were none.</summary>
    [JsonIgnore]
    public Attempt? Attempt { get; init; }

    [JsonIgnore]
    public TeamFeedback? Feedback { get; init; }

    [JsonIgnore]
    public bool IsResetting { get; init; }

    /// <summary>Whether the team has failed over, and stays at that step to try the ten clients.</summary>
    [JsonIgnore]
    public bool IsAtFollowUp => Step == TeamStep.FailOver && HasFailedOver;

    /// <summary>The step that a write now belongs to. Where the team's own step has nothing to change, that is the next one.</summary>
    [JsonIgnore]
    public TeamStep NextTask => Step switch
    {
        TeamStep.Connect => TeamStep.Stake,
        TeamStep.Watch or TeamStep.FailOver => HasFailedOver ? TeamStep.Repair : TeamStep.FailOver,
        _ => Step,
    };

    /// <summary>The number of drills that have used up a step.</summary>
    [JsonIgnore]
    public int PlayedDrills => Drills.Count(drill => !drill.WasInterrupted);

    /// <summary>The outage that counts.</summary>
    [JsonIgnore]
    public OutageRecord? Result => Outage is { Status: TeamOutageStatus.Repaired } ? Outage : EarlierOutage ?? Outage;

    /// <summary>Whether the team has its result, so that any later outage has only its report.</summary>
    [JsonIgnore]
    public bool HasRepaired => Result is { Status: TeamOutageStatus.Repaired };

    private bool HasFailedOver => Outage?.Done.Contains(TeamStep.FailOver) == true;

    public Prediction? FindPrediction(Question question) => Predictions.FirstOrDefault(asked => asked.Id == question.Id);

    /// <summary>Returns <see cref="StepSeconds"/> with the time on the current step.</summary>
    public ImmutableDictionary<TeamStep, double> CountStepSeconds(DateTimeOffset now) =>
        StepSeconds.SetItem(Step, Math.Round(StepSeconds.GetValueOrDefault(Step) + Math.Max(0, (now - Since).TotalSeconds), 1));
}

/// <summary>A cluster recovery that was not part of a drill, a lesson or a talk.</summary>
internal sealed record OutageRecord(string Cluster, DateTimeOffset BeganAt, TeamOutageStatus Status)
{
    public ImmutableArray<TeamStep> Done { get; init; } = [TeamStep.Break];

    public ImmutableArray<TeamStep> WithoutKubectl { get; init; } = [];

    /// <summary>They are copied from the report, which may be deleted to make room for newer ones.</summary>
    public OutageFigures? Figures { get; init; }

    /// <summary>Whether the figures have stopped changing.</summary>
    public bool IsMeasured { get; init; }

    /// <summary>Whether the team has federated before it could answer the second question, and has not started the ten clients.</summary>
    public bool AwaitsClients { get; init; }

    public DateTimeOffset? FailedOverAt { get; init; }

    public DateTimeOffset? RepairedAt { get; init; }

    public OutageRecord WithDone(TeamStep step) => Done.Contains(step) ? this : this with { Done = Done.Add(step) };

    /// <summary>Notes that an operation has worked on the step, unless that is done already.</summary>
    public OutageRecord WithOperation(TeamStep step) =>
        WithoutKubectl.Contains(step) || Done.Contains(step) ? this : this with { WithoutKubectl = WithoutKubectl.Add(step) };
}

internal sealed record OutageFigures(string Report, double? DowntimeSeconds, ImmutableArray<OutageBand> Bands);

/// <param name="Id">The id of its operation.</param>
internal sealed record EndedDrill(string Id, DrillStatus Status, double Seconds, Debrief Debrief)
{
    /// <summary>Whether the team has neither solved it nor given up, as after Start over. Records of 0.13.0 lack it.</summary>
    public bool WasInterrupted { get; init; }
}
