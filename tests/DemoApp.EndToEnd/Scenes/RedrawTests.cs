using DemoApp.EndToEnd.Pages;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>What a person has opened, enlarged, typed or focused survives the next message and the next tick of the clock.</summary>
[Collection(typeof(SceneDefinition))]
public sealed class RedrawTests(SceneFixture scenes)
{
    [Fact]
    public async Task QrCode_Enlarged_StaysLarge_UntilTheNextAct()
    {
        await using var stage = await scenes.OpenAsync("stage/talk-healthy");
        var code = stage.Page.Locator("#invitation button");

        await stage.Page.Keyboard.PressAsync("q");
        await stage.ShowAsync("talk-healthy");
        await stage.AdvanceAsync(seconds: 3);
        Assert.Equal("true", await code.GetAttributeAsync("aria-pressed"));

        await stage.ShowAsync("talk-break");
        Assert.Equal("false", await code.GetAttributeAsync("aria-pressed"));
    }

    [Theory]
    [InlineData("console/start", "#tables, #bands, .cluster-actions button")]
    [InlineData("console/start.strip", "#tabs, .guide-button")]
    public async Task FilledButton_KeepsTheFocus_AndNothingMoves_ThroughTheOutage(string screen, string parts)
    {
        await using var console = await scenes.OpenAsync(screen);
        await console.Page.Locator(".guide-button:visible").FocusAsync();
        var first = await ReadEdgesAsync();
        List<string> focused = [];

        foreach (var scene in (string[])["desk-break", "desk-watch", "desk-question", "desk-fail-over", "desk-ending"])
        {
            await console.ShowAsync(scene);
            focused.Add(await console.Page.EvaluateAsync<string>("() => document.activeElement.innerText"));
            // A browser's rounding differs by fractions of a pixel.
            Assert.Equal(first, await ReadEdgesAsync(), (before, now) => Math.Abs(before - now) < 1);
        }

        Assert.Equal(
            [
                "Breaking demo-clustera …", "Try a plain client", "Fail over to demo-clusterb", "Open ten connections",
                "Open your page to take home",
            ],
            focused);

        Task<double[]> ReadEdgesAsync() => console.Page.Locator(parts)
            .EvaluateAllAsync<double[]>("parts => parts.flatMap(part => Object.values(part.getBoundingClientRect().toJSON()))");
    }

    [Fact]
    public async Task OpenFoldAndTab_StayOpen_WhenTheTalkMovesOn()
    {
        await using var console = await scenes.OpenAsync("console/talk-watch");
        await console.Page.GetByText("Questions that audiences ask").ClickAsync();
        await console.Page.OpenViewAsync("kubectl");

        await console.ShowAsync("talk-fail-over");

        Assert.True(await console.Page.Locator(".talk-questions details").First.IsVisibleAsync());
        Assert.True(await console.Page.Locator("#view-kubectl").IsVisibleAsync());
    }

    [Fact]
    public async Task Form_KeepsItsTabAndItsChoice_WhenAnOutageBegins()
    {
        await using var console = await scenes.OpenAsync("console/start.form-break");
        var second = console.Page.Locator(".other-actions").GetByLabel("demo-clusterb");
        await second.CheckAsync();

        await console.ShowAsync("desk-watch");

        Assert.True(await second.IsCheckedAsync());
        Assert.True(await second.EvaluateAsync<bool>("box => box === document.activeElement"));
    }

    [Fact]
    public async Task Rehearsal_KeepsTheChosenCluster()
    {
        await using var console = await scenes.OpenAsync("console/start.present-it");
        var cluster = console.Page.Locator(".guide-panel select:visible", new() { HasText = "demo-clusterb" });
        await cluster.SelectOptionAsync("demo-clusterb");

        await console.AdvanceAsync(seconds: 3);

        Assert.Equal("demo-clusterb", await cluster.InputValueAsync());
    }

    [Theory]
    [InlineData("talk-healthy", false)]
    [InlineData("talk-break", true)]
    [InlineData("talk-watch", true)]
    public async Task OpenShop_SaysThatItIsOutdated_WhileItsDatabaseRefusesOrIsSilent(string scene, bool isOutdated)
    {
        await using var phone = await scenes.OpenAsync(new Screen(PageKind.Phone, scene));

        Assert.Equal(isOutdated, await phone.Page.Locator("#outdated").IsVisibleAsync());
    }

    [Theory]
    [InlineData("console/emergency-stop", "Reason (shown to everyone)")]
    [InlineData("visitor/drill", "Team")]
    [InlineData("visitor/desk-watch", "Passcode")]
    public async Task Field_KeepsItsTextAndTheFocus(string screen, string label)
    {
        await using var page = await scenes.OpenAsync(screen);
        var field = page.Page.GetByLabel(label);
        await field.FillAsync("half a sent");

        await page.ShowAsync(Screens.Find(screen).Scene);
        await page.AdvanceAsync(seconds: 3);
        await page.Page.Keyboard.TypeAsync("ence");

        Assert.Equal("half a sentence", await field.InputValueAsync());
    }

    [Fact]
    public async Task Shop_AfterItsScreenWasLocked_GoesOnRefreshing()
    {
        // The scene and the rendering program both tell the phones to refresh every two seconds.
        await using var phone = await scenes.OpenAsync(new Screen(PageKind.Phone, "talk-watch"));
        await phone.Page.EvaluateAsync("""
            () => {
              const { open } = XMLHttpRequest.prototype;
              XMLHttpRequest.prototype.open = function (...call) { window.refreshes = (window.refreshes ?? 0) + 1; open.apply(this, call); };
            }
            """);

        await phone.LockAsync(seconds: 30);
        var atUnlock = await phone.Page.EvaluateAsync<int>("() => refreshes");
        await phone.AdvanceAsync(seconds: 10);

        Assert.Equal(1, atUnlock);
        Assert.InRange(await phone.Page.EvaluateAsync<int>("() => refreshes") - atUnlock, 4, 6);
    }

    [Fact]
    public async Task FailPage_AfterItsScreenWasLocked_GoesOnCounting()
    {
        await using var phone = await scenes.OpenAsync("phone/plain-redis-refused");

        await phone.LockAsync(seconds: 150);
        await phone.AdvanceAsync(seconds: 60);

        Assert.Equal("3 min", await phone.Page.Locator("#since").InnerTextAsync());
    }

    [Theory]
    [InlineData("console/start")]
    [InlineData("console/desk-watch")]
    [InlineData("console/desk-ending")]
    public async Task Console_WithTheSystemsFonts_IsWhole(string screen)
    {
        await using var console = await scenes.OpenAsync(screen);
        await SceneFonts.UseDejaVuAsync(console.Page);
        await console.ResizeAsync(new(1366, 640));

        Assert.Empty(await console.Page.FindFaultsAsync());
    }

    [Theory]
    [InlineData(1280, 720)]
    [InlineData(1280, 590)]
    [InlineData(683, 640)]
    public async Task Overview_BelowAListOfProblems_IsWhole_AndTheDiagramNeverCoversTheTables(int width, int height)
    {
        await using var console = await scenes.OpenAsync("console/desk-watch");
        await console.ResizeAsync(new(width, height));

        // The diagram is redrawn two frames later, so this looks at the drawing that was made for the higher box.
        var coversTheTables = await console.Page.EvaluateAsync<bool>("""
            () => {
              const notices = document.getElementById("notices"), diagram = document.getElementById("diagram");
              for (const cluster of ["demo-clustera", "demo-clusterb"]) {
                notices.appendChild(document.createElement("li")).append(`${cluster}: API server unreachable`);
              }
              notices.hidden = false;
              const { left, bottom } = diagram.getBoundingClientRect();
              return document.elementsFromPoint(left + 100, bottom + 20).some((element) => diagram.contains(element));
            }
            """);
        await console.ResizeAsync(new(width, height));

        Assert.False(coversTheTables);
        Assert.Empty(await console.Page.FindFaultsAsync());
    }
}
