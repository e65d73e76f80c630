using System.Net;
using DemoApp.EndToEnd.Pages;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Follows a talk's slides on phones with and without JavaScript. RoomCardTests has the rules of the card.</summary>
public sealed class PhoneCardTests
{
    private const string Talk = """{"kind":"story","pause":"next","slides":true}""";
    private const string Card = "#room-card", Pressed = "[aria-pressed=true]", Experiment = "/api/v1/experiment";
    private const string Offer = $"{Card} a[href='/takeaways']";

    [Fact]
    public async Task Question_MovesNoProduct_StaysInView_AndShowsTheCountedAnswer()
    {
        await using var program = await DemoProgram.StartAsync();
        await using var browsers = await Browsers.StartAsync();
        var talk = await program.BeginAsync(Talk);
        var phone = await browsers.OpenAsync($"{program.Address}", Phone());
        var add = phone.Locator("#add button").First;
        var top = (await add.BoundingBoxAsync())!.Y;

        await ShowAsync(program, talk, "ask-pods");
        await Expect(phone.Locator(Card)).ToContainTextAsync("Predict.");
        Assert.Equal(top, (await add.BoundingBoxAsync())!.Y, tolerance: 1);
        await phone.Locator("#orders").ScrollIntoViewIfNeededAsync();
        await Expect(Button(phone, "works")).ToBeInViewportAsync();
        await WeighAsync(browsers, program, "first-visit-question");

        await Button(phone, "works").ClickAsync();
        await Expect(phone.Locator(Pressed)).ToHaveTextAsync("works");
        var secondTab = await browsers.CreatePageAsync(phone.Context);
        await secondTab.GotoAsync($"{program.Address}");
        await phone.RouteAsync("**/api/v1/predictions/*", async route =>
        {
            // This client keeps the reply's cookie from the browser.
            using var request = new HttpRequestMessage(HttpMethod.Post, route.Request.Url);
            request.Content = new StringContent(route.Request.PostData!, null, "application/json");
            request.Headers.Add("Cookie", await route.Request.HeaderValueAsync("cookie"));
            (await program.Http.SendAsync(request)).Dispose();
            await route.AbortAsync();
        });
        await Button(phone, "gets connection refused").ClickAsync();

        await Expect(phone.Locator(Pressed)).ToHaveTextAsync("gets connection refused");
        await Expect(phone.Locator(".refusal")).ToBeEmptyAsync();
        await secondTab.EvaluateAsync("document.dispatchEvent(new Event('visibilitychange'))");
        await Expect(secondTab.Locator(Pressed)).ToHaveTextAsync("gets connection refused");
    }

    [Fact]
    public async Task Card_ThatLeaves_MovesNoProduct_AndStillShowsALateAnswersRefusal()
    {
        await using var program = await DemoProgram.StartAsync();
        await using var browsers = await Browsers.StartAsync();
        var talk = await program.BeginAsync(Talk);
        await ShowAsync(program, talk, "ask-pods");
        var phone = await browsers.OpenAsync($"{program.Address}", Phone());
        var add = phone.Locator("#add button").First;
        var top = (await add.BoundingBoxAsync())!.Y;
        await phone.RouteAsync("**/api/v1/predictions/*", async route =>
        {
            await program.AskAsync("", $"/{talk}/cancel");
            await route.ContinueAsync();
        });

        await Button(phone, "works").ClickAsync();

        await Expect(phone.GetByText("your answer does not count")).ToBeVisibleAsync();
        Assert.Equal(top, (await add.BoundingBoxAsync())!.Y, tolerance: 1);
        await Expect(phone.Locator(Card)).ToBeHiddenAsync();
        Assert.Equal(top, (await add.BoundingBoxAsync())!.Y, tolerance: 1);
    }

    [Fact]
    public async Task Phones_OnEachSlideOfTheExperiment_SendRequests_AndOfferTheTakeawaysAtTheEnd()
    {
        await using var program = await DemoProgram.StartAsync();
        await using var browsers = await Browsers.StartAsync();
        var talk = await program.BeginAsync(Talk);
        var axe = await Axe.LoadAsync();
        var plain = await browsers.OpenAsync($"{program.Address}", Phone(hasScript: false));
        await Button(plain, "Add Majority Mug to the cart").ClickAsync();
        await program.AskAsync("", $"/{talk}/next?act=break");

        await ShowAsync(program, talk, "ask-connections");
        await plain.Locator("#cart-bar button").ClickAsync();
        var newTab = await plain.Context.RunAndWaitForPageAsync(() => Button(plain, "some").ClickAsync());
        await Expect(newTab.Locator(Pressed)).ToHaveTextAsync("some");
        await Expect(Button(plain, "Resend now")).ToBeVisibleAsync();
        await plain.CloseAsync();
        plain = newTab;

        var phone = await browsers.OpenAsync($"{program.Address}", Phone());
        var otherShop = await browsers.OpenAsync($"{program.Address}sites/demo-clusterb", Phone());
        var frame = await browsers.OpenAsync($"{program.Address}sites/demo-clustera?framed=&errors=200", Phone());
        await ShowAsync(program, talk, "defaults");
        await Expect(phone.Locator(".stopwatch")).ToContainTextAsync("It is still waiting");
        await Expect(phone.Locator("#slide-defaults[data-outcome=failed]")).ToContainTextAsync("No reply.");
        await Button(plain, "Send a request").ClickAsync();
        await Expect(plain.Locator("#slide-defaults[data-outcome=failed]")).ToContainTextAsync("No reply.");
        await Expect(otherShop.Locator("#slide-defaults[data-outcome=failed]")).ToContainTextAsync("No reply.");
        await Expect(frame.Locator($"{Card}[data-version=defaults]")).ToHaveAttributeAsync("hidden", "hidden");
        await Task.WhenAll(otherShop.CloseAsync(), frame.CloseAsync());

        await ShowAsync(program, talk, "timeout");
        await Expect(phone.Locator("#slide-timeout[data-outcome=failed]")).ToContainTextAsync("With the defaults, you waited");
        await axe.CheckAsync(phone, "the fail page with a stopwatch");
        await WeighAsync(browsers, program, "first-visit-fail-page-stopwatch", Experiment);

        await program.AskAsync("", $"/{talk}/next?act=federate");
        await ShowAsync(program, talk, "one-connection");
        await Expect(phone.Locator("#slide-one-connection")).ToContainTextAsync("Does your neighbour's?");
        await ShowAsync(program, talk, "reconnect");
        await Expect(phone.Locator("#slide-reconnect[data-outcome=replied]")).ToBeInViewportAsync();
        await axe.CheckAsync(phone, "the shop with a stopwatch");
        await WeighAsync(browsers, program, "first-visit-shop-stopwatch", Experiment);

        await program.AskAsync("", $"/{talk}/next?act=repair");
        await Expect(phone.Locator(Card)).ToBeHiddenAsync();
        // A talk ignores a press while its act runs.
        await Until.SeenAsync("the offer of the takeaways", PressAndLookAsync, isOffered => isOffered);
        Assert.Empty(axe.Violations);

        async Task<bool> PressAndLookAsync()
        {
            await program.AskAsync("", $"/{talk}/next?act=reset");
            return await phone.Locator(Offer).IsVisibleAsync();
        }
    }

    [Fact]
    public async Task TeamsShop_AtItsEnding_OffersTheTakeaways_UntilItStartsOver()
    {
        await using var program = await DemoProgram.StartAsync("0.05", "--Workshop:Team=team-1");
        await using var browsers = await Browsers.StartAsync();
        await program.DoAsync(Requests.Break);
        await program.DoAsync(Requests.Repair);
        var phone = await browsers.OpenAsync($"{program.Address}", Phone());

        await Expect(phone.Locator(Offer)).ToBeVisibleAsync();
        await program.DoAsync(Requests.Reset);
        await Expect(phone.Locator(Offer)).ToBeHiddenAsync();
    }

    private static BrowserNewContextOptions Phone(bool hasScript = true) => new()
    {
        ViewportSize = new() { Width = 390, Height = 664 },
        JavaScriptEnabled = hasScript,
        ServiceWorkers = ServiceWorkerPolicy.Block,
    };

    private static ILocator Button(IPage page, string name) => page.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

    private static async Task ShowAsync(DemoProgram program, string talk, string slide) => await Until.SeenAsync(
        $"the slide {slide}", () => program.AskAsync("", $"/{talk}/slides/{slide}"), answer => answer.Status == HttpStatusCode.OK);

    private static async Task WeighAsync(Browsers browsers, DemoProgram program, string name, params string[] expectedPaths)
    {
        var weight = new PageWeight();
        var page = await browsers.OpenAsync($"{program.Address}", Phone(), weight.WatchAsync);
        await Expect(page.Locator(Card)).ToBeVisibleAsync();
        await weight.CheckAsync(name, ["/js/shared/live-worker.js", .. expectedPaths]);
        await page.Context.CloseAsync();
    }
}
