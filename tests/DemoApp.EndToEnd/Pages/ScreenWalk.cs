using System.Net;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using StackExchange.Redis;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Visits every screen of the console and the stage as a presenter would, and collects the faults of their layout.</summary>
internal sealed class ScreenWalk(DemoProgram lab, IPage console, IPage stage, ContactSheet sheet)
{
    private static readonly string[] Lessons = ["Lose one pod", "Break it again, prepared", "Cut the link"];

    private readonly List<string> faults = [];

    public static Windows Small { get; } = new((1366, 640), (1280, 720));

    public static Windows Large { get; } = new((1440, 900), (1920, 1080));

    private ILocator Filled => console.Locator(".guide-button:visible");

    private ILocator Cue => console.Locator(".talk-instruction:visible");

    public static async Task RunAsync(Windows windows, bool hasAttendees)
    {
        // A public address gives the stage its QR code. Nothing connects to it.
        await using var lab = await DemoProgram.StartAsync("0.05", hasAttendees ? ["--Stage:Address=https://shop.example.com/"] : []);
        await lab.ReadyToReportAsync();
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(lab.SignInLink, windows.Console.Width, windows.Console.Height);
        var stage = await browsers.OpenAsync($"{lab.Address}stage", windows.Stage.Width, windows.Stage.Height);
        var sheet = new ContactSheet($"{windows.Console.Width}-{(hasAttendees ? "with" : "without")}-attendees");
        var walk = new ScreenWalk(lab, console, stage, sheet);
        if (hasAttendees)
        {
            var phone = await browsers.OpenAsync($"{lab.Address}", 390, 844);
            await phone.GetByRole(AriaRole.Button, new() { Name = "Add Majority Mug" }).ClickAsync();
            await Expect(stage.Locator("#wall li")).ToHaveCountAsync(1);
        }

        try
        {
            await walk.PrepareAsync();
            await walk.TalkAsync();
            await walk.PlayLessonsAsync();
            await walk.BreakAtADeskAsync();
            await walk.DrillAsync();
        }
        finally
        {
            await sheet.DrawAsync(browsers);
            TestContext.Current.TestOutputHelper!.WriteLine(string.Join('\n', walk.faults));
        }
        Assert.True(walk.faults.Count == 0, $"{walk.faults.Count} faults, which the test's output lists.");
        browsers.AssertNoComplaints();
    }

    private async Task PrepareAsync()
    {
        await Expect(Button("Start the talk")).ToBeEnabledAsync();
        await CheckBothAsync("start");
        await Button(Lessons[1]).ClickAsync();
        await CheckConsoleAsync("start, a lesson selected");
        await Button(Lessons[1]).ClickAsync();

        foreach (var form in (string[])["Break", "Fail over", "Repair", "Reset", "Scale"])
        {
            await console.OpenFormAsync(form);
            await Expect(console.Locator(".other-actions :is(.plan-list li, .plan-reasons li, .plan-hint):visible").First).ToBeVisibleAsync();
            await CheckConsoleAsync($"form {form}");
        }
        await console.BackToTheGuideAsync();

        await Button("Rehearsal…").ClickAsync();
        await CheckConsoleAsync("before the rehearsal");
        await using var cordon = await Cordon.CreateAsync(lab);
        await Browsers.PressAsync(console, "Rehearse");
        await Expect(console.Locator(".talk-say")).ToContainTextAsync("no quorum");
        await CheckAsync(console, "rehearsal");
        await cordon.LiftAsync();
        await Expect(console.Locator(".verdict li:visible")).ToHaveCountAsync(5);
        await Expect(Button("Start the talk")).ToBeEnabledAsync();
        await CheckConsoleAsync("checklist");
    }

    private async Task TalkAsync()
    {
        await using var cordon = await Cordon.CreateAsync(lab);
        await Browsers.PressAsync(console, "Start the talk");
        await CheckActAsync("Healthy", "Press forward");
        await Filled.ClickAsync();
        await CheckActAsync("Break", "Waiting for the pods");
        await cordon.LiftAsync();
        foreach (var act in (string[])["Watch", "Fail over", "Repair"])
        {
            await CheckActAsync(act, "Press forward");
            await Filled.ClickAsync();
        }
        await Expect(stage.Locator("#closing")).ToContainTextAsync("shop downtime");
        await Expect(Filled).ToHaveTextAsync($"Next: {Lessons[0]}");
        await CheckBothAsync("talk, takeaways");

        async Task CheckActAsync(string act, string cue)
        {
            await Expect(console.Locator(".talk h2")).ToContainTextAsync(act);
            await Expect(Cue).ToContainTextAsync(cue);
            await Expect(stage.Locator("#act")).ToHaveTextAsync(act);
            await CheckBothAsync($"talk, {act}");
        }
    }

    private async Task PlayLessonsAsync()
    {
        foreach (var lesson in Lessons)
        {
            await PlayAsync(lesson, "talk");
        }
        await StartOverAsync();
    }

    private async Task PlayAsync(string lesson, string place)
    {
        // The cordon holds a lesson that deletes pods. The cut link lasts only seconds, so a slow machine may check its result twice.
        await using var cordon = await Cordon.CreateAsync(lab);
        await Browsers.PressAsync(console, $"Next: {lesson}");
        await Expect(Filled).Not.ToHaveTextAsync($"Next: {lesson}");
        if (lesson == Lessons[0])
        {
            await Expect(console.GetByLabel("Auto-refresh phones")).ToHaveValueAsync(place == "talk" ? "2" : "0");
        }
        await CheckAsync(console, $"{place}, {lesson}");
        await CheckAsync(stage, $"{place}, {lesson}");
        await cordon.LiftAsync();
        await Expect(Button("Play it again")).ToBeAttachedAsync();
        await Expect(console.Locator("#lesson svg").First).ToBeVisibleAsync();
        await Expect(stage.Locator("#lesson svg").First).ToBeVisibleAsync();
        await CheckBothAsync($"{place}, result of {lesson}");
    }

    private async Task BreakAtADeskAsync()
    {
        await using var application = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{lab.TestdbPorts[0]},name=orders-service");
        // The tab Apps knows only the clients that a poll has found before the outage.
        await Until.SeenAsync(
            "the application in the list", () => lab.PageAsync("/api/v1/applications"),
            page => page.Body.Contains("orders-service", StringComparison.Ordinal));
        await using var cordon = await Cordon.CreateAsync(lab);
        await using (var hasty = await lab.ReplicaAsync(null, "--Operations:Deadline=00:00:08"))
        {
            await hasty.BeginAsync(Requests.Break);
            await Expect(stage.Locator("#headline")).ToContainTextAsync("no quorum");
            await CheckAsync(console, "desk, Break");
            await Expect(console.Locator("#act .result")).ToContainTextAsync("Failed: timed out");
            await CheckBothAsync("desk, a failed operation");
        }
        await cordon.LiftAsync();

        await Expect(Filled).ToHaveTextAsync("Fail over to demo-clusterb");
        await CheckConsoleAsync("desk, Watch");
        await Button("Start over").ClickAsync();
        await Expect(console.GetByRole(AriaRole.Dialog)).ToContainTextAsync("Recovers testdb");
        await CheckAsync(console, "desk, the plan of Start over");
        await console.Keyboard.PressAsync("Escape");
        await Filled.ClickAsync();
        await Expect(Filled).ToHaveTextAsync("Repair demo-clustera");
        await CheckConsoleAsync("desk, Fail over");
        await CheckTabsAsync();
        await Filled.ClickAsync();
        await Expect(Filled).ToHaveTextAsync($"Next: {Lessons[0]}");
        await Expect(console.Locator("#ending")).ToContainTextAsync("shop downtime");
        await CheckBothAsync("desk, the ending");
        await PlayAsync(Lessons[0], "desk");
        await StartOverAsync();

        await lab.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        await Expect(Filled).ToHaveTextAsync("End fault in demo-clustera");
        await console.DatabaseIsAsync("Silent");
        await CheckBothAsync("desk, a network fault");
        await Filled.ClickAsync();
        await Expect(console.Locator(".guide-figures")).ToContainTextAsync("shop downtime");
        await Expect(console.Locator("#tables")).ToBeVisibleAsync();
        await CheckBothAsync("desk, an ending without takeaways");
        await StartOverAsync();
    }

    private async Task DrillAsync()
    {
        await Until.SeenAsync(
            "the drill to be accepted", () => lab.AskAsync("""{"kind":"drill","incident":1}"""),
            answer => answer.Status == HttpStatusCode.Accepted);
        await Expect(stage.Locator("body:not([data-preparing]) #headline")).ToContainTextAsync("Drill 0:");
        await CheckBothAsync("drill");
    }

    private async Task StartOverAsync()
    {
        await Browsers.PressAsync(console, "Start over");
        await Expect(Button("Start the talk")).ToBeEnabledAsync();
    }

    private async Task CheckTabsAsync()
    {
        foreach (var tab in (string[])["kubectl", "Charts", "Routes", "Apps", "Events", "Setup"])
        {
            await console.OpenViewAsync(tab);
            var panel = console.Locator($"#view-{tab.ToLowerInvariant()}");
            if (tab == "Setup")
            {
                await panel.GetByRole(AriaRole.Button).First.ClickAsync();
            }
            await Expect(panel.Locator(":is(td, li, canvas):visible").First).ToBeVisibleAsync();
            await CheckWithFoldsAsync($"tab {tab}", panel);
        }
        await console.OpenViewAsync("Overview");
    }

    private async Task CheckBothAsync(string screen)
    {
        await CheckConsoleAsync(screen);
        await CheckAsync(stage, screen);
    }

    private Task CheckConsoleAsync(string screen) => CheckWithFoldsAsync(screen, console.Locator("#guide"));

    /// <summary>Opens each fold with the folds inside it. It sets the attribute, because a click would first scroll to the fold.</summary>
    private async Task CheckWithFoldsAsync(string screen, ILocator part)
    {
        const string Toggle = "(fold, open) => [fold, ...fold.querySelectorAll('details')].forEach(inner => inner.open = open)";
        await CheckAsync(console, screen);
        // The rows of a list all have the same fold.
        foreach (var fold in await part.Locator("details:visible:not(details details, .operations > li + li *)").ElementHandlesAsync())
        {
            await fold.EvaluateAsync(Toggle, true);
            var summary = await fold.EvaluateAsync<string>("fold => fold.firstElementChild.textContent.slice(0, 40)");
            await CheckAsync(console, $"{screen}, {summary}", fold);
            await fold.EvaluateAsync(Toggle, false);
            await console.EvaluateAsync("() => document.querySelectorAll('.guide-text, [role=tabpanel]').forEach(box => box.scrollTop = 0)");
        }
    }

    /// <param name="subject">The screenshot is scrolled to it, after the check.</param>
    private async Task CheckAsync(IPage page, string screen, IElementHandle? subject = null)
    {
        var title = $"{(page == stage ? "stage" : "console")}: {screen}";
        var found = await page.FindFaultsAsync();
        faults.AddRange(found.Distinct().Select(fault => $"{title}: {fault}"));
        if (subject is not null)
        {
            await subject.EvaluateAsync("subject => subject.scrollIntoView({ block: 'nearest' })");
        }
        await sheet.AddAsync(page, title, hasFaults: found.Length > 0);
    }

    private ILocator Button(string name) => console.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    internal sealed record Windows((int Width, int Height) Console, (int Width, int Height) Stage);
}
