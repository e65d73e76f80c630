using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Follows the guide through a live outage, which proves that the server and the console fit together.</summary>
[StartsEarly]
public sealed class GuideButtonTests
{
    [Fact]
    public async Task FilledButton_LeadsThroughTheOutage_AndStartOverLeadsBack()
    {
        await using var lab = await DemoProgram.StartAsync("0.05");
        await lab.ReadyToReportAsync();
        await using var browsers = await Browsers.StartAsync();
        var axe = await Axe.LoadAsync();
        var console = await browsers.OpenAsync(lab.SignInLink, 1366, 640);
        var (filled, shop) = (console.Locator(".button:visible"), console.FrameLocator("iframe"));

        await Expect(Button("Start the talk")).ToBeEnabledAsync();
        Assert.DoesNotContain("KUBECONFIG", (await lab.PageAsync("/admin")).Body, StringComparison.Ordinal);
        await CheckAsync("Break", "Break demo-clustera");
        await Button("works").ClickAsync();
        await Expect(Button("works")).ToHaveAttributeAsync("aria-pressed", "true");
        await axe.CheckAsync(console, "start");

        await using var cordon = await Cordon.CreateAsync(lab);
        await filled.PressAsync("Enter");
        await CheckFailPageAsync("500");
        await CheckAsync("Break", "Breaking demo-clustera …");

        await cordon.LiftAsync();
        await CheckAsync("Watch", "Try a plain client");
        await Expect(filled).ToBeFocusedAsync();
        await Expect(console.Locator("#caption")).ToContainTextAsync("You predicted “works”. The shop timed out");
        await CheckFailPageAsync("504");
        await TryAsync("With the defaults, your request waits", "Watch", "Shorten the timeout");
        await TryAsync("With a short timeout, your request waits", "Watch", "Fail over to demo-clusterb");
        await axe.CheckAsync(console, "slide");
        await Button("all").ClickAsync();
        await Expect(console.Locator("#view-overview")).ToBeVisibleAsync();
        await filled.ClickAsync();
        await CheckAsync("Fail over", "Open ten connections");
        await TryAsync("10 connections", "Fail over", "Let them reconnect");
        await TryAsync("When they reconnect", "Fail over", "Repair demo-clustera");
        await console.Locator("button.entry", new() { HasText = "Watch" }).ClickAsync();
        await Expect(console.Locator(".entry-note:visible")).ToContainTextAsync("With a short timeout, your request waits");
        await filled.ClickAsync();
        await Expect(console.Locator("#ending")).ToContainTextAsync("shop downtime");
        await CheckAsync("The ending", "Open your page to take home");
        var takeHome = await console.RunAndWaitForPopupAsync(() => filled.ClickAsync());
        await Expect(takeHome.Locator("body")).ToContainTextAsync("You predicted “all”. Some got a reply");
        await Expect(takeHome.Locator("body")).ToContainTextAsync("With a short timeout, you waited");
        await Expect(takeHome.Locator("body")).ToContainTextAsync("of your 10 connections got a reply");
        await takeHome.CloseAsync();
        await Expect(filled).ToHaveTextAsync("Next: Lose one pod");
        await Expect(console.GetByText("Your page to take home", new() { Exact = true })).ToBeVisibleAsync();
        await Button("Break it again, prepared").ClickAsync();
        await Expect(filled).ToHaveTextAsync("Play this lesson");
        Assert.DoesNotContain(await lab.OperationsAsync(), operation => $"{operation!["kind"]}" == "lesson");

        await console.ClusterAction("Break").ClickAsync();
        await Expect(console.Locator(".guide-button")).ToHaveTextAsync("Repair demo-clustera");
        await console.StartOverAsync();
        await Expect(Button("Start the talk")).ToBeEnabledAsync();
        await Expect(filled).ToHaveTextAsync("Break demo-clustera");
        await console.RunAndWaitForRequestAsync(() => Button("Refresh").ClickAsync(), request => request.IsNavigationRequest);
        await console.OpenViewAsync("Routes");
        await console.ReloadAsync();
        await Expect(console.GetByRole(AriaRole.Tabpanel)).ToContainTextAsync("Test clients");
        Assert.Empty(axe.Violations);
        browsers.AssertNoComplaints();

        ILocator Button(string name) => console.GetByRole(AriaRole.Button, new() { Name = name, Exact = true });

        async Task CheckAsync(string entry, string button)
        {
            await Expect(filled).ToHaveTextAsync(button);
            await Expect(console.Locator(".entries [aria-current]")).ToHaveTextAsync(entry);
        }

        async Task TryAsync(string headline, string entry, string nextButton)
        {
            await filled.ClickAsync();
            await Expect(console.Locator(".slide-headline")).ToContainTextAsync(headline);
            await CheckAsync(entry, nextButton);
            Assert.Empty(await console.FindFaultsAsync());
        }

        async Task CheckFailPageAsync(string status)
        {
            await Expect(shop.Locator("h1")).ToContainTextAsync(status);
            await Expect(shop.Locator(".request")).ToBeInViewportAsync(new() { Ratio = 0.99f });
            await Expect(shop.Locator("#pods")).ToBeInViewportAsync(new() { Ratio = 0.99f });
        }
    }
}
