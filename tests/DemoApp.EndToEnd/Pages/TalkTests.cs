using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>A first-time presenter gives the talk from the console, and falls back on the replay.</summary>
[StartsEarly]
public sealed class TalkTests
{
    [Fact]
    public async Task Talk_GivenWithAClicker_ShowsItsLinesAndTheSameActEverywhere()
    {
        await using var program = await DemoProgram.StartAsync("0.05");
        await using var browsers = await Browsers.StartAsync();
        var axe = await Axe.LoadAsync();
        var stage = await browsers.OpenAsync($"{program.Address}stage?shop", 1920, 1080);
        var console = await browsers.OpenAsync(program.SignInLink);
        await Expect(console.Locator(".start-hint")).ToContainTextAsync("For phones to join, restart with --room");
        await using var cordon = await Cordon.CreateAsync(program);

        await console.GetByRole(AriaRole.Button, new() { Name = "Present it" }).ClickAsync();
        await console.GetByRole(AriaRole.Combobox, new() { Name = "Running order" }).SelectOptionAsync("20");
        await Browsers.PressAsync(console, "Start the talk");
        await ShowsAsync("Healthy", "This is a real shop", "to show the first question");
        await console.GetByText("The same with kubectl").ClickAsync();
        var breakCommand = console.Locator(".copy-lines code", new() { HasText = "clusterRecovery" });
        await Expect(breakCommand).ToBeVisibleAsync();
        await console.GetByText("The same with kubectl").ClickAsync();
        await Expect(console.GetByRole(AriaRole.Timer)).Not.ToHaveTextAsync("0:00");
        await Expect(console.Locator(".talk-plan")).ToHaveTextAsync("until 1:30");

        // A stage that is not signed in says so. On the console, a list that has the focus does not take the clicker's keys.
        // The press is repeated, because the stage may learn later than the console that Healthy is over.
        await Until.SeenAsync("the notice", PressOnStageAsync, text => text.Contains("Sign in at /admin", StringComparison.Ordinal));
        await console.GetByLabel("Auto-refresh phones").FocusAsync();
        await TurnAsync("PageDown", "ask-pods", "Predict, by show of hands", "to start Break");
        await Expect(stage.Locator("#slide")).ToContainTextAsync("Predict, by show of hands");
        await console.Keyboard.PressAsync("PageDown");
        await ShowsAsync("Break", "No pod, no quorum, no database.", "Press nothing. Waiting for the pods");
        await Expect(stage.Locator("#command mark").First).ToContainTextAsync("clusterRecovery");
        await axe.CheckAsync(console, "talk");

        // These presses come too early. If one of them queued the failover, the story would not wait in Watch.
        await console.Keyboard.PressAsync("PageDown");
        await stage.Keyboard.PressAsync("PageDown");
        await Expect(stage.Locator("#act-words")).ToContainTextAsync("Waiting for the pods");
        await cordon.LiftAsync();
        await ShowsAsync("Watch", "The pods are back, but the database is not", "to show the first result");

        await Expect(stage.Locator("#headline")).ToHaveTextAsync("The pods are back. The database is not.");
        await Expect(stage.FrameLocator("iframe").Locator("h1")).ToContainTextAsync("504");

        // The blank key is a toggle, and starts nothing.
        await console.Keyboard.PressAsync(".");
        await Expect(stage.Locator("#act-words")).ToContainTextAsync("Paused.");
        await Expect(console.Locator(".talk-instruction")).ToContainTextAsync("Paused.");
        await console.Keyboard.PressAsync("b");
        await ShowsAsync("Watch", "Every pod is green", "to show the first result");

        // Back on the first slide returns to the diagram.
        await TurnAsync("PageDown", "result-pods", "The shop timed out", "to show the library's defaults");
        await console.Keyboard.PressAsync("PageUp");
        await ShowsAsync("Watch", "Every pod is green", "to show the first result");
        await TurnAsync("PageDown", "result-pods", "The shop timed out", "to show the library's defaults");
        await TurnAsync("PageDown", "defaults", "Test clients are sending", "to show the timeout");
        await TurnAsync("PageDown", "timeout", "two options", "to show the second question");
        await Expect(stage.Locator("#slide mark")).ToContainTextAsync("AsyncTimeout");
        await Expect(stage.Locator("#slide [data-current]")).ToBeVisibleAsync();
        await axe.CheckAsync(stage, "slide");
        await axe.CheckAsync(console, "slide");
        await TurnAsync("PageUp", "defaults", "Test clients are sending", "to show the timeout");
        await TurnAsync("PageDown", "timeout", "two options", "to show the second question");

        // The cards' buttons are one click away, and the next slide takes their place again.
        await console.GetByRole(AriaRole.Tab, new() { Name = "Overview" }).ClickAsync();
        await Expect(console.Locator(".cluster-actions button").First).ToBeVisibleAsync();
        await TurnAsync("PageDown", "ask-connections", "Predict, by show of hands", "to start Fail over");

        // The clicker also works while the focus is in the shop.
        await console.FrameLocator("iframe").Locator(".brand").PressAsync("ArrowRight");
        await ShowsAsync("Fail over", "my cart is still there", "to show the kept connections");
        await TurnAsync("PageDown", "one-connection", "Asking again does not help.", "to show the second result");
        await Expect(stage.Locator(".connections [data-tone=Silent]")).ToContainTextAsync("demo-clustera");
        await axe.CheckAsync(stage, "connections");
        // The button skips the remaining slides.
        await console.GetByRole(AriaRole.Button, new() { Name = "Next act" }).ClickAsync();
        await ShowsAsync("Repair", "needs its own recovery", "for the takeaways. That also resets everything.");
        await Expect(breakCommand).ToHaveCountAsync(0);
        var notes = await console.Locator(".talk-preview p:last-child strong").AllTextContentsAsync();
        await Expect(console.GetByRole(AriaRole.Button, new() { Name = "Next act" })).Not.ToBeFocusedAsync();
        await console.Keyboard.PressAsync("PageDown");
        await Expect(console.Locator("#ending")).ToBeVisibleAsync();
        await Expect(console.Locator(".talk h2")).ToHaveTextAsync("Takeaways");
        await Expect(console.Locator(".talk-instruction")).ToHaveTextAsync("Press forward (→) to start Lose one pod.");
        await Expect(console.GetByRole(AriaRole.Timer)).Not.ToHaveTextAsync("0:00");
        await Expect(console.GetByText("Questions that audiences ask")).ToBeVisibleAsync();
        await Expect(stage.Locator("#closing .step")).ToHaveTextAsync(["Break", "Fail over", "Repair", "Reset"]);
        await Expect(stage.Locator("#closing")).ToContainTextAsync("shop downtime");
        // Forward would now start a lesson. A stage that is not signed in says so again, and sends nothing that would get a 401.
        await Until.SeenAsync("the notice", PressOnStageAsync, text => text.Contains("Sign in at /admin", StringComparison.Ordinal));
        Assert.DoesNotContain(await program.OperationsAsync(), operation => $"{operation!["kind"]}" == "lesson");
        await Expect(stage.Locator(".takeaways li")).ToHaveTextAsync(notes.Skip(1));
        await Expect(console.Locator(".talk-say strong")).ToHaveTextAsync(notes.Skip(1));
        await Expect(console.Locator(".talk-say")).ToContainTextAsync("A short timeout and a circuit breaker");
        await axe.CheckAsync(stage, "closing screen");
        await axe.CheckAsync(console, "after the talk");

        Assert.Empty(axe.Violations);
        browsers.AssertNoComplaints();

        async Task<string> PressOnStageAsync()
        {
            await stage.Keyboard.PressAsync("PageDown");
            return await stage.Locator("#act-words").InnerTextAsync();
        }

        async Task ShowsAsync(string act, string line, string instruction)
        {
            await Expect(console.Locator(".talk-instruction")).ToContainTextAsync(instruction);
            await Expect(console.Locator(".talk-say")).ToContainTextAsync(line);
            await Expect(console.Locator(".talk h2")).ToContainTextAsync(act);
            await Expect(stage.Locator("#act")).ToHaveTextAsync(act);
            await Expect(stage.Locator("#diagram")).ToBeVisibleAsync();
            await Expect(console.Locator("#diagram")).ToBeVisibleAsync();
        }

        async Task TurnAsync(string key, string slide, string line, string instruction)
        {
            await console.Keyboard.PressAsync(key);
            await Expect(stage.Locator($"[data-slide={slide}]")).ToBeVisibleAsync();
            await Expect(console.Locator($"[data-slide={slide}]")).ToBeVisibleAsync();
            await Expect(console.Locator(".talk-say")).ToContainTextAsync(line);
            await Expect(console.Locator(".talk-instruction")).ToContainTextAsync(instruction);
        }
    }

    [Fact]
    public async Task Slide_WhileTheCauseIsHidden_FillsAStageThatIsNotSignedIn_AndNamesNoPod()
    {
        await using var program = await DemoProgram.StartAsync("0.05", "--Story:Hidden=true");
        await using var browsers = await Browsers.StartAsync();
        var stage = await browsers.OpenAsync($"{program.Address}stage", 1280, 720);
        var console = await browsers.OpenAsync(program.SignInLink);
        await Browsers.PressAsync(console, "Start the talk");
        foreach (var cue in (string[])["to start Break", "to show the library's defaults", "to show the timeout"])
        {
            await Expect(console.Locator(".talk-instruction")).ToContainTextAsync(cue);
            await console.Keyboard.PressAsync("PageDown");
        }

        await Expect(stage.Locator("[data-slide=timeout] [data-current]")).ToBeVisibleAsync();
        await Expect(stage.Locator("#slide")).Not.ToContainTextAsync("pod", new() { IgnoreCase = true });
        await console.GetByRole(AriaRole.Button, new() { Name = "Next act" }).ClickAsync();
        await Expect(stage.Locator("#diagram")).ToBeVisibleAsync();
        browsers.AssertNoComplaints();
    }

    [Fact]
    public async Task Replay_PlaysTheSample_UntilTheUserHasHadAnOutage()
    {
        await using var program = await DemoProgram.StartAsync("0.05");
        await program.ReadyToReportAsync();
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(program.SignInLink);
        var projector = await browsers.OpenAsync($"{program.Address}replay", 1920, 1080);
        await Expect(projector.Locator(".replay-badge")).ToHaveTextAsync("SAMPLE REPLAY");
        await Browsers.PressAsync(console, "Start the talk");
        await Expect(console.Locator(".talk-instruction")).ToContainTextAsync("to show the first question");
        await console.GetByRole(AriaRole.Button, new() { Name = "Next act" }).ClickAsync();
        // Nobody saw the question, so it has no result.
        await Expect(console.Locator(".talk-instruction")).ToContainTextAsync("to show the library's defaults");
        await console.GetByText("Pause, stop, clock and notes").ClickAsync();
        await console.GetByRole(AriaRole.Button, new() { Name = "Stop the talk" }).ClickAsync();
        await projector.ReloadAsync();
        await Expect(projector.Locator("#title")).ToHaveTextAsync("Outage in demo-clustera");
        var bar = console.Locator(".story-bar");
        await Expect(bar).ToContainTextAsync("The database in demo-clustera is down.");
        await console.StartOverAsync();
        await Expect(bar).ToBeHiddenAsync();
        await RunsHaveEndedAsync(program, 1);

        await projector.GotoAsync($"{program.Address}stage");
        await console.GetByRole(AriaRole.Button, new() { Name = "Present it" }).ClickAsync();
        await Browsers.PressAsync(console, "Rehearse");
        var checks = console.Locator(".verdict li:visible");
        await Expect(checks).ToHaveCountAsync(5);
        await Expect(checks.Nth(0)).ToContainTextAsync("Phones cannot open the address on the stage.");
        await Expect(checks.Nth(1)).ToContainTextAsync("The stage page is open (1920 × 1080).");
        await Expect(checks.Nth(4)).ToContainTextAsync("All six acts worked");
        await RunsHaveEndedAsync(program, 2);

        await projector.GotoAsync($"{program.Address}replay");
        await Expect(projector.Locator("#controls")).ToBeVisibleAsync();
        await Expect(projector.Locator(".replay-badge")).ToHaveTextAsync("REPLAY");
        // The back key jumps from stop to stop without playing.
        await projector.Keyboard.PressAsync("End");
        await Expect(projector.Locator("#act")).ToHaveTextAsync("Takeaways");
        await projector.Keyboard.PressAsync("PageUp");
        await Expect(projector.Locator("#act")).ToHaveTextAsync("Healthy");
        var acts = new List<string>();
        while (acts.LastOrDefault() != "Healthy" && acts.Count < 20)
        {
            await projector.Keyboard.PressAsync("PageUp");
            acts.Add(await projector.Locator("#act").InnerTextAsync());
        }
        Assert.Equal(["Reset", "Repair", "Fail over", "Watch", "Break", "Healthy"], acts.Distinct());
        browsers.AssertNoComplaints();
    }

    private static Task<string> RunsHaveEndedAsync(DemoProgram program, int count) => Until.SeenAsync(
        $"{count} saved runs", () => program.Http.GetStringAsync("/api/v1/reports"),
        list => JsonNode.Parse(list)!.AsArray().Count == count);
}
