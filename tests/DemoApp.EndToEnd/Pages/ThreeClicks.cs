using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Plays the story with the three buttons of the console, and follows it in the shop's frame and on the hub.</summary>
internal sealed class ThreeClicks(IPage console)
{
    private readonly HubFrames hub = new(console);
    private readonly IFrameLocator shop = console.FrameLocator("iframe");

    public async Task FillCartAsync()
    {
        await shop.GetByRole(AriaRole.Button, new() { Name = "Add Majority Mug" }).PressAsync("Enter");
        await Expect(shop.Locator("#cart")).ToContainTextAsync("1 item");
    }

    public async Task BreakByKeyboardAsync()
    {
        var button = console.ClusterAction("Break");
        await Expect(button).ToBeEnabledAsync();
        await console.Locator("h1").ClickAsync();
        await console.TabToAsync(button);
        await console.Keyboard.PressAsync("Enter");
        await Expect(shop.Locator("h1")).ToContainTextAsync("500");
    }

    public async Task CheckSilentAsync()
    {
        await Expect(shop.Locator("h1")).ToContainTextAsync("504");
        var changes = hub.ChangesOf("demo-clustera");
        Assert.Contains("RecoveringFirstPod", changes.Select(cluster => $"{cluster["rec"]!["state"]}"));
        var pods = changes.SelectMany(cluster => cluster["pods"]!.AsArray()).Select(pod => $"{pod!["name"]} {pod["status"]}");
        Assert.Contains("demo-clustera-0 Pending", pods);

        await console.ClusterAction("Break", "demo-clusterb").ClickAsync();
        await Expect(console.GetByRole(AriaRole.Dialog).GetByLabel("Type demo-clusterb to confirm")).ToBeVisibleAsync();
        await console.Keyboard.PressAsync("Escape");
    }

    public async Task FailOverAsync()
    {
        await console.ClusterAction("Fail over").ClickAsync();
        await Expect(shop.Locator("#cart")).ToContainTextAsync("1 item");
    }

    public async Task RepairAsync()
    {
        await console.ClusterAction("Repair").ClickAsync();
        await console.DatabaseIsAsync("Serving");
        await Expect(console.Locator(".button:visible")).ToHaveTextAsync("Open your page to take home");
        await Expect(console.Locator("#ending")).ToContainTextAsync("shop downtime");
        await Expect(console.Locator("#bands .step")).ToHaveTextAsync(["Break", "Fail over", "Repair"]);
    }

    public async Task HideShopAsync()
    {
        await console.OpenMenuAsync();
        await console.GetByRole(AriaRole.Button, new() { Name = "Hide shop" }).ClickAsync();
        await Expect(console.Locator("iframe")).ToHaveCountAsync(0);
    }
}
