using DemoApp.Features.Talk.Lessons;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Talk.Lessons;

public sealed class LessonInterferenceTests
{
    private const string ChangedRoute = "Somebody changed a shop's route, so the lesson's figures would be wrong";

    [Theory]
    [InlineData("running=lose-one-pod, route=group", null)]
    [InlineData("running=lose-one-pod written, pods=2", null)]
    [InlineData("running=lose-one-pod written, pods=2 route=group", ChangedRoute)]
    [InlineData("running=break-prepared written, recovering route=group", null)]
    [InlineData("running=break-prepared written, recovering", ChangedRoute)]
    public void Route_InterferesOnlyIfItIsUnexpectedDuringTheFailure(string situation, string? expected)
    {
        var world = Situation.Play(situation).World;

        Assert.Equal(expected, LessonHistory.FindInterference(world.AllOperations[0], world));
    }
}
