using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>What the console shows in which window. <see cref="ScreenTests"/> checks that whatever it shows is whole.</summary>
[Collection(typeof(SceneDefinition))]
public sealed class ConsoleWindowTests(SceneFixture scenes)
{
    private static readonly string[] Parts = ["#diagram", "#ending", "#bands", "#tables", "#shop", "#tab-shop"];

    [Theory]
    [InlineData("desk-watch", 640, 585, "#diagram #tab-shop")]
    [InlineData("desk-watch", 640, 600, "#diagram #tab-shop")]
    [InlineData("desk-watch", 683, 640, "#diagram #bands #tab-shop")]
    [InlineData("desk-watch", 960, 950, "#diagram #bands #tables #shop")]
    [InlineData("desk-watch", 1093, 512, "#diagram #bands #tab-shop")]
    [InlineData("desk-watch", 1180, 820, "#diagram #bands #tables #tab-shop")]
    [InlineData("desk-watch", 1280, 590, "#diagram #bands #tables #shop")]
    [InlineData("desk-ending", 683, 640, "#diagram #ending #tab-shop")]
    [InlineData("four-clusters-watch", 1366, 900, "#diagram #bands #tables #tab-shop")]
    [InlineData("four-clusters-watch", 1920, 1080, "#diagram #bands #tables #shop")]
    public async Task Overview_HasThePartsThatFit(string scene, int width, int height, string parts)
    {
        await using var console = await scenes.OpenAsync($"console/{scene}");

        await console.ResizeAsync(new(width, height));

        Assert.Equal(parts, await ReadPartsAsync(console));
    }

    [Fact]
    public async Task Shop_OnceHidden_StaysHiddenInEveryWindow_AndOpensItsTabWhenShown()
    {
        await using var console = await scenes.OpenAsync("console/desk-watch");

        await ToggleAsync("Hide shop");
        Assert.Equal("#diagram #bands #tables", await ReadPartsAsync(console));
        await console.ResizeAsync(Windows.HalfALaptop);
        Assert.Equal("#diagram #bands", await ReadPartsAsync(console));
        await ToggleAsync("Show shop");
        Assert.Equal("#shop #tab-shop", await ReadPartsAsync(console));
        await console.ResizeAsync(Windows.Console.Main);
        Assert.Equal("#diagram #bands #tables #shop", await ReadPartsAsync(console));

        async Task ToggleAsync(string label)
        {
            await console.Page.OpenMenuAsync();
            await console.Button(label).ClickAsync();
        }
    }

    [Fact]
    public async Task Text_GrowsOnALargeMonitor_AndWithEachStepOfZoom()
    {
        await using var console = await scenes.OpenAsync("console/desk-watch");
        var onALaptop = await MeasureAsync(Windows.Console.Main, zoom: 1);
        List<double> sizes = [];

        foreach (var zoom in (double[])[1, 1.25, 1.5, 2])
        {
            sizes.Add(await MeasureAsync(new(2560, 1300), zoom));
        }

        Assert.InRange(sizes[0] / onALaptop, 1.15, 1.3);
        Assert.All(sizes.Zip(sizes.Skip(1), (before, after) => after / before), growth => Assert.InRange(growth, 1.08, 1.34));

        // Zoom gives a window fewer and larger CSS pixels.
        async Task<double> MeasureAsync(Window window, double zoom)
        {
            await console.ResizeAsync(new((int)(window.Width / zoom), (int)(window.Height / zoom)));
            var advice = console.Page.Locator("#caption > p");
            return zoom * await advice.EvaluateAsync<double>("text => parseFloat(getComputedStyle(text).fontSize)");
        }
    }

    [Theory]
    [InlineData(585)]
    [InlineData(545)]
    [InlineData(520)]
    public async Task Window_ALittleTooLow_KeepsTheHeaderInOneRow_AndTheDiagramInView(int height)
    {
        await using var console = await scenes.OpenAsync("console/desk-watch");
        await console.ResizeAsync(new(640, 600));
        var guide = (await console.Page.Locator("#guide").BoundingBoxAsync())!;

        await console.ResizeAsync(new(640, height));

        Assert.Equal(guide.Y, (await console.Page.Locator("#guide").BoundingBoxAsync())!.Y);
        await Assertions.Expect(console.Page.Locator("#diagram").GetByText("3 of 3").First).ToBeInViewportAsync(new() { Ratio = 0.99f });
    }

    [Fact]
    public async Task EmergencyStop_InAVeryLowWindow_StaysInViewWhenThePageScrolls()
    {
        await using var console = await scenes.OpenAsync("console/desk-watch");
        await console.ResizeAsync(new(683, 320));

        await console.Page.Locator("#room").ScrollIntoViewIfNeededAsync();

        await Assertions.Expect(console.Button("Emergency stop")).ToBeInViewportAsync(new() { Ratio = 0.99f });
    }

    [Fact]
    public async Task Talk_OnAPhone_KeepsItsLinesAndItsButtonInView_AndNoPressMovesThePage()
    {
        await using var console = await scenes.OpenAsync("console/start");
        await console.ResizeAsync(Windows.UprightPhone);
        await console.Page.EvaluateAsync("() => scrollTo(0, 30)");
        await console.Button("Start the talk").ClickAsync();

        foreach (var scene in (string[])["talk-healthy", "talk-break", "talk-watch", "talk-fail-over", "talk-repair", "talk-takeaways"])
        {
            await console.ShowAsync(scene);
            Assert.Equal(30, await console.Page.EvaluateAsync<int>("() => scrollY"));
            await Assertions.Expect(console.Page.Locator(".talk-say")).ToBeInViewportAsync(new() { Ratio = 0.99f });
            await Assertions.Expect(console.Page.Locator(".guide-button")).ToBeInViewportAsync(new() { Ratio = 0.99f });
        }
    }

    [Fact]
    public async Task Slides_InALowLaptopWindow_AreWhole_WithTheirLinesAndNextAct()
    {
        foreach (var slide in Screens.Slides)
        {
            await using var console = await scenes.OpenAsync($"console/talk-{slide}");
            await console.ResizeAsync(new(1280, 590));

            foreach (var part in (string[])[".slide-page", ".talk-say", ".guide-button", ".talk-instruction"])
            {
                await Assertions.Expect(console.Page.Locator(part)).ToBeInViewportAsync(new() { Ratio = 0.99f });
            }
        }
    }

    [Fact]
    public async Task Focus_MovedBackwardsOnAPhone_StaysBelowTheHeader()
    {
        await using var console = await scenes.OpenAsync("console/desk-watch");
        await console.ResizeAsync(Windows.UprightPhone);
        await console.Page.GetByText("The same with kubectl").FocusAsync();
        await console.Page.Locator(".guide-button").EvaluateAsync("button => scrollBy(0, button.getBoundingClientRect().top)");

        await console.Page.Keyboard.PressAsync("Shift+Tab");

        var (button, header) = (await console.Page.Locator(":focus").BoundingBoxAsync(), await console.Page.Locator(".console-title").BoundingBoxAsync());
        Assert.InRange(button!.Y, header!.Y + header.Height, Windows.UprightPhone.Height);
    }

    [Theory]
    [InlineData("desk-ending")]
    [InlineData("talk-takeaways")]
    public async Task Ending_OnAPhone_BeginsInTheFirstWindow_BeforeTheDiagram(string scene)
    {
        await using var console = await scenes.OpenAsync($"console/{scene}");

        await console.ResizeAsync(Windows.UprightPhone);

        var ending = await console.Page.Locator("#ending").BoundingBoxAsync();
        var diagram = await console.Page.Locator("#diagram").BoundingBoxAsync();
        Assert.InRange(ending!.Y, 0, Math.Min(diagram!.Y, Windows.UprightPhone.Height));
    }

    [Theory]
    [InlineData("desk-break")]
    [InlineData("talk-break")]
    [InlineData("desk-watch")]
    public async Task Buttons_WhileTheConnectionIsLost_AllHaveTheColoursOfADisabledButton(string scene)
    {
        await using var console = await scenes.OpenAsync($"console/{scene}");

        await console.DisconnectAsync();

        var colours = await console.Page.Locator(":is(.button, .button-quiet):disabled:visible").EvaluateAllAsync<string[]>(
            "all => all.map(button => getComputedStyle(button)).map(style => `${style.color} on ${style.backgroundColor}`)");
        Assert.True(colours.Length > 1);
        Assert.Single(colours.Distinct());
    }

    [Fact]
    public async Task FilledButton_AfterTheLastLesson_ClosesItsResult()
    {
        await using var console = await scenes.OpenAsync("console/talk-lesson-3-result");

        await console.Page.Locator(".button:visible").ClickAsync();
        await console.AdvanceAsync(seconds: 1);

        Assert.Equal([new("DELETE", "/api/v1/lessons", null)], console.Commands);
    }

    [Fact]
    public async Task LiveRegion_ChangesOnceForEachHeadline_AndNotWithTheClock()
    {
        await using var console = await scenes.OpenAsync("console/desk-watch");
        await console.Page.Locator("#announcements").EvaluateAsync("""
            region => {
              window.said = [];
              const note = changes => said.push(...changes.map(({ target }) => target.textContent));
              new MutationObserver(note).observe(region, { subtree: true, childList: true, characterData: true });
            }
            """);

        foreach (var scene in (string[])["desk-watch", "desk-fail-over", "desk-ending"])
        {
            await console.ShowAsync(scene);
            await console.AdvanceAsync(seconds: 5);
        }

        Assert.Equal(
            ["The shop is back. Is every client?", "The outage is over."],
            await console.Page.EvaluateAsync<string[]>("() => said"));
    }

    private static Task<string> ReadPartsAsync(ScenePage console) => console.Page.EvaluateAsync<string>(
        "parts => parts.filter(part => document.querySelector(part).checkVisibility({ visibilityProperty: true })).join(' ')", Parts);
}
