using System.Globalization;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>A console left open while the program is away.</summary>
public sealed class ReconnectTests
{
    /// <summary>One reader uses the hub. Two fall back, because the client library is missing or because WebSockets are blocked.</summary>
    [Fact]
    public async Task Consoles_WhileTheProgramIsAway_SaySoAndStartNothing_AndComeBackToWhatIsTrueNow()
    {
        var urls = string.Create(CultureInfo.InvariantCulture, $"--Urls=http://127.0.0.1:{FreePort.Next()}");
        await using var browsers = await Browsers.StartAsync();
        await using var before = await DemoProgram.Launch("0.05", urls).WhenHealthyAsync();
        IPage[] readers =
        [
            await OpenAsync(browsers, before, "SignalR", _ => Task.CompletedTask),
            await OpenAsync(browsers, before, "SSE", page => page.RouteAsync("**/lib/signalr*", route => route.AbortAsync())),
            await OpenAsync(browsers, before, "SSE", page => page.RouteWebSocketAsync("**/hubs/live", socket => _ = socket.CloseAsync())),
        ];
        var presenter = await browsers.SignInAsync(before);
        var (button, lost) = (presenter.GetByRole(AriaRole.Button, new() { Name = "Break demo-clustera" }), presenter.Locator(".lost"));
        await Expect(button).ToBeEnabledAsync();
        await Expect(lost).ToBeHiddenAsync();

        await before.KillAsync();

        await Task.WhenAll(readers.Select(async reader =>
        {
            await Expect(Link(reader)).ToHaveAttributeAsync("data-link", "reconnecting");
            await reader.Clock.FastForwardAsync("05:00");
            await Expect(Link(reader)).ToHaveAttributeAsync("data-link", "stale");
            await reader.DatabaseIsAsync("Unknown");
            await Expect(Link(reader)).ToContainTextAsync("5 min");
        }));
        await Expect(lost).ToContainTextAsync("Connection lost, retrying");
        Assert.Equal(presenter.ViewportSize!.Width, (await lost.BoundingBoxAsync())!.Width);
        await Expect(button).ToBeDisabledAsync();
        await presenter.DatabaseIsAsync("Unknown");
        await presenter.OpenFormAsync("Reset");
        await Expect(presenter.Locator(".act-choose .button")).ToBeDisabledAsync();

        // With another key the program knows none of the sessions, as if its data had not been kept.
        await using var after = await DemoProgram.RestartAsync(before, urls, $"--DataProtection:Key={new string('k', 32)}");
        await after.HealthyAsync();
        await after.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"group"}""");

        foreach (var reader in readers)
        {
            await Expect(Link(reader)).ToHaveAttributeAsync("data-link", "live");
            await reader.DatabaseIsAsync("Serving");
            await Expect(reader.Locator(".route-service").First).ToHaveTextAsync("group");
        }
        await Expect(Link(readers[0])).ToContainTextAsync("live via SignalR");
        await Expect(lost).ToBeHiddenAsync();
        var again = presenter.GetByText("Your session has ended. Sign in again.");
        await Expect(again).ToBeVisibleAsync();
        await Expect(presenter.Locator("form.act-choose")).ToHaveCountAsync(0);
        await presenter.ReloadAsync();
        await Expect(again).ToBeVisibleAsync();
        await presenter.GetByLabel("Passcode").FillAsync(DemoProgram.Passcode);
        await presenter.Keyboard.PressAsync("Enter");
        await presenter.OpenFormAsync("Break");
        await Expect(button).ToBeEnabledAsync();
        await Expect(again).ToBeHiddenAsync();
    }

    private static async Task<IPage> OpenAsync(Browsers browsers, DemoProgram program, string transport, Func<IPage, Task> prepare)
    {
        var page = await browsers.OpenAsync("about:blank");
        await prepare(page);
        await page.Clock.InstallAsync();
        await page.GotoAsync(new Uri(program.Address, "/admin").AbsoluteUri);
        await Expect(Link(page)).ToHaveAttributeAsync("data-link", "live");
        await Expect(Link(page)).ToContainTextAsync($"live via {transport}");
        return page;
    }

    private static ILocator Link(IPage page) => page.Locator("[data-part=link]");
}
