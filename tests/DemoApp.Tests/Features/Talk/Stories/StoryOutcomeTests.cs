using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Talk.Stories;

public sealed class StoryOutcomeTests
{
    [Theory]
    [InlineData("recovering", "The database in a is down.")]
    [InlineData("ok", "Waiting for the database in a to go down.")]
    public void Break_ThatTheStoryHasStarted_WaitsUntilTheDatabaseIsDown(string situation, string detail)
    {
        var world = Situation.Play($"running=break, {situation}").World;
        var settings = StorySettings.From(new StoryRequest(), world);

        Assert.Equal(detail, StoryScript.Look(Act.Break, settings, world, world.AllOperations[0], world.Now).Detail);
    }

    [Theory]
    [InlineData("running=reset", false)]
    [InlineData("succeeded=reset", true)]
    public void Reset_IsOverOnceItsOperationHasSucceeded(string situation, bool isOver)
    {
        var world = Situation.Play(situation).World;
        var settings = StorySettings.From(new StoryRequest(), world);

        Assert.Equal(isOver, StoryScript.Look(Act.Reset, settings, world, world.AllOperations[0], world.Now).IsOver);
    }

    [Theory]
    [InlineData(false, null, false)]
    [InlineData(true, null, true)]
    [InlineData(true, 500, false)]
    [InlineData(true, 1000, true)]
    public void StageReport_IsNewsOnlyInARehearsal_AndAtMostOnceASecond(bool isRehearsal, int? lastReportAgeMs, bool isNews)
    {
        var report = new StageSight(Situation.Start, true, 1920, 1080);
        var last = lastReportAgeMs is { } age ? report with { At = report.At.AddMilliseconds(-age) } : null;
        var story = new StoryView(Act.Healthy, Act.Break, 1, null, false, isRehearsal) { Stage = last };

        Assert.Equal(isNews, StoryCommands.IsNews(story, report));
    }

    [Fact]
    public void Result_OfAFailedStory_GivesTheReason()
    {
        var view = Situation.Play("failed=story").World.AllOperations[0];

        Assert.Equal($"Failed: {view.FailureReason}.", view.Kind.Result(view, "1 s"));
    }
}
