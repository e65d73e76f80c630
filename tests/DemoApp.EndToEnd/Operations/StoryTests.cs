using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Operations;

/// <summary>The story that plays by itself.</summary>
[Long]
public sealed class StoryTests
{
    private const string Story = """{"kind":"story","pause":"next","repeat":true}""";

    [Fact]
    public async Task Story_LedByAClicker_ShowsEachActOnTheStage_AndARehearsalSaysWhatWillWork()
    {
        await using var program = await DemoProgram.StartAsync("0.05");
        await using var browsers = await Browsers.StartAsync();
        var stage = await browsers.OpenAsync($"{program.Address}stage", 1920, 1080);
        await stage.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.NoPreference });
        var console = await browsers.OpenAsync(program.SignInLink);
        var bar = console.Locator(".story-bar");
        await console.GetByRole(AriaRole.Tab, new() { Name = "Play all" }).ClickAsync();
        await Expect(console.Locator(".plan-list li")).ToHaveCountAsync(8);
        await console.GetByRole(AriaRole.Combobox, new() { Name = "Pause" }).SelectOptionAsync("next");
        await Browsers.PressAsync(console, "Play the story");
        await Expect(bar).ToContainTextAsync("Break begins when you press Next act.");

        // A stage that is not signed in says so. On the console, a list that has the focus does not take the clicker's keys.
        await Expect(stage.Locator("#act")).ToHaveTextAsync("Healthy");
        await stage.Keyboard.PressAsync("PageDown");
        await Expect(stage.Locator("#act-words")).ToContainTextAsync("Sign in at /admin");
        await console.GetByLabel("Auto-refresh phones").FocusAsync();
        await console.Keyboard.PressAsync("PageDown");
        await Expect(bar).ToContainTextAsync("Federate begins when");
        await Expect(stage.Locator("#act")).ToHaveTextAsync("Watch");
        await console.Keyboard.PressAsync("b");
        await Expect(stage.Locator("#act-words")).ToContainTextAsync("Paused.");
        await console.Keyboard.PressAsync("PageDown");
        await Expect(bar).ToContainTextAsync("Repair begins when");
        await Expect(stage.Locator("#act")).ToHaveTextAsync("Federate");
        await program.EndedAsync((await program.OperationsAsync()).First(one => $"{one!["kind"]}" == "break")!.Id());
        // A presenter who heals by hand is a step ahead, and the story follows.
        await program.DoAsync("""{"kind":"repair","cluster":"demo-clustera"}""");
        await console.Keyboard.PressAsync("ArrowRight");
        await Expect(bar).ToContainTextAsync("Reset begins when");

        // The blank key is a toggle. After Stop, the bar says what is left, with the way back.
        await console.Keyboard.PressAsync(".");
        await Expect(bar).ToContainTextAsync("Paused.");
        await console.Keyboard.PressAsync(".");
        await Expect(bar).ToContainTextAsync("Reset begins when");
        await bar.GetByRole(AriaRole.Button, new() { Name = "Stop the story" }).ClickAsync();
        await Expect(bar).ToContainTextAsync("The shop in demo-clustera uses testdb-federated.");
        await bar.GetByRole(AriaRole.Button, new() { Name = "Reset" }).ClickAsync();
        await bar.GetByRole(AriaRole.Button, new() { Name = "Confirm reset" }).ClickAsync();
        await Expect(bar).ToBeHiddenAsync();

        await console.GetByRole(AriaRole.Tab, new() { Name = "Play all" }).ClickAsync();
        await console.GetByLabel("Rehearsal").CheckAsync();
        await Browsers.PressAsync(console, "Rehearse the story");
        var found = console.Locator(".verdict li");
        await Expect(found).ToHaveCountAsync(5);
        await console.AssertFitsLaptopAsync();
        await Expect(found.Nth(0)).ToContainTextAsync("Phones cannot open the address on the stage.");
        await Expect(found.Nth(1)).ToContainTextAsync("The stage page is open (1920 × 1080).");
        await Expect(found.Nth(4)).ToContainTextAsync("All six acts worked");
        browsers.AssertNoComplaints();
    }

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
