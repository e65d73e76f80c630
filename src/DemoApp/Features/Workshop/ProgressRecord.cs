using System.Text.Json.Serialization;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Workshop;

/// <summary>What a team has done, as progress.json stores it.</summary>
internal sealed record ProgressRecord(TeamStep Step, DateTimeOffset Since)
{
    public const int NewestFormat = 1;

    public int Format { get; } = NewestFormat;

    public bool HasConnected { get; init; }

    public bool HasCart { get; init; }

    /// <summary>Whether the handout's key was there too.</summary>
    public bool HasStake { get; init; }

    public bool IsDrilling { get; init; }

    /// <summary>The outage that goes on, or else the last one.</summary>
    public OutageRecord? Outage { get; init; }

    /// <summary>The last repaired outage before <see cref="Outage"/>.</summary>
    public OutageRecord? EarlierOutage { get; init; }

    public ImmutableArray<EndedDrill> Drills { get; init; } = [];

    /// <summary>The questions about the first outage that is not abandoned.</summary>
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

    /// <summary>The outage that counts. Starting over in a second one leaves the first as the result.</summary>
    [JsonIgnore]
    public OutageRecord? Result => Outage is { Status: TeamOutageStatus.Abandoned } ? EarlierOutage ?? Outage : Outage;

    private bool HasFailedOver => Outage?.Done.Contains(TeamStep.FailOver) == true;

    /// <summary>Returns <see cref="StepSeconds"/> with the time on the current step.</summary>
    public ImmutableDictionary<TeamStep, double> CountStepSeconds(DateTimeOffset now) =>
        StepSeconds.SetItem(Step, Math.Round(StepSeconds.GetValueOrDefault(Step) + Math.Max(0, (now - Since).TotalSeconds), 1));
}

/// <summary>A cluster recovery that was not part of a drill.</summary>
internal sealed record OutageRecord(string Cluster, DateTimeOffset BeganAt, TeamOutageStatus Status)
{
    public ImmutableArray<TeamStep> Done { get; init; } = [TeamStep.Break];

    public ImmutableArray<TeamStep> WithoutKubectl { get; init; } = [];

    /// <summary>They are copied from the report, which may be deleted to make room for newer ones.</summary>
    public OutageFigures? Figures { get; init; }

    /// <summary>Whether the figures have stopped changing.</summary>
    public bool IsMeasured { get; init; }

    public DateTimeOffset? FailedOverAt { get; init; }

    public DateTimeOffset? RepairedAt { get; init; }

    public OutageRecord WithDone(TeamStep step) => Done.Contains(step) ? this : this with { Done = Done.Add(step) };

    public OutageRecord WithOperation(TeamStep step) =>
        WithoutKubectl.Contains(step) ? this : this with { WithoutKubectl = WithoutKubectl.Add(step) };
}

internal sealed record OutageFigures(string Report, double? DowntimeSeconds, ImmutableArray<OutageBand> Bands);

/// <param name="Id">The id of its operation.</param>
internal sealed record EndedDrill(string Id, DrillStatus Status, double Seconds, Debrief Debrief)
{
    /// <summary>Whether the team has neither solved it nor given up, as after Start over. Records of 0.13.0 lack it.</summary>
    public bool WasInterrupted { get; init; }
}
