using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>The story that plays by itself.</summary>
[StartsEarly]
[FullTier("It plays the whole story twice, with a restart.")]
public sealed class StoryTests
{
    private const string Story = """{"kind":"story","pause":"next","repeat":true}""";

    [Fact]
    public async Task Story_ThatRepeats_GoesOnAfterARestart_UntilTheEmergencyStop()
    {
        await using var before = await DemoProgram.StartAsync("0.05", "--Operations:Lease=00:00:02");
        foreach (var (body, status) in new[]
        {
            ("""{"kind":"story","pause":"soon"}""", HttpStatusCode.BadRequest), ("""{"kind":"story","pods":1}""", HttpStatusCode.BadRequest),
            ("""{"kind":"story","cluster":"nowhere"}""", HttpStatusCode.UnprocessableEntity),
        })
        {
            Assert.Equal(status, (await before.AskAsync(body)).Status);
        }
        Assert.Empty(await before.OperationsAsync());
        var id = await before.BeginAsync(Story);
        Assert.Equal(HttpStatusCode.Conflict, (await before.AskAsync(Story)).Status);
        await LeadAsync(before, id, "break", "federate");
        await WaitsBeforeAsync(before, id, "repair");
        await before.InterruptAsync();

        await using var after = await DemoProgram.RestartAsync(before, "--Operations:Lease=00:00:02");
        await LeadAsync(after, id, "repair", "reset", "healthy", "break");
        await after.OperationAsync(id, "in its next round", one => one["story"]!["round"]!.GetValue<int>() == 2 && one["story"]!["act"]!.GetValue<string>() == "watch");
        await after.AskAsync("""{"reason":"fire drill"}""", "/stop");
        var stopped = await after.OperationAsync(id, "stopped, with the way back", one => one["undo"]?.GetValue<string>() == "reset");
        Assert.Equal("cancelled", stopped.Status());
        Assert.Contains("The database in demo-clustera is down.", stopped["result"]!.GetValue<string>(), StringComparison.Ordinal);
        await after.DoAsync("""{"kind":"reset"}""");
        Assert.Null((await after.OperationAsync(id, "nothing left", one => one["story"]!["left"]!.AsArray().Count == 0))["undo"]);
    }

    /// <summary>Presses Next before each act. Unlike a timed pause, this holds every state until the test has seen it.</summary>
    private static async Task LeadAsync(DemoProgram program, string id, params string[] acts)
    {
        foreach (var act in acts)
        {
            await WaitsBeforeAsync(program, id, act);
            Assert.Equal(HttpStatusCode.OK, (await program.AskAsync("", $"/{id}/next")).Status);
        }
    }

    private static Task<JsonNode> WaitsBeforeAsync(DemoProgram program, string id, string act) =>
        program.OperationAsync(id, $"before {act}", one => $"{one["story"]!["next"]}" == act);
}
