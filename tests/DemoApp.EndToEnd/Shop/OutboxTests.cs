using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Shop;

/// <summary>A sample of tests/js/outbox.test.mjs, with a real page and a real shop.</summary>
public sealed class OutboxTests
{
    [Fact]
    public async Task Taps_ThroughLostRepliesReloadsAndAnOutage_CountOnce()
    {
        await using var program = await DemoProgram.StartAsync("0.1");
        await using var browsers = await Browsers.StartAsync();
        var page = await browsers.OpenAsync($"{program.Address}");
        var withoutStorage = await browsers.OpenAsync($"{program.Address}");
        await Until.SeenAsync(
            "both phones after their first page", () => program.Http.GetStringAsync("/api/v1/audience"),
            json => (int)JsonNode.Parse(json)!["attendees"]! == 2);
        await withoutStorage.AddInitScriptAsync("Storage.prototype.setItem = () => { throw new Error('blocked'); }");
        await withoutStorage.ReloadAsync();

        var random = new Random(1);
        for (var tap = 1; tap <= 4; tap++)
        {
            var arrives = tap % 2 == 0;
            await page.RouteAsync("**/cart", route => LoseAsync(route, arrives), new() { Times = 1 });
            await Add(page).ClickAsync();
            await Expect(page.Locator("#outbox")).ToContainTextAsync("Waiting: Add Majority Mug");
            await page.GotoAsync($"{program.Address}sites/demo-cluster{(random.Next(2) == 0 ? 'a' : 'b')}");
            await Expect(page.Locator("#outbox")).ToHaveTextAsync("Majority Mug added.");
        }

        await page.GotoAsync($"{program.Address}");
        await program.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        await Add(page).EvaluateAsync("button => { button.click(); button.click(); }");
        await Expect(page.Locator(".failure #outbox")).ToContainTextAsync("Waiting: Add Majority Mug and 1 more.");
        await page.ReloadAsync();
        await page.Locator("#other-shop a").ClickAsync();
        await Expect(page.Locator("#line-mug .quantity")).ToHaveValueAsync("6");

        await Add(withoutStorage).ClickAsync();
        await Expect(withoutStorage.Locator("#next")).ToContainTextAsync("will not be resent");
        await program.DoAsync(Requests.Reset);
        await Expect(withoutStorage.Locator("#next")).ToContainTextAsync("Press the button");
        await withoutStorage.GetByText("Resend now").ClickAsync();
        await Expect(withoutStorage.Locator("#line-mug .quantity")).ToHaveValueAsync("1");
        await page.GotoAsync($"{program.Address}");
        await Expect(page.Locator("#line-mug .quantity")).ToHaveValueAsync("6");
    }

    private static ILocator Add(IPage page) => page.Locator("#product-mug button");

    private static async Task LoseAsync(IRoute route, bool arrives)
    {
        if (arrives)
        {
            await route.FetchAsync(new() { MaxRedirects = 0 });
        }
        await route.AbortAsync();
    }
}
