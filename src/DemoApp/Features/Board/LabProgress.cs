using System.Text.Json;
using System.Text.Json.Serialization;

namespace DemoApp.Features.Board;

/// <summary>
/// The response of a lab's <c>GET /api/v1/progress</c>. The lab may be of a later version, so the board has types of its own, and takes
/// any name for a step or an outcome.
/// </summary>
/// <param name="At">The lab's clock, which may differ from the board's.</param>
/// <param name="IsWaiting">Whether the team has nothing to do on this step.</param>
/// <param name="CreatedAt">When the lab was made.</param>
internal sealed record LabProgress(
    string Team, DateTimeOffset At, string Step, string StepTitle, DateTimeOffset Since, bool IsWaiting, IReadOnlyList<LabStep> Steps,
    IReadOnlyList<LabDrill> Drills, IReadOnlyList<LabPrediction> Predictions, DateTimeOffset CreatedAt, int? ShopStatus = null,
    LabOutage? Outage = null, LabFeedback? Feedback = null) : IJsonOnDeserialized
{
    private const int MaxSteps = 20, MaxDrills = 100, MaxBands = 2000, MaxPredictions = 20;

    internal TimeSpan Age => At - CreatedAt;

    public bool BelongsTo(string team) => Team.Equals(team, StringComparison.OrdinalIgnoreCase);

    /// <summary>All rows share one table and one response, so a progress that no lab could have gets into neither.</summary>
    void IJsonOnDeserialized.OnDeserialized()
    {
        var areListsUsable = IsUsable(Steps, MaxSteps) && IsUsable(Drills, MaxDrills) && IsUsable(Outage?.Bands ?? [], MaxBands);
        var arePredictionsUsable = IsUsable(Predictions, MaxPredictions) && Predictions.All(prediction => prediction.HasUsableCounts);
        if (!areListsUsable || !arePredictionsUsable || ShopStatus is < 100 or > 599)
        {
            throw new JsonException("No lab has such a progress.");
        }
    }

    /// <summary>The serializer does not check the elements of a list for null.</summary>
    private static bool IsUsable(IReadOnlyList<object?> list, int maxCount) => list.Count <= maxCount && !list.Contains(null);
}

/// <param name="Seconds">All the time that the team has spent on the step.</param>
internal sealed record LabStep(string Id, string Title, bool IsDone, double? Seconds = null);

internal sealed record LabOutage(
    string Status, IReadOnlyList<LabBand> Bands, IReadOnlyList<string> WithoutKubectl, double? DowntimeSeconds = null,
    string? Report = null, double? FailoverSeconds = null, double? RepairSeconds = null)
{
    /// <summary>An outage that a reset has ended is no result to compare.</summary>
    internal bool IsAbandoned => Status == "abandoned";
}

/// <summary>A state of the shop, in seconds from the break.</summary>
internal sealed record LabBand(string State, double From, double To);

internal sealed record LabDrill(string Outcome, int Hints, int Incident, double Seconds);

/// <param name="Counts">How many of the team's browsers chose each answer, by its id. Null while the question is open.</param>
/// <param name="Observed">The id of the answer that happened. Null unless the outage has decided it.</param>
internal sealed record LabPrediction(string Id, IReadOnlyDictionary<string, int>? Counts = null, string? Observed = null)
{
    private const int MaxAnswers = 20, MaxAttendees = 20_000;

    internal bool HasUsableCounts =>
        Counts is null || (Counts.Count <= MaxAnswers && Counts.Values.All(count => count is >= 0 and <= MaxAttendees));
}

/// <param name="Text">What the team's step still lacks.</param>
internal sealed record LabFeedback(string Text);

/// <param name="Result">The outcome in one sentence; null while it runs.</param>
internal sealed record LabOperation(string Id, string Status, string? Result = null);
