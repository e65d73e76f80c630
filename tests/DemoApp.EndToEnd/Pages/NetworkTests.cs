using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>When it is the attendee's own network, it never looks like the demo, and it goes away by itself.</summary>
[Collection(nameof(PagesLab))]
public sealed class NetworkTests(PagesLab lab) : PagesLabTests(lab)
{
    [Fact]
    public async Task OpenPage_DeviceOffline_SaysSoUntilItIsBack()
    {
        var page = await Lab.OpenAsync();
        await Expect(page.Locator("#served")).ToContainTextAsync("Serving");

        await page.Context.SetOfflineAsync(true);

        await Expect(page.Locator("dialog.away")).ToContainTextAsync("is offline");
        await Expect(page.Locator("dialog.away")).ToContainTextAsync("This is not part of the demo.");
        await page.Context.SetOfflineAsync(false);
        await Expect(page.Locator("dialog.away")).ToBeHiddenAsync();
    }

    [Theory]
    [InlineData(200)]
    [InlineData(511)]
    public async Task OpenPage_WiFiAnswersInstead_SaysSoUntilTheDemoAnswers(int status)
    {
        var page = await Lab.OpenAsync();
        await Expect(page.Locator("#served")).ToContainTextAsync("Serving");

        await page.RouteAsync(
            "**/*", route => route.FulfillAsync(new() { Status = status, ContentType = "text/html", Body = "<h1>Hotel</h1>" }));

        await Expect(page.Locator("dialog.away")).ToContainTextAsync("instead of the demo");
        await Expect(page.Locator("dialog.away a")).ToHaveAttributeAsync("href", "/");
        await page.UnrouteAllAsync();
        await Expect(page.Locator("dialog.away")).ToBeHiddenAsync();
        Assert.NotEqual(0, await page.Locator(".card").CountAsync());
    }

    [Fact]
    public async Task Reload_WithoutNetwork_ShowsTheSlipAndReturnsToTheShop()
    {
        var page = await Lab.OpenAsync(worker: true);
        await Until.SeenAsync(
            "the service worker", () => page.EvaluateAsync<bool>("navigator.serviceWorker.controller !== null"), there => there);

        await page.Context.SetOfflineAsync(true);
        await page.ReloadAsync();

        await Expect(page.Locator("main.away h1")).ToContainTextAsync("is offline");
        await Expect(page.Locator("main")).Not.ToContainTextAsync("Your network is fine");
        foreach (var width in new[] { 320, 360, 390 })
        {
            Assert.Null(await page.TooWideAsync("the offline page", width, 600));
        }
        await Browsers.KeepAsync(page, "network-reload-offline");
        await page.Context.SetOfflineAsync(false);
        await Expect(page.Locator("#served")).ToContainTextAsync("Serving");
    }

    [Fact]
    public async Task Slip_AskedForWhileTheDemoAnswers_LeadsToTheShopOnce()
    {
        var page = await Lab.OpenAsync("/away.html");
        await Expect(page.Locator("#served")).ToContainTextAsync("Serving");
        Assert.Equal("/", new Uri(page.Url).AbsolutePath);
    }
}
