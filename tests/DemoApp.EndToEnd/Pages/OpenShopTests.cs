using DemoApp.EndToEnd.Running;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>The status line of a shop page that nobody refreshes stays true.</summary>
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
}
