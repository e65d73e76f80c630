using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Nobody scrolls on a projector, and few do on an error page.</summary>
[Collection(Labs.Console)]
public sealed class FailPageLayoutTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Outage_IsInViewHoweverAPhoneIsHeldOrScrolled_AndFitsTheFrames()
    {
        var browsers = await BrowsersAsync();
        var phone = await browsers.OpenAsync($"{Lab.Address}", 390, 664);
        var stage = await browsers.OpenAsync($"{Lab.Address}stage?shop", 1920, 1080);
        await using var cordon = await Cordon.CreateAsync(Lab);
        (await Lab.KubectlAsync(
            "-n", "redis", "patch", "rec", "demo-clustera", "--type=merge", "-p", """{"spec":{"clusterRecovery":true}}""")).Succeeded();
        await Lab.StatusBecomesAsync("/", 500);
        await AssertStaysInViewAsync(phone, "#outdated", (390, 664), (844, 340), (568, 260));
        await phone.GetByRole(AriaRole.Button, new() { Name = "Add" }).First.DispatchEventAsync("click");
        await CheckAsync("500");

        await cordon.LiftAsync();
        await CheckAsync("504");
        await AssertStaysInViewAsync(phone, ".code", (844, 340), (568, 260));
        await AssertStaysInViewAsync(phone, ".state", (320, 300));
        await AssertLongLabelsLeaveRoomAsync(phone);

        async Task CheckAsync(string code)
        {
            await Expect(phone.Locator(".code")).ToContainTextAsync(code);
            await Expect(phone.Locator("#outbox")).ToContainTextAsync("Waiting");
            foreach (var (width, height) in new[] { (390, 664), (360, 570), (320, 520) })
            {
                await phone.SetViewportSizeAsync(width, height);
                await AssertFitsAsync(phone.Locator("body"), code);
            }
            await AssertFitsAsync(stage.FrameLocator("iframe").Locator("body"), code);
        }
    }

    private static async Task AssertStaysInViewAsync(IPage phone, string part, params (int Width, int Height)[] sizes)
    {
        foreach (var (width, height) in sizes)
        {
            await phone.SetViewportSizeAsync(width, height);
            await phone.Locator("footer").ScrollIntoViewIfNeededAsync();
            await Expect(phone.Locator(part)).ToBeInViewportAsync(new() { Ratio = 0.99f });
        }
    }

    private static async Task AssertLongLabelsLeaveRoomAsync(IPage phone) => Assert.Equal(0, await phone.EvaluateAsync<int>("""
        () => {
          const labels = [...document.querySelectorAll(".facts dt, .pods h2")];
          for (const label of labels) label.textContent = "Datenbankverbindung des Ladens";
          return labels.filter((label) => label.scrollWidth > label.clientWidth).length;
        }
        """));

    private static async Task AssertFitsAsync(ILocator page, string code)
    {
        await Expect(page.Locator(".code")).ToContainTextAsync(code);
        foreach (var part in new[] { ".code", ".request", ".pods" })
        {
            // A scaled frame rounds the ratio.
            await Expect(page.Locator(part)).ToBeInViewportAsync(new() { Ratio = 0.99f });
        }
    }
}
