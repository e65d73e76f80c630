using System.Net;
using System.Runtime.CompilerServices;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.Own;
using DemoApp.EndToEnd.Operations;
using DemoApp.EndToEnd.Running;
using DemoApp.EndToEnd.Scenes;
using Microsoft.Playwright;
using StackExchange.Redis;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Takes a running program through every state of the screens as a presenter would, and records a scene of each.</summary>
[StartsEarly(Minutes = 5)]
[FullTier("It plays several outages, all lessons and a drill.")]
public sealed class ScreenWalk : IAsyncDisposable
{
    /// <summary>Gives the stage its QR code. Nothing connects to it.</summary>
    public const string PublicAddress = "--Stage:Address=https://shop.example.com/";

    public const string Team = "--Workshop:Team=team-4";

    /// <summary>A walk runs only if one of its scenes is to be recorded.</summary>
    internal static readonly Dictionary<string, string[]> ScenesByWalk = new()
    {
        [nameof(Talk_WithAnAttendee_ReachesEachScene)] =
        [
            "start", "rehearsal", "checklist", "talk-healthy", "talk-break", "talk-watch", "talk-fail-over", "talk-repair",
            "talk-takeaways", "talk-lesson-1", "talk-lesson-1-result", "talk-lesson-2", "talk-lesson-2-result", "talk-lesson-3",
            "talk-lesson-3-result", "talk-questions", .. Screens.Slides.Select(slide => $"talk-{slide}"),
        ],
        [nameof(Outages_AtADesk_ReachEachScene)] =
        [
            "desk-break", "desk-watch", "desk-question", "desk-fail-over", "desk-ending", "desk-run", "desk-lesson", "desk-lesson-result",
            "network-fault", "network-fault-ending",
        ],
        [nameof(EmergencyStop_AndThenADrill_ReachTheirScenes)] = ["emergency-stop", "drill"],
        [nameof(Drill_WithHintsAndFindings_ReachesEachScene)] =
            ["drill-idle", "drill-preparing", "drill-hints", "drill-revealed", "drill-debrief"],
        [nameof(Handout_OfATeam_ReachesEachScene)] =
            ["workshop-connect", "workshop-fail-over", "workshop-clients", "workshop-second-drill"],
        [nameof(Setup_WithAWarningAndAFailure_ReachesItsScene)] = ["setup-problems"],
        [nameof(Break_ThatTimesOut_ReachesItsScene)] = ["desk-failed-operation"],
        [nameof(Outage_InAnEmptyRoom_ReachesEachScene)] = ["empty-room-start", "empty-room-ending", "empty-room-lesson-result"],
        [nameof(Outage_InOneOfFourClusters_ReachesItsScene)] = ["four-clusters-watch"],
        [nameof(Outages_OfAPlainRedis_ReachTheirScenes)] = ["plain-redis-silent", "plain-redis-refused"],
    };

    private static readonly string[] Lessons = ["Lose one pod", "Break it again, prepared", "Cut the link"];

    private HashSet<string> pending = [];
    private DemoProgram lab = null!;
    private Browsers browsers = null!;
    private SceneRecorder recorder = null!;
    private IPage console = null!, stage = null!, phone = null!;

    private ILocator ActButton => console.Locator(".guide-button:visible");

    [Fact]
    public async Task Talk_WithAnAttendee_ReachesEachScene()
    {
        await SelectScenesAsync();
        await OpenWithAnAttendeeAsync();
        await RehearseAsync();
        if (pending.Count > 0)
        {
            await TalkAsync();
        }
        AssertFinished();
    }

    [Fact]
    public async Task Outages_AtADesk_ReachEachScene()
    {
        await SelectScenesAsync();
        await OpenWithAnAttendeeAsync("--Audience:Refresh=2");
        await BreakAtADeskAsync();
        if (pending.Count > 0)
        {
            await CauseANetworkFaultAsync();
        }
        AssertFinished();
    }

    [Fact]
    public async Task EmergencyStop_AndThenADrill_ReachTheirScenes()
    {
        await SelectScenesAsync();
        await OpenAsync(await DemoProgram.StartAsync("0.05", PublicAddress));
        await Button("Emergency stop").ClickAsync();
        await Expect(Button("Lift the stop")).ToBeVisibleAsync();
        await recorder.RecordAsync("emergency-stop");
        await Button("Lift the stop").ClickAsync();

        await Until.SeenAsync(
            "the drill to be accepted", () => lab.AskAsync("""{"kind":"drill","incident":1}"""),
            answer => answer.Status == HttpStatusCode.Accepted);
        await Expect(stage.Locator("body:not([data-preparing]) #headline")).ToContainTextAsync("Drill 0:");
        // A drill chooses its cluster at random.
        await Expect(stage.Locator("#diagram [data-shop=Silent]")).ToBeAttachedAsync();
        await recorder.RecordAsync("drill");
        AssertFinished();
    }

    [Fact]
    public async Task Drill_WithHintsAndFindings_ReachesEachScene()
    {
        await SelectScenesAsync();
        await OpenAsync(await DemoProgram.StartAsync("0.05"));
        await recorder.RecordAsync("drill-idle");

        var beginning = PlayedDrill.BeginAsync(lab, incident: 1);
        await Until.SeenAsync(
            "the drill to begin", () => lab.Http.GetStringAsync("/api/v1/drill"),
            view => JsonNode.Parse(view)!.Status() is "preparing" or "running");
        await recorder.RecordAsync("drill-preparing", firstCall: "GET /api/v1/drill");
        var drill = await beginning;

        await drill.PostAsync("findings", new { cluster = drill.Broken, kind = "break", cause = "Nobody ran rladmin.", by = "Owls" });
        await drill.PostAsync("findings", new { cluster = drill.Healthy, kind = "linkCut", cause = "The link is down.", by = "Foxes" });
        var hints = await drill.HintsAsync();
        await drill.UntilAsync(view => view["conditions"]!.AsArray().Count > 0);
        await recorder.RecordAsync("drill-hints");

        await RevealAsync();
        await recorder.RecordAsync("drill-revealed");

        await drill.RunAsync(string.Join('\n', hints[2]!["commands"]!.AsArray()));
        await drill.EndedAsync();
        await recorder.RecordAsync("drill-debrief");
        AssertFinished();
    }

    [Fact]
    public async Task Handout_OfATeam_ReachesEachScene()
    {
        await SelectScenesAsync();
        await OpenAsync(await DemoProgram.StartAsync("0.05", Team));
        var step = console.Locator("#guide [aria-current=step]");
        await recorder.RecordAsync("workshop-connect");

        (await lab.BreakByKubectlAsync()).Succeeded();
        await Expect(step).ToHaveTextAsync("Fail over");
        await RecordAsync("workshop-fail-over", shop: "Silent");

        await lab.DoAsync("""{"kind":"federate","cluster":"demo-clustera"}""");
        await Expect(console.Locator("#guide .team-recap")).ToContainTextAsync("Some got a reply");
        await Expect(console.Locator("#guide .team-commands")).ToContainTextAsync("kind: Job");
        await RecordAsync("workshop-clients", shop: "Serving");

        await lab.RecoverDatabaseAsync();
        await Until.SeenAsync(
            "the repair", () => lab.Http.GetStringAsync("/api/v1/progress"),
            view => JsonNode.Parse(view)!["outage"]!.Status() == "repaired");
        await lab.DoAsync(Requests.Reset);
        await Expect(step).ToHaveTextAsync("First drill");
        await AwaitEndOfRunAsync();
        var drill = await PlayedDrill.BeginAsync(lab, incident: 6);
        await drill.PostAsync("drill/give-up");
        await Expect(step).ToHaveTextAsync("Second drill");
        await Until.SeenAsync(
            "the restored lab", () => lab.Http.GetStringAsync("/api/v1/drill"), view => !(bool)JsonNode.Parse(view)!["restoring"]!);
        await RecordEndingAsync("workshop-second-drill");
        AssertFinished();
    }

    [Fact]
    public async Task Setup_WithAWarningAndAFailure_ReachesItsScene()
    {
        await SelectScenesAsync();
        await using var clusters = await DemoProgram.StartAsync();
        // The first context has another namespace than DemoApp, and the second database has the address of the first.
        (await clusters.KubectlAsync("config", "set-context", "demo-clustera", "--namespace=default")).Succeeded();
        await using var program = OwnSetup.Start(
        [
            .. OwnSetup.Contexts(clusters.Kubeconfig), "--namespace", "redis", $"--Clusters:1:Testdb=127.0.0.1:{clusters.TestdbPorts[0]}",
        ]);
        await program.BannerAsync();
        await Until.SeenAsync("the first shop", () => program.StatusAsync("/sites/demo-clustera"), status => status == 200);
        await Until.SeenAsync("the second shop", () => program.StatusAsync("/sites/demo-clusterb"), status => status == 200);
        browsers = await Browsers.StartAsync();

        await new SceneRecorder(browsers, program, pending).RecordAsync("setup-problems");
        AssertFinished();
    }

    [Fact]
    public async Task Break_ThatTimesOut_ReachesItsScene()
    {
        await SelectScenesAsync();
        await OpenAsync(await DemoProgram.StartAsync("0.05", PublicAddress, "--Operations:Deadline=00:00:08"));
        await using var cordon = await Cordon.CreateAsync(lab);

        await Browsers.PressAsync(console, "Break demo-clustera");
        await Expect(console.Locator("#guide .result:visible")).ToContainTextAsync("Failed: timed out");
        await RecordAsync("desk-failed-operation", shop: "Down");
        AssertFinished();
    }

    [Fact]
    public async Task Outage_InAnEmptyRoom_ReachesEachScene()
    {
        await SelectScenesAsync();
        await OpenAsync(await DemoProgram.StartAsync("0.05"));
        await Expect(Button("Start the talk")).ToBeEnabledAsync();
        await recorder.RecordAsync("empty-room-start");

        await Browsers.PressAsync(console, "Break demo-clustera");
        await Browsers.PressAsync(console, "Fail over to demo-clusterb");
        await Browsers.PressAsync(console, "Repair demo-clustera");
        await RecordEndingAsync("empty-room-ending");
        await Browsers.PressAsync(console, $"Next: {Lessons[0]}");
        await RecordResultAsync("empty-room-lesson-result");
        AssertFinished();
    }

    [Fact]
    public async Task Outage_InOneOfFourClusters_ReachesItsScene()
    {
        await SelectScenesAsync();
        await OpenAsync(await DemoProgram.StartAsync("0.05", "--Lab:Clusters=4"));

        await Browsers.PressAsync(console, "Break demo-clustera");
        await Expect(ActButton).ToContainTextAsync("Fail over");
        await Expect(console.Locator("#caption")).ToContainTextAsync("The shop timed out");
        await RecordAsync("four-clusters-watch", shop: "Silent");
        AssertFinished();
    }

    [Fact]
    public async Task Outages_OfAPlainRedis_ReachTheirScenes()
    {
        await SelectScenesAsync();
        using var redis = new PlainRedis();
        await redis.StartAsync();
        var program = OwnSetup.Start("--redis", $"redis://{redis.Address}");
        await program.BannerAsync();
        await OpenAsync(program);

        redis.Signal(Signals.Stop);
        await Expect(Button("Try a plain client")).ToBeVisibleAsync();
        await RecordAsync("plain-redis-silent", shop: "Silent");
        redis.Signal(Signals.Kill);
        await RecordAsync("plain-redis-refused", shop: "Down");
        Assert.Empty(pending);
    }

    public async ValueTask DisposeAsync()
    {
        await (browsers?.DisposeAsync() ?? ValueTask.CompletedTask);
        await (lab?.DisposeAsync() ?? ValueTask.CompletedTask);
    }

    private async Task SelectScenesAsync([CallerMemberName] string walk = "") =>
        pending = await SceneSelection.SelectOrSkipAsync(ScenesByWalk[walk]);

    private void AssertFinished()
    {
        Assert.Empty(pending);
        browsers.AssertNoComplaints();
    }

    private async Task OpenAsync(DemoProgram program)
    {
        lab = program;
        await lab.ReadyToReportAsync();
        browsers = await Browsers.StartAsync();
        recorder = new(browsers, lab, pending);
        console = await browsers.OpenAsync(lab.SignInLink, 1440, 900);
        stage = await browsers.OpenAsync($"{lab.Address}stage", 1280, 720);
    }

    private async Task OpenWithAnAttendeeAsync(params string[] settings)
    {
        await OpenAsync(await DemoProgram.StartAsync("0.05", [PublicAddress, .. settings]));
        phone = await browsers.OpenAsync($"{lab.Address}", 390, 844);
        await phone.GetByRole(AriaRole.Button, new() { Name = "Add Majority Mug" }).ClickAsync();
        await Expect(stage.Locator("#wall li")).ToHaveCountAsync(1);
    }

    private async Task RehearseAsync()
    {
        await Expect(Button("Start the talk")).ToBeEnabledAsync();
        await recorder.RecordAsync("start");

        await Button("Present it").ClickAsync();
        await using var cordon = await Cordon.CreateAsync(lab);
        await Browsers.PressAsync(console, "Rehearse");
        await Expect(console.Locator(".talk-say")).ToContainTextAsync("no quorum");
        await RecordAsync("rehearsal", shop: "Down");
        await cordon.LiftAsync();
        await Expect(console.Locator(".verdict li:visible")).ToHaveCountAsync(5);
        await Expect(Button("Start the talk")).ToBeEnabledAsync();
        await RecordEndingAsync("checklist");
    }

    private async Task TalkAsync()
    {
        await using var cordon = await Cordon.CreateAsync(lab);
        await Browsers.PressAsync(console, "Start the talk");
        await RecordActAsync("Healthy", "Press forward", shop: "Serving");
        await RecordQuestionAsync("ask-pods", answer: "works");
        await ActButton.ClickAsync();
        await RecordActAsync("Break", "Waiting for the pods", shop: "Down");
        await cordon.LiftAsync();

        await RecordActAsync("Watch", "Press forward", shop: "Silent");
        await RecordSlideAsync("result-pods", "[data-current]");
        await RecordSlideAsync("defaults", "[data-current]");
        await RecordSlideAsync("timeout", "[data-current]");
        await RecordQuestionAsync("ask-connections", answer: "some");
        await ActButton.ClickAsync();

        await RecordActAsync("Fail over", "Press forward", shop: "Serving");
        await RecordSlideAsync("one-connection", ".connections-phones");
        await RecordSlideAsync("result-connections", "[data-current]");
        await RecordSlideAsync("reconnect", ".connections-phones");
        await ActButton.ClickAsync();

        await RecordActAsync("Repair", "Press forward", shop: "Serving");
        await ActButton.ClickAsync();
        await Expect(ActButton).ToHaveTextAsync($"Next: {Lessons[0]}");
        await RecordEndingAsync("talk-takeaways");

        foreach (var (index, lesson) in Lessons.Index())
        {
            await PlayAsync(lesson, $"talk-lesson-{index + 1}");
        }
        // Back leads to the takeaways, which now offer no lesson.
        await console.Keyboard.PressAsync("PageUp");
        await Expect(console.Locator(".talk h2")).ToHaveTextAsync("Takeaways");
        await RecordEndingAsync("talk-questions");

        async Task RecordActAsync(string act, string cue, string shop)
        {
            await Expect(console.Locator(".talk h2")).ToContainTextAsync(act);
            await Expect(console.Locator(".talk-instruction")).ToContainTextAsync(cue);
            await RecordAsync($"talk-{act.ToLowerInvariant().Replace(' ', '-')}", shop);
        }
    }

    private async Task RecordQuestionAsync(string slide, string answer)
    {
        await Button("Next slide").ClickAsync();
        await phone.GetByRole(AriaRole.Button, new() { Name = answer, Exact = true }).ClickAsync();
        await Expect(stage.Locator($"[data-slide={slide}]")).ToContainTextAsync("1 has answered");
        await recorder.RecordAsync($"talk-{slide}");
    }

    /// <param name="measured">Selects what the slide has only once its result is known.</param>
    private async Task RecordSlideAsync(string slide, string measured)
    {
        await Button("Next slide").ClickAsync();
        await Expect(stage.Locator($"[data-slide={slide}] {measured}")).ToBeVisibleAsync();
        await Expect(console.Locator($"[data-slide={slide}]")).ToBeVisibleAsync();
        await recorder.RecordAsync($"talk-{slide}");
    }

    private async Task PlayAsync(string lesson, string scene)
    {
        // The cordon holds a lesson that deletes pods. A cut link lasts only seconds.
        await using var cordon = await Cordon.CreateAsync(lab);
        await Browsers.PressAsync(console, $"Next: {lesson}");
        await Expect(stage.Locator("#diagram :is([data-link=cut], [data-pod]:not([data-pod=ready]))").First).ToBeAttachedAsync();
        await recorder.RecordAsync(scene);
        await cordon.LiftAsync();
        await RecordResultAsync($"{scene}-result");
    }

    private async Task BreakAtADeskAsync()
    {
        await using var application = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{lab.TestdbPorts[0]},name=orders-service");
        // The tab Apps knows only the clients that a poll has found before the outage.
        await Until.SeenAsync(
            "the application in the list", () => lab.PageAsync("/api/v1/applications"),
            page => page.Body.Contains("orders-service", StringComparison.Ordinal));
        await using var cordon = await Cordon.CreateAsync(lab);
        await Button("works").ClickAsync();
        await Browsers.PressAsync(console, "Break demo-clustera");
        await Expect(stage.Locator("#headline")).ToContainTextAsync("no quorum");
        await RecordAsync("desk-break", shop: "Down");
        await cordon.LiftAsync();

        await Expect(ActButton).ToHaveTextAsync("Fail over to demo-clusterb");
        await Expect(console.Locator("#caption")).ToContainTextAsync("You predicted");
        await RecordAsync("desk-watch", shop: "Silent");
        await Button("Try a plain client").ClickAsync();
        await Button("Shorten the timeout").ClickAsync();
        await Button("some").ClickAsync();
        await Expect(Button("some")).ToHaveAttributeAsync("aria-pressed", "true");
        await RecordAsync("desk-question", shop: "Silent");
        await ActButton.ClickAsync();
        await Expect(ActButton).ToHaveTextAsync("Repair demo-clustera");
        await Expect(Button("Open ten connections")).ToBeVisibleAsync();
        await RecordAsync("desk-fail-over", shop: "Serving");
        await ActButton.ClickAsync();
        await Expect(ActButton).ToHaveTextAsync($"Next: {Lessons[0]}");
        await RecordEndingAsync("desk-ending");
        await recorder.RecordAsync("desk-run");
        await PlayAsync(Lessons[0], "desk-lesson");
        await StartOverAsync();
    }

    private async Task CauseANetworkFaultAsync()
    {
        await lab.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        await Expect(ActButton).ToHaveTextAsync("End fault in demo-clustera");
        await Expect(Button("Try a plain client")).ToBeVisibleAsync();
        await RecordAsync("network-fault", shop: "Silent");
        await ActButton.ClickAsync();
        await Expect(console.Locator(".guide-figures")).ToContainTextAsync("shop downtime");
        await RecordEndingAsync("network-fault-ending");
    }

    /// <summary>Waits until the first cluster's shop has settled in that state, because the guide may move on before it does.</summary>
    private async Task RecordAsync(string scene, string shop)
    {
        await stage.ShopsAreAsync(shop);
        await recorder.RecordAsync(scene);
    }

    /// <summary>A report's figures can change until its run has ended.</summary>
    private async Task RecordEndingAsync(string scene)
    {
        await AwaitEndOfRunAsync();
        await RecordAsync(scene, shop: "Serving");
    }

    private async Task AwaitEndOfRunAsync() => await Until.SeenAsync(
        "the end of the run", () => lab.Http.GetStringAsync("/api/v1/report"), report => JsonNode.Parse(report)!.Status() == "ended");

    private async Task RecordResultAsync(string scene)
    {
        await Expect(Button("Play it again")).ToBeAttachedAsync();
        await RecordEndingAsync(scene);
    }

    private async Task RevealAsync()
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, "/api/v1/findings/reveal");
        request.Headers.Authorization = new("Bearer", DemoProgram.Passcode);
        using var response = await lab.Http.SendAsync(request);
        response.EnsureSuccessStatusCode();
    }

    private async Task StartOverAsync()
    {
        await Browsers.PressAsync(console, "Start over");
        await Expect(Button("Start the talk")).ToBeEnabledAsync();
    }

    private ILocator Button(string name) => console.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });
}
