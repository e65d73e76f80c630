using DemoApp.EndToEnd.Running;
using DemoApp.EndToEnd.Stories.Pictures;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The whole story without a terminal: a presenter, the stage, and three attendees with phones of their own.</summary>
[StartsEarly]
[FullTier("It plays the whole story again, by the console's forms.")]
public sealed class StoryInPicturesTests
{
    /// <summary>In how many lines the text of an element stands.</summary>
    private const string Lines = """
        element => { const range = document.createRange(); range.selectNodeContents(element); return range.getClientRects().length; }
        """;

    private const string StageAddress = "--Stage:Address=http://demo.example/";

    [Fact]
    public async Task Story_ToldFromTheConsole_IsSeenByTheRoomActByAct()
    {
        await using var program = await DemoProgram.StartAsync("0.05", StageAddress);
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(program.SignInLink, 1440, 900);
        var stage = await browsers.OpenAsync($"{program.Address}stage", 1920, 1080);
        Task<IPage> Phone(string path) => browsers.OpenAsync($"{program.Address}{path}", 390, 844);
        // Ada shops, Ben only looks on, Cleo is at the other site. Their pages refresh themselves.
        var (ada, ben, cleo) = (await Phone(""), await Phone(""), await Phone("sites/demo-clusterb"));
        var scene = new Scene(console, stage, ada);

        await Expect(console.Locator(".badge")).ToHaveTextAsync("LAB");
        await scene.ActIsAsync("Healthy");
        await scene.SitesAreAsync("Serving", "Serving");
        var column = console.Locator(".cluster").First;
        await console.OpenViewAsync("kubectl");
        await Expect(column.Locator("td", new() { HasTextString = "demo-clustera-2" })).ToBeVisibleAsync();
        await console.OpenViewAsync("Overview");
        await console.GetByLabel("Auto-refresh phones").SelectOptionAsync("every second");
        await Task.WhenAll(ada.ReloadAsync(), ben.ReloadAsync(), cleo.ReloadAsync());
        await Expect(ada.Locator("#served")).ToContainTextAsync("demo-clustera via testdb");
        await Expect(cleo.Locator("#served")).ToContainTextAsync("demo-clusterb via testdb");
        await ada.GetByRole(AriaRole.Button, new() { Name = "Add Majority Mug" }).ClickAsync();
        await Expect(ada.Locator("#cart")).ToContainTextAsync("1 item");
        await Expect(stage.Locator("#wall-words")).ToHaveTextAsync("All 3 attendees see the shop");
        await scene.KeepAsync("1-healthy");

        await console.OpenFormAsync("Break");
        await Expect(console.Locator(".act-kubectl")).ToContainTextAsync("clusterRecovery");
        await using var cordon = await Cordon.CreateAsync(program);
        await scene.PressAsync("Break demo-clustera");
        await scene.SitesAreAsync("Down", "Down");
        await Expect(column).ToContainTextAsync("RecoveringFirstPod");
        await Expect(ada.Locator("main")).ToContainTextAsync("500");
        await Expect(ben.Locator("main")).ToContainTextAsync("500");
        await Expect(ben.Locator(".calm")).ToHaveTextAsync("This is part of the demo. Your network is fine.");
        await Expect(ben.Locator("#pods li")).ToHaveCountAsync(3);
        await Expect(ben.Locator("#pods-note")).ToContainTextAsync("no quorum");
        await Expect(stage.Locator("#wall-words")).ToHaveTextAsync("1 sees the shop · 2 see 500");
        await Expect(stage.Cluster(0)).ToContainTextAsync("no quorum");
        await scene.KeepAsync("2-break");
        await LastHealthyClusterAsksForItsNameAsync(console);

        await cordon.LiftAsync();
        await scene.ActIsAsync("Watch");
        await scene.SitesAreAsync("Silent", "Silent");
        await Expect(console.Locator(".guide-prompt")).ToContainTextAsync("How long does a plain Redis client wait?");
        await Expect(ada.Locator("main")).ToContainTextAsync("504");
        await Expect(ben.Locator("main")).ToContainTextAsync("504");
        await Expect(cleo.Locator("#state")).ToHaveTextAsync("Serving");
        await Expect(stage.Locator("#wall-words")).ToHaveTextAsync("1 sees the shop · 2 see 504");
        await console.BackToTheGuideAsync();
        await scene.KeepAsync("3-watch");

        await console.OpenFormAsync("Fail over");
        await scene.PressAsync("Create testdb-federated");
        await Expect(console.Locator(".cluster .federated").First).ToContainTextAsync("demo-clusterb");
        await scene.PressAsync("Fail over demo-clustera via testdb-federated");
        await Expect(ada.Locator("#served")).ToContainTextAsync("testdb-federated");
        await Expect(ben.Locator("#served")).ToContainTextAsync("testdb-federated");
        await Expect(ben.Locator(".failed-over")).ToHaveTextAsync("Your data now comes from demo-clusterb");
        await Expect(cleo.Locator(".failed-over")).ToHaveCountAsync(0);
        await scene.SitesAreAsync("Silent", "Serving");
        await Expect(stage.Cluster(0)).ToHaveAttributeAsync("data-served-by", "demo-clusterb");
        await Expect(stage.Locator("#command")).ToContainTextAsync("testdb-federated");
        await Expect(stage.Locator("#wall-words")).ToHaveTextAsync("All 3 attendees see the shop");
        await scene.KeepAsync("4-federate");

        await console.OpenFormAsync("Repair");
        await scene.PressAsync("Repair demo-clustera");
        await scene.SitesAreAsync("Serving", "Serving");
        await ResultIsAsync(console, "Repaired in ");
        // The repair restores from disk if the break caught a write that was not replicated yet.
        var fromDisk = (await program.Http.GetStringAsync(OperationCalls.Address, TestContext.Current.CancellationToken))
            .Contains("\"detail\":\"restored from disk", StringComparison.Ordinal);
        await Expect(stage.Locator("#act-words")).ToContainTextAsync(fromDisk ? "restored from disk" : "resynced from demo-clusterb");
        await scene.KeepAsync("5-repair");

        await console.OpenFormAsync("Reset");
        await scene.PressAsync("Reset everything");
        await scene.ActIsAsync("Healthy");
        await ResultIsAsync(console, "Reset in ");
        await Expect(ben.Locator("#served")).Not.ToContainTextAsync("federated");
        await Expect(ben.Locator(".failed-over")).ToBeHiddenAsync();
        await Expect(ada.Locator("#cart")).ToContainTextAsync("1 item");
        await scene.KeepAsync("6-reset");

        await ReportAndReplayAsync(program, console);
        await console.GotoAsync($"{program.Address}admin");
        await OffersTheStoryAgainAsync(console);
        browsers.AssertNoComplaints();
    }

    /// <summary>The story has left nothing behind that would offer other buttons for the next one.</summary>
    private static async Task OffersTheStoryAgainAsync(IPage console)
    {
        foreach (var (act, button) in new[] { ("Break", "Break demo-clustera"), ("Fail over", "Create testdb-federated") })
        {
            await console.OpenFormAsync(act);
            await Expect(console.GetByRole(AriaRole.Button, new() { Name = button, Exact = true })).ToBeEnabledAsync();
        }
    }

    private static async Task LastHealthyClusterAsksForItsNameAsync(IPage console)
    {
        var button = console.Locator(".act-choose .button");
        await console.GetByRole(AriaRole.Checkbox, new() { Name = "demo-clustera" }).UncheckAsync();
        await console.GetByRole(AriaRole.Checkbox, new() { Name = "demo-clusterb" }).CheckAsync();
        var name = console.GetByLabel("Type demo-clusterb to confirm");
        // The plan, and with it the guard, comes from the application.
        await Expect(name).ToBeVisibleAsync();
        foreach (var width in new[] { 320, 390, console.ViewportSize!.Width })
        {
            await console.SetViewportSizeAsync(width, 1000);
            Assert.Equal(1, await console.Locator(".other-actions .guard code").EvaluateAsync<int>(Lines));
        }
        await name.FillAsync("demo-clustera");
        await Expect(button).ToHaveTextAsync("Break demo-clusterb");
        await Expect(button).ToBeDisabledAsync();
        await name.FillAsync("demo-clusterb");
        await Expect(button).ToBeEnabledAsync();
        await name.FillAsync("");
        await Expect(button).ToBeDisabledAsync();
    }

    /// <summary>What worked looks like it, at the button that started it.</summary>
    private static async Task ResultIsAsync(IPage console, string sentence)
    {
        await Expect(console.Locator(".act-choose .result-words")).ToContainTextAsync(sentence);
        await Expect(console.Locator(".other-actions .plan-reasons")).ToBeHiddenAsync();
    }

    private static async Task ReportAndReplayAsync(DemoProgram program, IPage console)
    {
        await Until.SeenAsync(
            "the run's end", () => program.Http.GetStringAsync("/api/v1/report"),
            report => System.Text.Json.Nodes.JsonNode.Parse(report)!["endedAt"] is not null);
        await console.OpenMenuAsync();
        await console.GetByRole(AriaRole.Link, new() { Name = "Report" }).ClickAsync();
        await Expect(console.Locator(".figures")).ToContainTextAsync("Pods back, database not");
        await Gallery.KeepAsync(console, "7-report");
        await console.GetByRole(AriaRole.Link, new() { Name = "Replay" }).First.ClickAsync();
        await Expect(console.Locator(".replay-badge")).ToHaveTextAsync("REPLAY");
        await Expect(console.GetByLabel("Seconds from the break")).ToBeVisibleAsync();
        var second = 0;
        await Until.SeenAsync("the outage in the replay", () => StateAtAsync(console, ++second), state => state is "Down" or "Silent");
        await Gallery.KeepStageAsync(console, "7-replay");
    }

    private static async Task<string?> StateAtAsync(IPage console, int second)
    {
        await console.GetByLabel("Seconds from the break").EvaluateAsync(
            "(slider, second) => { slider.value = second; slider.dispatchEvent(new Event('input')); }", second);
        return await console.Cluster(0).GetAttributeAsync("data-shop");
    }
}
