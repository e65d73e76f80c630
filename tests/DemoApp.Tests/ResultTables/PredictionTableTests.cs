using System.Collections.Immutable;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Predictions;
using Xunit;

namespace DemoApp.Tests.ResultTables;

/// <summary>Besides the words of <see cref="Situation"/>, a row may begin with "team", which has no pause between its questions.</summary>
public sealed class PredictionTableTests
{
    [Fact]
    public void Questions_AfterEachObservation_AreAsTheTableSays() => Table.Check("predictions.txt", Describe);

    private static Field[] Describe(string row)
    {
        var pause = TimeSpan.FromSeconds(row.StartsWith("team ", StringComparison.Ordinal) ? 0 : 10);
        var observations = row.Replace("team ", "", StringComparison.Ordinal).Split(", ");
        List<ImmutableArray<Prediction>> history = [];
        ImmutableArray<Prediction> asked = [];
        for (var count = 1; count <= observations.Length; count++)
        {
            var world = Situation.Play(string.Join(", ", observations[..count])).World;
            asked = PredictionRules.Next(asked, PredictionObserver.Observe("a", world, []) with { Pause = pause });
            history.Add(asked);
        }

        var states = Question.InOrder.Select(question => Field.List(question.Id, history.Select(known => NameState(known, question))));
        return [.. states, Field.Lines("results", asked.Select(prediction => prediction.Result))];
    }

    private static string NameState(ImmutableArray<Prediction> asked, Question question) =>
        asked.FirstOrDefault(prediction => prediction.Id == question.Id) is { } found ? found.Observed ?? $"{found.State}" : "-";
}
