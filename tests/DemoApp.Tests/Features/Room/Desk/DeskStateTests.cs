using DemoApp.Features.Room;
using DemoApp.Features.Room.Desk;
using DemoApp.Features.Room.Experiments;
using DemoApp.Features.Room.Questions;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Room.Desk;

public sealed class DeskStateTests
{
    private const string Silent = "ok, recovering, silent, silent";
    private const string FailedOver = $"{Silent}, silent federated route=testdb-federated";

    [Fact]
    public void SecondResult_IsRevealedOnlyAfterItsExperiment()
    {
        var state = Play(FailedOver);
        var sample = new Sample([new(ExperimentOutcome.Failed, 1000)], Party.Desk);
        var round = state.Round with { Sent = state.Round.Sent.Add(ExperimentSlide.OneConnection, Task.FromResult(sample)) };
        var sent = state with { Round = round };

        Assert.True(Question.Connections.FindIn(state.Round.Asked)!.HasEnded);
        Assert.Equal(["pods"], state.Revealed.Asked.Select(asked => asked.Id));
        Assert.Equal(["pods", "connections"], sent.Revealed.Asked.Select(asked => asked.Id));
    }

    [Fact]
    public void Connections_WhileTheBrokenDatabaseRefuses_AreNotOffered()
    {
        Assert.Equal([ExperimentSlide.OneConnection, ExperimentSlide.Reconnect], Play(FailedOver).Experiments);
        Assert.Empty(Play($"{FailedOver}, refused federated route=testdb-federated").Experiments);
    }

    private static DeskState Play(string row)
    {
        var observations = row.Split(", ");
        DeskState? state = null;
        for (var count = 1; count <= observations.Length; count++)
        {
            var world = Situation.Play(string.Join(", ", observations[..count])).World;
            state = DeskState.Follow(state, "a", cluster => PredictionObserver.Observe(cluster, world, []), asks: true);
        }
        return state!;
    }
}
