using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>The guide keeps to its room, and gives back what an open panel or fold has taken.</summary>
[Collection(typeof(SceneDefinition))]
public sealed class GuideRoomTests(SceneFixture scenes)
{
    private static readonly LocatorAssertionsToBeInViewportOptions Whole = new() { Ratio = 0.99f };

    [Theory]
    [InlineData("start",
        "works | gets connection refused | times out | Break demo-clustera | The same with kubectl | Lessons and more | Start the talk")]
    [InlineData("desk-watch", "Try a plain client | Fail over to demo-clusterb | The same with kubectl | Lessons and more | Start over")]
    [InlineData("desk-ending",
        "Go deeper with kubectl | Open your page to take home | Next: Lose one pod | Replay | Report | Lessons and more | Start over")]
    [InlineData("desk-lesson", "Lose one pod … | Cancel | Connect kubectl | Lessons and more | Start over")]
    [InlineData("talk-watch", "Next slide | Next act | Notes and more | Pause")]
    [InlineData("talk-takeaways", "Next: Lose one pod | Replay | Report | Lessons and more | Start over")]
    public async Task Strip_HasItsFewControls(string scene, string expected)
    {
        await using var console = await OpenAsync(scene, Windows.HalfALaptop);

        var controls = await console.Page.Locator("#guide :is(a, summary, button:not(.entry)):visible").AllInnerTextsAsync();

        Assert.Equal(expected, string.Join(" | ", controls));
    }

    [Theory]
    [InlineData("start desk-break desk-watch desk-question desk-fail-over")]
    [InlineData("talk-healthy talk-break talk-watch talk-fail-over talk-repair")]
    public async Task DiagramAndControls_FromTheFirstStepToTheRepair_KeepTheirPlaces(string run)
    {
        Window[] windows = [Windows.HalfALaptop, new(640, 640), new(960, 700)];
        Dictionary<Window, double[]> first = [];

        foreach (var scene in run.Split(' '))
        {
            await using var console = await scenes.OpenAsync($"console/{scene}");
            foreach (var window in windows)
            {
                await console.ResizeAsync(window);
                var edges = await console.Page.Locator(":is(#diagram, #bands, .guide-button, .foot-buttons button):visible")
                    .EvaluateAllAsync<double[]>("parts => parts.flatMap(part => Object.values(part.getBoundingClientRect().toJSON()))");
                first.TryAdd(window, edges);
                // A browser's rounding differs by fractions of a pixel.
                Assert.Equal(first[window], edges, (before, now) => Math.Abs(before - now) < 1);
                await Expect(console.Page.Locator("#bands")).ToBeInViewportAsync(Whole);
            }
        }
    }

    [Theory]
    [InlineData("desk-break")]
    [InlineData("desk-lesson")]
    [InlineData("talk-break")]
    public async Task Progress_BesideATextThatFillsItsRoom_AddsNoHeight(string scene)
    {
        await using var console = await OpenAsync(scene, Windows.HalfALaptop);
        var room = await ReadRoomAsync(console);

        // No scene has both the longest text and a running operation, but a live run does.
        await console.Page.Locator(":is(.guide-words, .talk-say):visible").First.EvaluateAsync(
            "text => text.style.height = getComputedStyle(text.closest('#guide'), '::after').height");

        Assert.Equal(room, await ReadRoomAsync(console));
    }

    [Fact]
    public async Task Pause_InTheStrip_PausesTheTalk()
    {
        await using var console = await OpenAsync("talk-watch", Windows.HalfALaptop);

        await console.Button("Pause").ClickAsync();
        await console.AdvanceAsync(seconds: 1);

        Assert.EndsWith("/pause", Assert.Single(console.Commands).Url, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Lessons and more", "Other failures…")]
    [InlineData("The same with kubectl")]
    public async Task Failure_GivesTheRoomBackToTheDiagram(params string[] presses)
    {
        await using var console = await OpenAsync("start", Windows.HalfALaptop);
        var room = await ReadRoomAsync(console);
        await PressAsync(console, presses);
        Assert.NotEqual(room, await ReadRoomAsync(console));

        await console.ShowAsync("desk-break");

        Assert.Equal(room, await ReadRoomAsync(console));
    }

    [Theory]
    [InlineData(683, "Lessons and more", "Lessons and more")]
    [InlineData(683, "Lessons and more", "Lessons and more", "Other failures…")]
    [InlineData(683, "The same with kubectl", "The same with kubectl")]
    [InlineData(1366, "Other failures…", "Teach with it")]
    public async Task Escape_ClosesWhatIsOpen_AndKeepsTheFocusInTheGuide(int width, string focused, params string[] presses)
    {
        await using var console = await OpenAsync("start", new(width, 640));
        var guide = console.Page.Locator("#guide");
        var closed = await guide.InnerTextAsync();
        await PressAsync(console, presses);
        Assert.NotEqual(closed, await guide.InnerTextAsync());

        await console.Page.Keyboard.PressAsync("Escape");

        Assert.Equal(closed, await guide.InnerTextAsync());
        await Expect(console.Page.Locator(":focus")).ToHaveTextAsync(focused);
    }

    [Fact]
    public async Task TryIt_InANarrowWindow_KeepsTheFocusInTheGuide()
    {
        await using var console = await OpenAsync("start", Windows.HalfALaptop);

        await PressAsync(console, ["Lessons and more", "Teach with it", "Try it"]);

        Assert.Equal("Lessons and more", await console.Page.EvaluateAsync<string>("() => document.activeElement.textContent"));
    }

    [Fact]
    public async Task Escape_WithTheMenuOpen_LeavesTheFormBelowIt()
    {
        await using var console = await scenes.OpenAsync("console/start.form-break");
        await console.Page.OpenMenuAsync();

        await console.Page.Keyboard.PressAsync("Escape");

        await Expect(console.Page.Locator("#menu")).ToBeHiddenAsync();
        await Expect(console.Page.Locator(".other-actions")).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData(1366, "Pause, stop, clock and notes", "The lines of all acts")]
    [InlineData(1366, "Other failures…")]
    [InlineData(683, "Notes and more", "Questions that audiences ask")]
    [InlineData(390)]
    public async Task NewAct_BringsItsLinesAndItsButtonIntoView(int width, params string[] presses)
    {
        await using var console = await OpenAsync("talk-watch", new(width, 640));
        await PressAsync(console, presses);
        await console.Page.EvaluateAsync("() => document.querySelectorAll('html, .guide-text').forEach(box => box.scrollTo(0, 9999))");

        await console.ShowAsync("talk-fail-over");

        await Expect(console.Page.Locator(".talk-say")).ToBeInViewportAsync(Whole);
        await Expect(console.Button("Next act")).ToBeInViewportAsync(Whole);
    }

    private static async Task PressAsync(ScenePage console, string[] labels)
    {
        foreach (var label in labels)
        {
            await console.Page.Locator("#guide").GetByText(label, new() { Exact = true }).Filter(new() { Visible = true }).ClickAsync();
        }
    }

    private static Task<int> ReadRoomAsync(ScenePage console) =>
        console.Page.Locator("#panes").EvaluateAsync<int>("panes => panes.offsetHeight");

    private async Task<ScenePage> OpenAsync(string scene, Window window)
    {
        var console = await scenes.OpenAsync($"console/{scene}");
        await console.ResizeAsync(window);
        return console;
    }
}
