using DemoApp.EndToEnd.Pages;
using DemoApp.EndToEnd.Running;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>The console polls only for what is in view, and any call can tell it that the session has ended.</summary>
[Collection(typeof(SceneDefinition))]
public sealed class ConsoleCallsTests(SceneFixture scenes)
{
    private const string PlansNeedAConfirmation = """
        () => {
          const { fetch } = window;
          window.fetch = async (url, options) => {
            if (!url.includes("validateOnly")) return fetch(url, options);
            const refused = { allowed: false, confirm: "demo-clustera", risk: "Its pods are deleted." };
            const plan = JSON.parse(options.body).confirm ? { allowed: true } : refused;
            return { ok: true, status: 200, text: async () => JSON.stringify(plan) };
          };
        }
        """;

    [Fact]
    public async Task TabApps_PollsEveryTwoSeconds_OnlyWhileItIsInView()
    {
        await using var console = await scenes.OpenAsync("console/desk-fail-over");
        await console.Page.EvaluateAsync("""
            () => {
              const { fetch } = window;
              window.polls = [];
              window.fetch = (url, options) => {
                if (url.includes("/api/v1/applications")) polls.push(url);
                return fetch(url, options);
              };
            }
            """);

        var beforeOpening = await CountPollsAsync(() => console.AdvanceAsync(seconds: 5));
        await console.Page.OpenViewAsync("Apps");
        var whileOpen = await CountPollsAsync(() => console.AdvanceAsync(seconds: 5));
        await console.Page.OpenViewAsync("Overview");
        var afterClosing = await CountPollsAsync(() => console.AdvanceAsync(seconds: 5));

        Assert.Equal((0, 3, 0), (beforeOpening, whileOpen, afterClosing));

        async Task<int> CountPollsAsync(Func<Task> wait)
        {
            await wait();
            return await console.Page.EvaluateAsync<int>("() => polls.splice(0).length");
        }
    }

    [Theory]
    [InlineData("talk-healthy", "/slides/ask-pods")]
    [InlineData("talk-ask-pods", "/next?act=break")]
    [InlineData("talk-defaults", "/slides/timeout")]
    [InlineData("talk-ask-connections", "/next?act=federate")]
    public async Task Forward_InATalk_NamesTheSlideOrTheActThatTheConsoleAnnounces(string scene, string call)
    {
        await using var console = await scenes.OpenAsync($"console/{scene}");
        await console.AdvanceAsync(seconds: 3);

        await console.Page.Keyboard.PressAsync("ArrowRight");
        await console.AdvanceAsync(seconds: 1);

        Assert.EndsWith(call, Assert.Single(console.Commands).Url, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("console/start", "Break demo-clustera")]
    [InlineData("console/desk-ending", "Start over")]
    public async Task Button_AfterItsOperationWasAccepted_StaysPressed_UntilTheFeedHasNews(string screen, string label)
    {
        await using var console = await scenes.OpenAsync(screen);
        await console.Page.EvaluateAsync("""
            () => {
              const { fetch } = window, accepted = { ok: true, status: 202, text: async () => '{"id":"new","allowed":true}' };
              window.fetch = async (url, options) => (options.method === "POST" ? accepted : fetch(url, options));
            }
            """);
        var pressed = console.Page.Locator("button[aria-busy=true]");

        await console.Button(label).ClickAsync();
        await console.AdvanceAsync(seconds: 3);
        Assert.Equal([label], await pressed.AllTextContentsAsync());

        // This scene is of another start of the program, so its snapshot ends the wait.
        await console.ShowAsync("four-clusters-watch");
        Assert.Equal(0, await pressed.CountAsync());
    }

    [Fact]
    public async Task Dialog_OpenedAgain_HasTheNewPlanAtOnce()
    {
        await using var console = await scenes.OpenAsync("console/desk-watch");
        await console.Page.EvaluateAsync("""
            () => {
              const { fetch } = window;
              window.plan = { allowed: false, reasons: ["Operation 1 is already running."] };
              window.fetch = async (url, options) => {
                if (!url.includes("validateOnly")) return fetch(url, options);
                return { ok: true, status: 200, text: async () => JSON.stringify(plan) };
              };
            }
            """);
        var lines = console.Page.Locator("dialog li");
        await console.Button("Start over").ClickAsync();
        await console.AdvanceAsync(seconds: 1);
        Assert.Equal(["Operation 1 is already running."], await lines.AllTextContentsAsync());
        await console.Button("Cancel").ClickAsync();

        await console.Page.EvaluateAsync("() => { plan = { allowed: true, willHappen: ['Everything is reset.'] }; }");
        await console.Button("Start over").ClickAsync();
        await console.Page.Locator("dialog[open]").WaitForAsync();

        // The scene's clock stands still, so no timer has requested this plan.
        Assert.Equal(["Everything is reset."], await lines.AllTextContentsAsync());
        Assert.True(await console.Page.Locator("dialog [type=submit]").IsEnabledAsync());
    }

    [Theory]
    [InlineData("new Response('{\"detail\":\"The disk is full.\"}', { status: 503 })", "was not set. The disk is full.")]
    [InlineData("Promise.reject(new TypeError())", "may not have been set. DemoApp did not respond.")]
    public async Task EmergencyStop_ThatFails_SaysSo_UntilItIsDismissedOrAStopHolds(string response, string outcome)
    {
        await using var console = await scenes.OpenAsync("console/start");
        await console.Page.EvaluateAsync($$"""
            () => {
              const { fetch } = window;
              window.fetch = async (url, options) => (options.body === '{"reason":null}' ? {{response}} : fetch(url, options));
            }
            """);
        var error = console.Page.Locator("#stop .act-error");

        await console.Button("Emergency stop").ClickAsync();
        await Expect(error).ToHaveTextAsync($"The emergency stop {outcome}");
        await console.Button("Dismiss").ClickAsync();
        Assert.False(await console.Page.Locator("#stop .stop").IsVisibleAsync());

        await console.Button("Emergency stop").ClickAsync();
        await Expect(error).ToBeVisibleAsync();
        await console.ShowAsync("emergency-stop");
        Assert.False(await error.IsVisibleAsync());
    }

    [Fact]
    public async Task Form_OfABreakThatNoCancelCanStop_OffersNone()
    {
        await using var console = await scenes.OpenAsync("console/desk-break");

        await console.Page.OpenFormAsync("Break");

        var result = console.Page.Locator(".other-actions .result");
        Assert.Equal(("running", 0), (await result.GetAttributeAsync("data-status"), await result.Locator("button:visible").CountAsync()));
    }

    [Fact]
    public async Task Talk_ThatNeedsAConfirmation_AsksOnlyAfterAPress_AndStartsWithTheName()
    {
        await using var console = await scenes.OpenAsync("console/start");
        await console.Page.EvaluateAsync(PlansNeedAConfirmation);
        var name = console.Page.Locator("#guard-story");
        await name.DispatchEventAsync("input");
        await console.AdvanceAsync(seconds: 1);
        Assert.False(await name.IsVisibleAsync());

        await console.Button("Start the talk").ClickAsync();
        await console.Page.Keyboard.TypeAsync("demo-clustera");
        await console.AdvanceAsync(seconds: 1);
        Assert.Empty(console.Commands);
        await console.Button("Start the talk").ClickAsync();
        await console.AdvanceAsync(seconds: 1);

        Assert.Contains("\"confirm\":\"demo-clustera\"", Assert.Single(console.Commands).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Confirmation_ThatWasAccepted_StaysOnTheScreenWithItsWarning()
    {
        await using var console = await scenes.OpenAsync("console/start");
        await console.Page.EvaluateAsync(PlansNeedAConfirmation);
        var name = console.Page.Locator("#guard-story");
        await name.DispatchEventAsync("input");
        await console.AdvanceAsync(seconds: 1);
        await console.Button("Start the talk").ClickAsync();

        await name.FillAsync("demo-clustera");
        await console.AdvanceAsync(seconds: 1);

        var shown = await console.Page.Locator(".guard:visible > :is(p, label)").AllTextContentsAsync();
        Assert.Equal(["Its pods are deleted.", "Type demo-clustera to confirm"], shown);
    }

    [Fact]
    public async Task Reason_EnteredBeforeTheStopHasItsResponse_IsSent()
    {
        await using var console = await scenes.OpenAsync("console/start");
        await console.Page.EvaluateAsync("""
            () => {
              const { fetch } = window;
              window.fetch = (url, options) => (options.body === '{"reason":null}' ? new Promise(() => {}) : fetch(url, options));
            }
            """);
        await console.Button("Emergency stop").ClickAsync();
        await console.ShowAsync("emergency-stop");

        await console.Page.Keyboard.TypeAsync("wrong cluster\n");
        await console.AdvanceAsync(seconds: 1);

        Assert.Equal(["""{"reason":"wrong cluster"}"""], console.Commands.Select(call => call.Body));
    }

    [Theory]
    [InlineData("desk-ending")]
    [InlineData("desk-lesson-result")]
    [InlineData("talk-takeaways")]
    public async Task Guide_AtAnEnding_SaysHowToConnectKubectl(string scene)
    {
        await using var console = await scenes.OpenAsync($"console/{scene}");

        await console.Page.GetByText("Connect kubectl").ClickAsync();

        Assert.Contains("KUBECONFIG", await console.Page.Locator(".commands").InnerTextAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Invitation_AfterARestart_IsReadAgain_AndItsAdviceIsShown()
    {
        await using var console = await scenes.OpenAsync("console/empty-room-start");
        await console.Page.EvaluateAsync("""
            () => {
              const { fetch } = window, body = { startWith: ["--room"], advice: "Change the network first. Then restart with" };
              const response = { ok: true, status: 200, json: async () => body, text: async () => JSON.stringify(body) };
              window.fetch = async (url, options) => (url.includes("/stage/invitation") ? response : fetch(url, options));
            }
            """);

        await console.ShowAsync("start");
        await console.AdvanceAsync(seconds: 1);

        Assert.EndsWith(
            "Phones cannot join yet. Change the network first. Then restart with --room.",
            await console.Page.Locator(".start-hint").InnerTextAsync(), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("console/start", ".guide-button")]
    [InlineData("console/start", ".stop-button")]
    [InlineData("console/start.form-break", ".act-choose .button")]
    [InlineData("console/desk-fail-over.tab-setup", ".setup-head button")]
    public async Task Button_AfterTheSessionHasEnded_LeadsToTheSignIn_AndOpensNoDialog(string screen, string button)
    {
        await using var console = await scenes.OpenAsync(screen);
        await console.Page.EvaluateAsync("""
            () => {
              const { fetch } = window, refusal = { ok: false, status: 401, text: async () => "" };
              window.fetch = async (url, options) => (options.method === "POST" ? refusal : fetch(url, options));
            }
            """);

        await console.Page.Locator($"{button}:visible").ClickAsync();
        await console.AdvanceAsync(seconds: 1);

        Assert.True(await console.Page.GetByLabel("Passcode").IsVisibleAsync());
        Assert.Equal(0, await console.Page.Locator("dialog[open], .guide-button:visible, .stop-button:visible").CountAsync());
    }
}
