using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>An attendee's page that nobody refreshes stays true.</summary>
[Collection(Labs.Console)]
public sealed class OpenShopTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task StatusLine_AfterAReset_NamesTheOwnDatabaseAgain()
    {
        await Lab.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"group"}""");
        await Lab.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        await Until.SeenAsync("the failover", () => Lab.PageAsync("/"), page => page.Body.Contains("failed-over", StringComparison.Ordinal));
        var phone = await (await BrowsersAsync()).OpenAsync($"{Lab.Address}", 390, 844);
        await Expect(phone.Locator(".failed-over")).ToHaveTextAsync("Your data now comes from demo-clusterb");

        await Lab.DoAsync(Requests.Reset);

        await Expect(phone.Locator("#served")).ToContainTextAsync("demo-clustera via testdb ");
        await Expect(phone.Locator(".failed-over")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task FailPage_WhosePodsModuleLoadsAfterRedisIsBack_ThrowsNothing()
    {
        const string module = "/js/shop/failure-pods.js";
        var browsers = await BrowsersAsync();
        await Lab.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        var phone = await browsers.OpenAsync("about:blank", how: new() { ServiceWorkers = ServiceWorkerPolicy.Block });
        var request = new TaskCompletionSource<IRoute>();
        await phone.RouteAsync($"**{module}", route => request.TrySetResult(route));
        // The page reloads after a random delay, which must outlast this test.
        await phone.AddInitScriptAsync("Math.random = () => 1000");
        await phone.GotoAsync($"{Lab.Address}", new() { WaitUntil = WaitUntilState.DOMContentLoaded });
        await Expect(phone.Locator("h1")).ToContainTextAsync("504");

        await Lab.DoAsync("""{"kind":"endFault","clusters":["demo-clustera"]}""");
        await Expect(phone.Locator("#next")).ToContainTextAsync("Redis is back");
        await (await request.Task).ContinueAsync();

        await phone.EvaluateAsync($"import('{module}').then(() => new Promise(requestAnimationFrame))");
        browsers.AssertNoComplaints();
    }
}
