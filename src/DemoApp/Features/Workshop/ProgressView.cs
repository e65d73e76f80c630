using System.Text.Json.Serialization;
using DemoApp.Features.Drill;
using DemoApp.Features.Room.Questions;
using DemoApp.Platform;

namespace DemoApp.Features.Workshop;

/// <summary>Where a team is in the handout, and its results. Nothing in it tells which drill is running.</summary>
/// <param name="Team">The team's name.</param>
/// <param name="At">The server's time.</param>
/// <param name="Step">Where the team is.</param>
/// <param name="StepTitle">The step's name for people.</param>
/// <param name="Since">When the team reached the step, or when it last failed over, or began or ended a drill.</param>
/// <param name="IsWaiting">Whether there is nothing to do, because the pods are starting, a reset runs, or all steps are done.</param>
/// <param name="IsDrilling">Whether a drill is running.</param>
/// <param name="Steps">All steps in their order.</param>
/// <param name="ShopStatus">200, 500 or 504. It is that of a shop that fails, if one does. Null if it is not known.</param>
/// <param name="Outage">The handout's outage. Null before the break. Once it is repaired, nothing replaces it.</param>
/// <param name="Drills">The drills that have ended, the oldest first.</param>
/// <param name="Feedback">What the step still lacks, after an attempt or a minute. Null if nothing, or if it only needs time.</param>
internal sealed record ProgressView(
    string Team, DateTimeOffset At, TeamStep Step, string StepTitle, DateTimeOffset Since, bool IsWaiting, bool IsDrilling,
    ImmutableArray<TeamStepView> Steps, int? ShopStatus, TeamOutageView? Outage, ImmutableArray<TeamDrillView> Drills,
    TeamFeedback? Feedback)
{
    /// <summary>When the lab was made. A reset and a restart keep it.</summary>
    public DateTimeOffset CreatedAt { get; init; }

    /// <summary>The questions that the team has been asked about its first outage. During a drill, it has only results.</summary>
    public ImmutableArray<PredictionView> Predictions { get; init; } = [];

    public static ProgressView From(string team, ProgressRecord record, DateTimeOffset now)
    {
        var seconds = record.CountStepSeconds(now);
        var steps = Enum.GetValues<TeamStep>().Where(step => step != TeamStep.Done)
            .Select(step => new TeamStepView(step, step.Title(), IsDone(step, record), FindSeconds(step)));
        var isWaiting = record is { IsResetting: true } or { Step: TeamStep.Watch or TeamStep.Done, IsDrilling: false, Feedback: null };
        var outage = record.Result is { } result ? TeamOutageView.From(result) : null;
        return new(
            team, now, record.Step, record.Step.Title(), record.Since, isWaiting, record.IsDrilling, [.. steps], record.ShopStatus, outage,
            [.. record.Drills.Select(TeamDrillView.From)], record.Feedback)
        {
            CreatedAt = record.CreatedAt,
        };

        double? FindSeconds(TeamStep step) => seconds.TryGetValue(step, out var time) ? time : null;
    }

    private static bool IsDone(TeamStep step, ProgressRecord record) => step switch
    {
        TeamStep.Connect => record.HasConnected,
        TeamStep.Stake => record.HasStake,
        TeamStep.FirstDrill => record.PlayedDrills >= 1,
        TeamStep.SecondDrill => record.PlayedDrills >= 2,
        _ => record.Result is { Status: not TeamOutageStatus.Abandoned } outage && outage.Done.Contains(step),
    };
}

/// <param name="Id">Which step it is.</param>
/// <param name="Title">Its name for people.</param>
/// <param name="IsDone">Whether its conditions have held. A skipped step is not done. A team stays at Fail over once it is done.</param>
/// <param name="Seconds">All the time that the team has been on it. Null if it has not been there.</param>
internal sealed record TeamStepView(TeamStep Id, string Title, bool IsDone, double? Seconds);

/// <param name="Text">What is missing, and where, for people.</param>
/// <param name="Command">The handout's lines that would mend it, for a shell. Null if there are none.</param>
internal sealed record TeamFeedback(string Text, string? Command)
{
    /// <summary>Whether the lab has lost one of its own objects, which only a reset brings back.</summary>
    public bool NeedsReset { get; init; }
}

/// <param name="Cluster">The cluster that was broken.</param>
/// <param name="BeganAt">When its first sign was seen.</param>
/// <param name="Status">Whether it is over, and how.</param>
/// <param name="DowntimeSeconds">How long the shop has answered with errors, as in the report. Null until that is measured.</param>
/// <param name="Bands">How the shop did over time. Time that was not observed has no band.</param>
/// <param name="Report">The id of its report. Null until there is one.</param>
/// <param name="WithoutKubectl">The steps that a button or the API did.</param>
/// <param name="FailoverSeconds">When another cluster first served the shop, in seconds after the break. Null if none has.</param>
/// <param name="RepairSeconds">When the database served again, in seconds after the break. Null unless it is repaired.</param>
internal sealed record TeamOutageView(
    string Cluster, DateTimeOffset BeganAt, TeamOutageStatus Status, double? DowntimeSeconds, ImmutableArray<OutageBand> Bands,
    string? Report, ImmutableArray<TeamStep> WithoutKubectl, double? FailoverSeconds, double? RepairSeconds)
{
    public static TeamOutageView From(OutageRecord outage) => new(
        outage.Cluster, outage.BeganAt, outage.Status, outage.Figures?.DowntimeSeconds, outage.Figures?.Bands ?? [], outage.Figures?.Report,
        outage.WithoutKubectl, FromBreak(outage, outage.FailedOverAt), FromBreak(outage, outage.RepairedAt));

    private static double? FromBreak(OutageRecord outage, DateTimeOffset? at) =>
        at - outage.BeganAt is { } time ? Math.Round(time.TotalSeconds, 1) : null;
}

[JsonConverter(typeof(EnumNameConverter<TeamOutageStatus>))]
internal enum TeamOutageStatus
{
    /// <summary>The database has not served since the break.</summary>
    [JsonStringEnumMemberName("running")] Running,

    /// <summary>The database serves again.</summary>
    [JsonStringEnumMemberName("repaired")] Repaired,

    /// <summary>A reset has ended it.</summary>
    [JsonStringEnumMemberName("abandoned")] Abandoned,
}

/// <param name="State">It is Serving, Down or Silent.</param>
/// <param name="From">Its start, in seconds after the break.</param>
/// <param name="To">Its end, in seconds after the break.</param>
internal sealed record OutageBand(string State, double From, double To);

/// <param name="Id">The id under which its debrief stays readable.</param>
/// <param name="Incident">The incident's number.</param>
/// <param name="Title">The incident's name.</param>
/// <param name="Outcome">It is repaired, workedAround, damaged, givenUp or failed.</param>
/// <param name="Seconds">The time on its clock.</param>
/// <param name="Hints">How many hints were taken.</param>
internal sealed record TeamDrillView(string Id, int Incident, string Title, string Outcome, double Seconds, int Hints)
{
    public static TeamDrillView From(EndedDrill drill)
    {
        var debrief = drill.Debrief;
        return new(drill.Id, debrief.Incident, debrief.Title, debrief.Outcome ?? NameEnd(drill.Status), drill.Seconds, debrief.HintsUsed);
    }

    /// <summary>A drill that an early release has solved has no outcome in its debrief.</summary>
    private static string NameEnd(DrillStatus status) => status switch
    {
        DrillStatus.Solved => "repaired",
        DrillStatus.GivenUp => "givenUp",
        _ => "failed",
    };
}
