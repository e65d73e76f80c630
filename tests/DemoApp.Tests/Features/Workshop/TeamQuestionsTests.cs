using DemoApp.Features.Operations.Model;
using DemoApp.Features.Room.Questions;
using DemoApp.Features.Workshop;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Workshop;

public sealed class TeamQuestionsTests
{
    private static readonly DateTimeOffset Earlier = Situation.Start.AddMinutes(-1);

    /// <summary>A question is "Open", "lost" (open, and its pods were gone), "Closed" or "Decided". One with "new" is asked now.</summary>
    [Theory]
    [InlineData("none", "", "ok", "new Open")]
    [InlineData("none", "", "ok, recovering", "")]
    [InlineData("none", "Open", "ok, flag", "Open")]
    [InlineData("Abandoned", "lost", "ok", "new Open")]
    [InlineData("Abandoned", "Decided", "ok", "new Open")]
    [InlineData("Abandoned", "Decided", "ok, recovering", "")]
    [InlineData("Running", "", "ok", "")]
    [InlineData("Running", "lost", "ok, recovering, flag ready=1 silent", "Closed")]
    [InlineData("Repaired", "Open", "ok", "Void")]
    [InlineData("Repaired", "Decided", "ok", "Decided")]
    [InlineData("second", "Closed", "ok, recovering", "Void")]
    public void Questions_AfterAnObservation_FollowTheFirstOutageThatIsNotAbandoned(
        string outage, string asked, string observed, string expected)
    {
        var facts = PredictionObserver.Observe("a", Situation.Play(observed).World, []);

        var next = TeamQuestions.Next(CreateRecord(outage) with { Predictions = asked is "" ? [] : [CreateQuestion(asked)] }, facts);

        Assert.Equal(expected, string.Concat(next.Select(pods => pods.OpenedAt == Earlier ? $"{pods.State}" : $"new {pods.State}")));
    }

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
