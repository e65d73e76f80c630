using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Room.Questions;

/// <summary>A question that attendees answer before the outage does.</summary>
/// <param name="Id">It is pods or connections.</param>
/// <param name="Text">The question, for people.</param>
/// <param name="Answers">What attendees can choose.</param>
/// <param name="State">Whether it takes answers, and whether the outage has decided it.</param>
/// <param name="Answered">How many attendees have answered.</param>
/// <param name="Counts">How many chose each answer, by its id. Null while it is open, so that nobody follows the crowd.</param>
/// <param name="Observed">The id of the answer that happened. Null unless it is decided.</param>
/// <param name="Result">What happened and why, for people. Null until it is decided or void.</param>
internal sealed record PredictionView(
    string Id, string Text, ImmutableArray<Answer> Answers, PredictionState State, int Answered, IReadOnlyDictionary<string, int>? Counts,
    string? Observed, string? Result)
{
    /// <summary>Whether phones and the stage show it now.</summary>
    public bool IsShown { get; init; }

    /// <summary>When it was asked. A question that is asked again, as after a reset, has lost its answers.</summary>
    public DateTimeOffset OpenedAt { get; init; }

    /// <summary>The result as its slide explains it. Only the first question has that, once it is decided.</summary>
    public ResultExplanation? Explanation { get; init; }

    /// <param name="answers">Null if this process has none to this question.</param>
    public static PredictionView From(Question question, Prediction prediction, AnswerStore? answers)
    {
        var view = new PredictionView(
            question.Id, question.Text, question.Answers, prediction.State, prediction.Answered, null, prediction.Observed,
            prediction.Result)
        {
            OpenedAt = prediction.OpenedAt,
            Explanation = PodResult.Explain(prediction),
        };
        if (prediction.State == PredictionState.Open)
        {
            return view with { Answered = answers?.Counts.Values.Sum() ?? 0 };
        }

        var counts = prediction.Counts ?? [];
        return view with { Counts = question.Answers.ToDictionary(answer => answer.Id, answer => counts.GetValueOrDefault(answer.Id)) };
    }
}
