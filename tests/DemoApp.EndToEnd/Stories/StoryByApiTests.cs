using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The whole story by the HTTP API, as a script tells it without a browser.</summary>
[Collection(typeof(RecordedStoryLab))]
public sealed class StoryByApiTests(RecordedStory story) : RecordedStoryTests(story)
{
    [Fact]
    public void Attendee_DuringTheStory_Sees500Then504ThenTheShop() => Assert.Equal([200, 500, 504, 200], Story.Statuses);

    [Theory]
    [InlineData("break during the break", "Already running")]
    [InlineData("repair during the break", "Already running")]
    [InlineData("unfederate while routed", "Still in use")]
    [InlineData("break of the other cluster", "Last healthy cluster")]
    [InlineData("repair while healthy", "Nothing to repair")]
    public void Request_AtTheWrongMoment_IsRefused(string moment, string title)
    {
        var refusal = Story.Refusals[moment];

        Assert.Equal((HttpStatusCode.Conflict, title), (refusal.Status, $"{refusal.Body["title"]}"));
    }

    [Fact]
    public void Repair_DuringTheBreak_IsToldWhichOperationRuns() => Assert.Equal(
        $"{OperationCalls.Address}/{Story.Break.Id()}", $"{Story.Refusals["repair during the break"].Body["operation"]}");

    [Fact]
    public void Break_BesideAFailover_SucceedsInEveryStep()
    {
        Assert.Equal("succeeded", Story.Break.Status());
        Assert.All(
            Story.Break["steps"]!.AsArray(),
            step => Assert.Contains(step!.Status(), (string[])["succeeded", "skipped"]),
            throwIfEmpty: true);
    }

    [Fact]
    public async Task Repair_AfterTheBreak_SucceedsAndLeavesAnEvent()
    {
        var repair = await Lab.EndedAsync(Story.RepairId);

        Assert.Equal(["succeeded", "succeeded"], repair["steps"]!.AsArray().Select(step => step!.Status()));
        var message = $"repair of demo-clustera, requested by presenter (operation {Story.RepairId})";
        await Until.SeenAsync(
            "the repair's Event", () => Lab.KubectlAsync("describe", "rec", "demo-clustera", "-n", "redis"),
            described => described.Output.Contains(message, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Reset_AtTheEnd_RemovesTheRouteAndTheFederatedService()
    {
        var route = await Lab.KubectlAsync("get", "configmap", "demoapp-route", "-n", "redis", "-o", "jsonpath={.data.service}");

        Assert.Equal("testdb", route.Output);
        Assert.NotEqual(0, (await Lab.KubectlAsync("get", "svc", "testdb-federated", "-n", "redis")).ExitCode);
        Assert.Equal(200, await Lab.StatusAsync("/"));
    }
}
