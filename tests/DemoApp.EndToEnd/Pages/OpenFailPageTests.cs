using System.Collections.Concurrent;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>A sample of tests/js/failure-machine.test.mjs, with a real page that nobody refreshes.</summary>
[Collection(Labs.Console)]
public sealed class OpenFailPageTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Page_ThatHasLostItsConnection_DoesNotCallTheNetworkFine()
    {
        await Lab.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        await Lab.StatusBecomesAsync("/", 504);
        var how = new BrowserNewContextOptions { ServiceWorkers = ServiceWorkerPolicy.Block };
        var page = await (await BrowsersAsync()).OpenAsync($"{Lab.Address}", how, async context =>
        {
            // Playwright cannot intercept a shared worker's stream. The probe of /livez still works, so no dialog names an obstacle.
            await context.AddInitScriptAsync("delete window.SharedWorker");
            await context.RouteAsync("**/api/v1/live**", route => route.AbortAsync());
            await context.RouteAsync("**/api/v1/live/**", route => route.AbortAsync());
        });

        await Expect(page.Locator("#pods-note")).ToHaveTextAsync("Connection lost, retrying.");
        Assert.False(await page.GetByText("Your network is fine.").IsVisibleAsync());

        await page.Context.UnrouteAllAsync();
        await Expect(page.GetByText("Your network is fine.")).ToBeVisibleAsync();
    }

    [Fact]
    public async Task Page_FollowsTheOutageInPlace_BelievesItsOwnRequests_AndReturnsWithOneVisit()
    {
        var address = $"{Lab.Address}sites/demo-clustera";
        await using var cordon = await Cordon.CreateAsync(Lab);
        await Lab.BeginAsync("""{"kind":"break","cluster":"demo-clustera"}""");
        await Lab.StatusBecomesAsync("/", 500);
        var page = await (await BrowsersAsync()).OpenAsync(address, how: new() { ServiceWorkers = ServiceWorkerPolicy.Block });
        ConcurrentQueue<string> requests = [];
        page.Request += (_, request) =>
        {
            if (request.Url == address)
            {
                requests.Enqueue(request.IsNavigationRequest ? "reload" : request.Method);
            }
        };

        await Expect(page.Locator(".request")).ToContainTextAsync("has no endpoint");
        await Expect(page.Locator("#return")).ToContainTextAsync("This page returns");
        await Translator.TranslateAsync(page);
        await cordon.LiftAsync();
        await Expect(page).ToHaveTitleAsync("504: gateway timeout");
        await Expect(page.Locator("[data-kind=NoAnswer] .request")).ToContainTextAsync("has 1 endpoint");
        Assert.DoesNotContain("reload", requests);
        await Expect(page.Locator(".calm")).ToHaveTextAsync("THIS IS PART OF THE DEMO. YOUR NETWORK IS FINE.");
        await Expect(page.Locator("#return")).ToContainTextAsync("THIS PAGE RETURNS");

        // The page's requests keep failing, as at another replica, while its feed reports the failover.
        var failure = await page.APIRequest.GetAsync(address);
        await page.RouteAsync(address, route => route.FulfillAsync(new() { Response = failure }));
        await Lab.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"group"}""");
        await Until.TrueAsync("two checks", () => requests.SkipWhile(request => request != "reload").Count(request => request == "HEAD") >= 2);
        Assert.Single(requests, "reload");
        await Expect(page.Locator("#return")).ToHaveTextAsync("This page returns to the shop once Redis replies.");

        requests.Clear();
        await page.UnrouteAllAsync();
        await Expect(page.Locator("#state")).ToHaveTextAsync("Serving");
        Assert.Equal(["reload"], requests.Where(request => request != "HEAD"));
    }
}
