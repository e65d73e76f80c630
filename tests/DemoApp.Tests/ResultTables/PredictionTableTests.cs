using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using Xunit;

namespace DemoApp.Tests.ResultTables;

public sealed class PredictionTableTests
{
    [Fact]
    public void Questions_AfterEachObservation_AreAsTheTableSays() => Table.Check("predictions.txt", Describe);

    private static Field[] Describe(string row)
    {
        var observations = row.Split(", ");
        List<ImmutableArray<Prediction>> history = [];
        ImmutableArray<Prediction> asked = [];
        for (var count = 1; count <= observations.Length; count++)
        {
            var world = Situation.Play(string.Join(", ", observations[..count])).World;
            asked = PredictionRules.Next(asked, PredictionObserver.Observe("a", world, []));
            history.Add(asked);
        }

        var states = Question.InOrder.Select(question => Field.List(question.Id, history.Select(known => NameState(known, question))));
        return [.. states, Field.Lines("results", asked.Select(prediction => prediction.Result))];
    }

    private static string NameState(ImmutableArray<Prediction> asked, Question question) =>
        asked.FirstOrDefault(prediction => prediction.Id == question.Id) is { } found ? found.Observed ?? $"{found.State}" : "-";
}
