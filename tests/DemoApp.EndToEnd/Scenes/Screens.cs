using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Scenes;

/// <param name="Path">The page's address. <c>{report}</c> stands for the id of the scene's latest run.</param>
/// <param name="LastToLoad">Selects an element that the page has only when all its modules have run.</param>
internal sealed record PageKind(string Name, string Path, Viewer Viewer, string LastToLoad, Windows Windows)
{
    /// <summary>For a page that continues below the window. On a phone, the replay's controls lie over its diagram on purpose.</summary>
    private static readonly Windows LongPage = new([new(1280, 720, MayScroll: true)], [new(1920, 1080, MayScroll: true)]);

    public static PageKind Console { get; } = new("console", "/admin", Viewer.Presenter, "#timeline-title", Windows.Console);

    /// <summary>A wider window would close what only a narrow console has, such as the shop's tab, before its layout is checked.</summary>
    public static PageKind NarrowConsole { get; } = Console with { Windows = Windows.NarrowConsole };

    public static PageKind VisitorsConsole { get; } = Console with { Name = "visitor", Viewer = Viewer.Visitor };

    public static PageKind Stage { get; } = new("stage", "/stage", Viewer.Visitor, "#diagram > svg", Windows.Stage);

    /// <summary>The shop, or the fail page if the rendering program's database is down.</summary>
    public static PageKind Phone { get; } = new("phone", "/", Viewer.Visitor, "body.live", Windows.Phone);

    public static PageKind Drill { get; } = new("drill", "/drill", Viewer.Presenter, "#start button", LongPage);

    public static PageKind TeamsDrill { get; } = Drill with { Name = "team", Viewer = Viewer.Visitor, Windows = Windows.Phone };

    public static PageKind Replay { get; } = new("replay", "/replay/{report}", Viewer.Presenter, ".chart-details", LongPage);

    /// <summary>Plays wwwroot/recordings/story.json, because the rendering program has had no outage.</summary>
    public static PageKind SampleReplay { get; } = Replay with { Path = "/replay" };

    public string GetPath(Scene scene) => Path.Contains("{report}", StringComparison.Ordinal)
        ? Path.Replace("{report}", scene.GetReportId(), StringComparison.Ordinal)
        : Path;
}

/// <summary>A page with a scene.</summary>
/// <param name="Part">Names what <paramref name="Open"/> opens.</param>
internal sealed record Screen(PageKind Page, string Scene, string? Part = null, Func<ScenePage, Task>? Open = null)
{
    public string Name => $"{Page.Name}/{Scene}{(Part is null ? "" : $".{Part}")}";
}

/// <summary>Lists every screen that the tests read and measure. <c>ScreenWalk</c> records their scenes.</summary>
internal static class Screens
{
    private static readonly PageKind Console = PageKind.Console, Narrow = PageKind.NarrowConsole;
    private static readonly PageKind Stage = PageKind.Stage, Visitor = PageKind.VisitorsConsole;

    private static readonly string[] OnConsoleAndStage =
    [
        "start", "checklist", "talk-healthy", "talk-break", "talk-watch", "talk-fail-over", "talk-repair", "talk-takeaways",
        "talk-lesson-1", "talk-lesson-1-result", "talk-lesson-2", "talk-lesson-2-result", "talk-lesson-3", "talk-lesson-3-result",
        "desk-failed-operation", "desk-watch", "desk-ending", "desk-lesson", "desk-lesson-result", "network-fault", "network-fault-ending",
        "emergency-stop", "drill", "empty-room-start", "empty-room-ending", "empty-room-lesson-result", "four-clusters-watch",
        "plain-redis-refused", "plain-redis-silent",
    ];

    public static IReadOnlyList<string> Slides { get; } =
        ["ask-pods", "result-pods", "defaults", "timeout", "ask-connections", "one-connection", "result-connections", "reconnect"];

    public static IReadOnlyList<Screen> All { get; } =
    [
        .. Slides.SelectMany(slide => (Screen[])[new(Console, $"talk-{slide}"), new(Stage, $"talk-{slide}")]),
        .. OnConsoleAndStage.SelectMany(scene => (Screen[])[new(Console, scene), new(Stage, scene)]),
        new(Console, "rehearsal"), new(Console, "desk-break"), new(Console, "desk-fail-over"), new(Console, "talk-questions"),
        new(Console, "desk-question"), new(Console, "desk-ending", "present-it", page => page.Button("Present it").ClickAsync()),
        new(Console, "desk-fail-over", "watch", page => page.Page.Locator("button.entry", new() { HasText = "Watch" }).ClickAsync()),
        new(Console, "start", "lesson-selected", page => page.Button("Break it again, prepared").ClickAsync()),
        .. from form in (string[])["Break", "Fail over", "Repair", "Reset", "Scale"]
           select new Screen(Console, "start", $"form-{ToFileName(form)}", page => page.Page.OpenFormAsync(form)),
        .. from use in (string[])["Present it", "Teach with it", "Test your service"]
           select new Screen(Console, "start", ToFileName(use), page => page.Button(use).ClickAsync()),
        new(Console, "checklist", "present-it", page => page.Button("Present it").ClickAsync()),
        new(Console, "talk-watch", "folds", OpenFoldsAsync),
        new(Console, "talk-takeaways", "form-break", page => page.Page.OpenFormAsync("Break")),
        new(Console, "desk-watch", "folds", OpenFoldsAsync),
        new(Console, "desk-watch", "start-over", page => page.Button("Start over").ClickAsync()),
        new(Console, "desk-ending", "lesson-selected", page => page.Button("Cut the link").ClickAsync()),
        .. from tab in (string[])["kubectl", "Charts", "Routes", "Apps", "Events", "Setup"]
           select new Screen(Console, "desk-fail-over", $"tab-{ToFileName(tab)}", page => OpenTabAsync(page, tab)),
        new(Narrow, "start", "strip"),
        new(Narrow, "start", "more", page => page.Button("Lessons and more").ClickAsync()),
        new(Narrow, "talk-watch", "more", page => page.Button("Notes and more").ClickAsync()),
        new(Narrow, "desk-watch", "tab-shop", page => page.Page.Locator("#tab-shop").ClickAsync()),
        new(Visitor, "start"), new(Visitor, "desk-watch"), new(Visitor, "desk-ending"), new(Visitor, "drill"),
        new(PageKind.Phone, "plain-redis-refused"), new(PageKind.Phone, "plain-redis-silent"),
        new(Console, "setup-problems", "tab-setup", page => OpenTabAsync(page, "Setup")),
        .. from scene in (string[])["drill-idle", "drill-preparing", "drill-hints", "drill-debrief"]
           select new Screen(PageKind.Drill, scene),
        new(PageKind.TeamsDrill, "drill-hints"), new(PageKind.TeamsDrill, "drill-revealed", "own-finding", ClaimFirstFindingAsync),
        new(Stage, "drill-revealed", "answer", RevealAnswerAsync),
        .. from scene in (string[])["workshop-connect", "workshop-fail-over", "workshop-clients", "workshop-second-drill"]
           from screen in (Screen[])[new(Console, scene), new(Narrow, scene, "strip")]
           select screen,
        new(Console, "workshop-fail-over", "connect", page => page.Page.Locator("#guide-foot").GetByText("Connect kubectl").ClickAsync()),
        new(Console, "workshop-connect", "break", page => page.Button("Break").ClickAsync()),
        new(Console, "workshop-fail-over", "skipped", page => page.Button("skip").ClickAsync()),
        new(Console, "workshop-clients", "repair", page => page.Button("Go on: why the shop does not hang").ClickAsync()),
        new(Console, "workshop-fail-over", "start-over", page => page.Button("Start over").ClickAsync()),
        new(Visitor, "workshop-fail-over"), new(PageKind.Drill, "workshop-second-drill"),
        new(PageKind.SampleReplay, "start"), new(PageKind.SampleReplay, "start", "watch", page => SeekAsync(page, seconds: 44)),
        new(PageKind.SampleReplay, "start", "end", page => page.Page.Keyboard.PressAsync("End")),
        new(PageKind.Replay, "desk-run", "end", page => page.Page.Keyboard.PressAsync("End")),
    ];

    public static IReadOnlyList<string> SceneNames { get; } = [.. All.Select(screen => screen.Scene).Distinct()];

    public static Screen Find(string name) => All.Single(screen => screen.Name == name);

    private static string ToFileName(string label) => label.ToLowerInvariant().Replace(' ', '-');

    private static Task OpenFoldsAsync(ScenePage page) => page.Page.EvaluateAsync(
        "() => document.querySelectorAll('#guide details:not([name])').forEach(fold => fold.open = true)");

    /// <summary>A scene's form gets no receipt, so this gives the page the one that the team's phone got.</summary>
    private static Task ClaimFirstFindingAsync(ScenePage page) => page.Page.EvaluateAsync("""
        async () => {
          const { rememberFinding } = await import(new URL("verdict.js", document.querySelector("script[src$='/drill.js']").src));
          const { findings: [{ team, at }] } = await (await fetch("/api/v1/findings")).json();
          rememberFinding({ by: team, at });
        }
        """);

    /// <summary>A scene has no response to a command. The reveal returns the round, so the recorded round takes its place.</summary>
    private static async Task RevealAnswerAsync(ScenePage page)
    {
        await page.Page.EvaluateAsync("""
            () => {
              const { fetch } = window;
              window.fetch = (url, options) => (url.endsWith("/reveal") ? fetch("/api/v1/findings") : fetch(url, options));
            }
            """);
        await page.Page.Keyboard.PressAsync("a");
    }

    private static Task SeekAsync(ScenePage page, int seconds) => page.Page.GetByRole(AriaRole.Slider).EvaluateAsync(
        "(slider, seconds) => { slider.value = seconds; slider.dispatchEvent(new Event('input')); }", seconds);

    private static async Task OpenTabAsync(ScenePage page, string tab)
    {
        await page.Page.OpenViewAsync(tab);
        var panel = page.Page.GetByRole(AriaRole.Tabpanel, new() { Name = tab });
        if (tab == "Setup")
        {
            await page.Button("Check the setup").ClickAsync();
        }
        await page.AdvanceAsync(seconds: 1);
        await panel.Locator(":is(td, li, canvas):visible").First.WaitForAsync();
    }
}
