using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;

namespace DemoApp.Features.Room.Desk;

/// <summary>What the console's guide offers a presenter outside a talk. At most one of question and experiment is set.</summary>
internal sealed record DeskView
{
    /// <summary>The question that comes before the next act.</summary>
    public DeskQuestion? Question { get; init; }

    /// <summary>The experiment that comes before the next act.</summary>
    public DeskOffer? Experiment { get; init; }

    /// <summary>What was predicted, what happened and why, for the question whose result the guide has reached.</summary>
    public string? Result { get; init; }

    /// <summary>The experiments that fit this point of the outage.</summary>
    public ImmutableArray<DeskSlide> Slides { get; init; } = [];

    /// <summary>What this outage has shown so far, in order.</summary>
    public ImmutableArray<DeskFinding> Findings { get; init; } = [];

    /// <summary>Whether the page to take home has the presenter's own waits, and no later failure has ended since.</summary>
    public bool HasWaits { get; init; }

    /// <param name="describe">Words an experiment's slide from the round's results.</param>
    public static DeskView From(DeskState state, Func<ExperimentSlide, ExperimentView> describe)
    {
        var (round, next) = (state.Revealed, state.Next);
        return new()
        {
            Question = next is QuestionSlide { Question: var asked }
                ? new(asked.Id, asked.Text, asked.Answers, round.Answers.GetValueOrDefault(asked)?.Id)
                : null,
            Experiment = next is ExperimentSlide { Desk: { } step } ? new(next.Id, step.Button, step.Invitation) : null,
            Result = state.Reached is { } reached ? DescribeResult(round, reached) : null,
            Slides = [.. state.Experiments.Select(slide => new DeskSlide(describe(slide), round.IsWaiting(slide)))],
            Findings = [.. Slide.All.Select(FindFinding).OfType<DeskFinding>()],
        };

        DeskFinding? FindFinding(Slide slide)
        {
            var text = slide switch
            {
                ResultSlide result => DescribeResult(round, result.Question),
                ExperimentSlide experiment when round.FindSample(experiment).Count > 0 => describe(experiment).Headline,
                _ => null,
            };
            return text is null ? null : new(slide.Before == Act.Federate ? Act.Watch : Act.Federate, text);
        }
    }

    /// <returns>Null until the question has ended, and for a void one that nobody answered.</returns>
    private static string? DescribeResult(DeskRound round, Question question) =>
        (question.FindIn(round.Asked), round.Answers.GetValueOrDefault(question)) switch
        {
            ({ HasEnded: true } prediction, { } own) => $"You predicted “{own.Text}”. {Describe(prediction)}",
            ({ State: PredictionState.Decided } prediction, null) => Describe(prediction),
            _ => null,
        };

    private static string? Describe(Prediction prediction) => PodResult.DescribeBriefly(prediction) ?? prediction.Result;
}

/// <param name="Id">It is pods or connections.</param>
/// <param name="Text">The question, for people.</param>
/// <param name="Answers">What can be chosen.</param>
/// <param name="Predicted">The id of the answer that was chosen, or null.</param>
internal sealed record DeskQuestion(string Id, string Text, ImmutableArray<Answer> Answers, string? Predicted);

/// <param name="Slide">The id of its slide.</param>
/// <param name="Label">The words on its button.</param>
/// <param name="Invitation">Says what the button is for.</param>
internal sealed record DeskOffer(string Slide, string Label, string Invitation);

/// <param name="Experiment">The slide, with the results of its last requests.</param>
/// <param name="IsWaiting">Whether requests are under way. The slide has no results until all have ended.</param>
internal sealed record DeskSlide(ExperimentView Experiment, bool IsWaiting);

/// <param name="Act">The act in which it was seen.</param>
/// <param name="Text">A question's result, or an experiment's headline.</param>
internal sealed record DeskFinding(Act Act, string Text);
