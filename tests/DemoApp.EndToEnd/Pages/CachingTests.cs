using System.Net;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>A browser fetches a page's files once for each version, and all at the same time.</summary>
[Collection(Labs.Console)]
public sealed partial class CachingTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string OldVersion = "0123456789";

    /// <summary>Lists the files that came over the network while the page started. The console loads its detail views later.</summary>
    private const string Downloads = """
        () => performance.getEntriesByType("resource")
          .filter((entry) => entry.transferSize > 0 && !["fetch", "xmlhttprequest", "iframe"].includes(entry.initiatorType))
          .filter((entry) => entry.startTime < performance.getEntriesByType("navigation")[0].domContentLoadedEventStart)
          .map((entry) => entry.name).filter((url) => !url.includes("/api/"))
        """;

    private const string Linked = "() => Array.from(document.querySelectorAll('link, script'), (tag) => tag.href ?? tag.src)";

    [Fact]
    public async Task Refresh_OfAnyPage_FetchesNoFile()
    {
        var browsers = await BrowsersAsync();
        var how = new BrowserNewContextOptions { ServiceWorkers = ServiceWorkerPolicy.Block, ReducedMotion = ReducedMotion.Reduce };
        await CheckAsync(await browsers.OpenAsync($"{Lab.Address}", how), "dialog.away");
        await CheckAsync(await browsers.OpenAsync($"{Lab.Address}stage", how), "[data-cluster]");
        var signedIn = await (await browsers.SignInAsync(Lab)).Context.StorageStateAsync();
        await CheckAsync(await browsers.OpenAsync($"{Lab.Address}admin", how: new(how) { StorageState = signedIn }), ".guide-button");

        await Lab.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        await Lab.StatusBecomesAsync("/", 504);
        await CheckAsync(await browsers.OpenAsync($"{Lab.Address}", how), ".failure dialog.away");

        static async Task CheckAsync(IPage page, string onceStarted)
        {
            await Expect(page.Locator(onceStarted).First).ToBeAttachedAsync();
            var modules = (await page.EvaluateAsync<string[]>(Downloads)).Where(url => url.EndsWith(".js", StringComparison.Ordinal));
            Assert.NotEmpty(modules);
            Assert.Empty(modules.Except(await page.EvaluateAsync<string[]>(Linked)));

            await page.ReloadAsync();
            await Expect(page.Locator(onceStarted).First).ToBeAttachedAsync();
            Assert.Empty(await page.EvaluateAsync<string[]>(Downloads));
        }
    }

    [Fact]
    public async Task File_IsImmutableOnlyBelowTheCurrentVersion()
    {
        var version = await VersionAsync();

        Assert.Equal((HttpStatusCode.OK, "public, max-age=31536000, immutable"), await GetAsync($"/assets/{version}/js/shop/shop.js"));
        Assert.Equal((HttpStatusCode.OK, "no-cache"), await GetAsync("/js/shop/shop.js"));
        Assert.Equal((HttpStatusCode.NotFound, "no-store"), await GetAsync($"/assets/{OldVersion}/js/shop/shop.js"));
        Assert.Equal((HttpStatusCode.NotFound, "no-store"), await GetAsync($"/assets/{version}/api/v1/live"));

        async Task<(HttpStatusCode, string)> GetAsync(string path)
        {
            using var response = await Lab.Http.GetAsync(path, TestContext.Current.CancellationToken);
            return (response.StatusCode, response.Headers.NonValidated["Cache-Control"].ToString());
        }
    }

    [Theory]
    [InlineData("")]
    [InlineData("stage")]
    public async Task OpenPage_OfAnEarlierVersion_ReloadsItself(string path)
    {
        var version = await VersionAsync();
        var page = await (await BrowsersAsync()).OpenAsync("about:blank", how: new() { ServiceWorkers = ServiceWorkerPolicy.Block });
        await page.RouteAsync(
            $"**/{OldVersion}/**", route => route.ContinueAsync(new() { Url = route.Request.Url.Replace(OldVersion, version) }));
        var oldPage = (await Lab.PageAsync($"/{path}")).Body.Replace(version, OldVersion);
        await page.RouteAsync(
            $"{Lab.Address}{path}", route => route.FulfillAsync(new() { Body = oldPage, ContentType = "text/html" }), new() { Times = 1 });

        await page.GotoAsync($"{Lab.Address}{path}");

        await Expect(page.Locator($"script[type=module][src*='/{version}/']")).ToBeAttachedAsync();
    }

    private async Task<string> VersionAsync() => AssetVersion().Match((await Lab.PageAsync("/")).Body).Groups[1].Value;

    [GeneratedRegex("/assets/([0-9a-f]+)/")]
    private static partial Regex AssetVersion();
}
