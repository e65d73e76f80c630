using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Workshop;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Workshop;

public sealed class TeamQuestionsTests
{
    private const string Rerouted = "federated route=testdb-federated", StartOver = "running=reset, ok, succeeded=reset";
    private const string EarlyFailover = $"recovering, recovering {Rerouted}, recovering {Rerouted}, silent {Rerouted}";

    private static readonly DateTimeOffset Earlier = Situation.Start.AddMinutes(-1);

    /// <summary>A question is "Open", "lost" (open, and its pods were gone), "Closed" or "Decided". One with "new" is asked now.</summary>
    [Theory]
    [InlineData("none", "", "ok", "new Open")]
    [InlineData("none", "", "ok, recovering", "")]
    [InlineData("none", "Open", "ok, flag", "Open")]
    [InlineData("Abandoned", "lost", "ok", "new Open")]
    [InlineData("Abandoned", "Decided", "ok", "Decided")]
    [InlineData("Abandoned", "Closed", "ok, recovering", "")]
    [InlineData("Running", "", "ok", "")]
    [InlineData("Running", "lost", "ok, recovering, flag ready=1 silent", "Closed")]
    [InlineData("Repaired", "Open", "ok", "Void")]
    [InlineData("Repaired", "Decided", "ok", "Decided")]
    [InlineData("Repaired", "Closed", "ok, recovering", "Void")]
    [InlineData("second", "Closed", "ok, recovering", "Void")]
    public void Questions_AfterAnObservation_FollowTheFirstOutageThatIsNotAbandoned(
        string outage, string asked, string observed, string expected)
    {
        var facts = PredictionObserver.Observe("a", Situation.Play(observed).World, []);

        var next = TeamQuestions.Next(CreateRecord(outage) with { Predictions = asked is "" ? [] : [CreateQuestion(asked)] }, facts);

        Assert.Equal(expected, string.Concat(next.Select(pods => pods.OpenedAt == Earlier ? $"{pods.State}" : $"new {pods.State}")));
    }

    [Theory]
    [InlineData("recovering, silent, silent, silent federated, silent federated", "pods timesOut, connections some")]
    [InlineData($"recovering, recovering {Rerouted}, recovering {Rerouted}", "pods Void, connections Open")]
    [InlineData($"{EarlyFailover}, silent {Rerouted}", "pods Void, connections Open")]
    [InlineData($"{EarlyFailover}, silent {Rerouted} changed=Job, silent {Rerouted}", "pods Void, connections some")]
    [InlineData($"{EarlyFailover}, silent {Rerouted} go-on, silent {Rerouted}", "pods Void, connections some")]
    [InlineData($"{EarlyFailover}, {Rerouted}", "pods Void, connections Void")]
    [InlineData("recovering, recovering federated, silent federated, silent federated", "pods timesOut, connections Open")]
    [InlineData("recovering, recovering route=group, silent route=group", "pods Void")]
    [InlineData($"recovering, silent, silent, silent {StartOver}", "pods timesOut")]
    [InlineData($"recovering, silent, silent, silent {StartOver}, recovering, silent, silent federated", "pods timesOut, connections some")]
    [InlineData($"recovering, recovering {StartOver}", "pods Open")]
    [InlineData($"{EarlyFailover}, silent {Rerouted} changed=Job, silent {Rerouted}, silent {StartOver}", "connections some, pods Open")]
    public void Questions_OfATeam_AreAskedUntilAnOutageHasDecidedThem(string row, string expected)
    {
        var asked = TeamSituation.Play($"ok, ok, {row}", isAsked: true).Record.Predictions;

        Assert.Equal(expected, string.Join(", ", asked.Select(question => $"{question.Id} {question.Observed ?? $"{question.State}"}")));
    }

    [Fact]
    public void FirstQuestion_AfterAnEarlyFailover_SaysWhyItHasNoAnswer() => Assert.Equal(
        "Not observed, because the shop had failed over before the pods were back.",
        TeamSituation.Play($"ok, ok, {EarlyFailover}", isAsked: true).Record.Predictions[0].Result);

    private static ProgressRecord CreateRecord(string outage) => outage switch
    {
        "none" => new(TeamStep.Break, Earlier),
        "second" => CreateRecord("Running") with { EarlierOutage = new("a", Earlier, TeamOutageStatus.Repaired) },
        _ => new(TeamStep.Break, Earlier) { Outage = new("a", Earlier, Enum.Parse<TeamOutageStatus>(outage)) },
    };

    private static Prediction CreateQuestion(string state) =>
        new(Question.Pods.Id, state == "lost" ? PredictionState.Open : Enum.Parse<PredictionState>(state), Earlier)
        {
            HasLostPods = state != "Open",
        };
}
