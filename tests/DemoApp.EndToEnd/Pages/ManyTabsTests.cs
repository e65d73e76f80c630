using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>A browser opens six connections to a host over HTTP/1.1; the live feed must not use them up.</summary>
[Collection(nameof(PagesLab))]
public sealed partial class ManyTabsTests(PagesLab lab) : PagesLabTests(lab)
{
    [Fact]
    public async Task Tabs_MoreThanABrowserHasConnections_ShareOneStreamAndLeaveTheConsoleItsAnswers()
    {
        var console = await Lab.OpenAsync("/admin");
        for (var tab = 1; tab <= 9; tab++)
        {
            var page = await console.Context.NewPageAsync();
            await page.GotoAsync(Lab.Program.Address.ToString());
        }

        await StreamsAsync(1);
        Assert.Equal(200, await console.EvaluateAsync<int>("fetch('/api/v1/me').then(answer => answer.status)"));
        await Expect(console.Locator("[data-part=link]")).ToHaveAttributeAsync("data-link", "live");
        await console.Context.CloseAsync();
        await StreamsAsync(0);
    }

    [Fact]
    public async Task Tab_AfterTheOneThatStartedTheStreamCrashed_StillFollowsTheFeed()
    {
        var first = await Lab.OpenAsync();
        await StreamsAsync(1);
        var second = await first.Context.NewPageAsync();
        // By the shared stream, as a console goes where no WebSocket passes.
        await second.RouteAsync("**/lib/signalr*", route => route.AbortAsync());
        await second.GotoAsync(new Uri(Lab.Program.Address, "/admin").ToString());
        await Expect(second.Locator(".route-service").First).ToHaveTextAsync("testdb");
        await StreamsAsync(1);

        var crashed = new TaskCompletionSource();
        first.Crash += (_, _) => crashed.TrySetResult();
        var tools = await first.Context.NewCDPSessionAsync(first);
        _ = tools.SendAsync("Page.crash").ContinueWith(_ => { }, TaskScheduler.Default);
        await crashed.Task.WaitAsync(Until.Timeout, TestContext.Current.CancellationToken);
        await Lab.Program.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"group"}""");

        await Expect(second.Locator(".route-service").First).ToHaveTextAsync("group");
        await Lab.Program.DoAsync(Requests.Reset);
        await second.Context.CloseAsync();
        await StreamsAsync(0);
    }

    [Fact]
    public async Task Tab_OfABrowserWithoutSharedWorkers_HoldsAStreamOnlyWhileItIsLookedAt()
    {
        var page = await Lab.OpenAsync(prepare: context => context.AddInitScriptAsync("""
            delete globalThis.SharedWorker;
            Object.defineProperty(document, "visibilityState", { get: () => globalThis.seen ?? "visible" });
            """));
        await StreamsAsync(1);

        await page.EvaluateAsync("globalThis.seen = 'hidden'; document.dispatchEvent(new Event('visibilitychange'))");
        await StreamsAsync(0);
        await page.EvaluateAsync("globalThis.seen = 'visible'; document.dispatchEvent(new Event('visibilitychange'))");
        await StreamsAsync(1);

        await page.Context.CloseAsync();
        await StreamsAsync(0);
    }

    /// <summary>As the program counts them.</summary>
    private Task StreamsAsync(int count) => Until.SeenAsync(
        $"{count} streams of server-sent events",
        async () => Streams().Match(await Lab.Program.Http.GetStringAsync("/metrics", TestContext.Current.CancellationToken)).Groups[1].Value,
        seen => seen == $"{count}");

    [GeneratedRegex("""demoapp_live_clients\{transport="sse"\} (\d+)""")]
    private static partial Regex Streams();
}
