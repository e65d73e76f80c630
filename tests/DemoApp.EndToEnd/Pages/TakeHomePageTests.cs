using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>An attendee reads the page to take home on a phone.</summary>
public sealed class TakeHomePageTests
{
    private const int Width = 390, Height = 844;

    /// <summary>The room for a reader's own results, and for the presenter's link with its QR code.</summary>
    private const int Reserve = 500;

    [Fact]
    public async Task Page_FitsThreeScreensWhileFolded_AndSavesItsProgram()
    {
        await using var program = await DemoProgram.StartAsync("0.05");
        await using var browsers = await Browsers.StartAsync();
        var axe = await Axe.LoadAsync();
        var page = await browsers.OpenAsync($"{program.Address}takeaways", Width, Height);

        Assert.InRange(await page.EvaluateAsync<int>("document.documentElement.scrollHeight"), Height, (3 * Height) - Reserve);

        foreach (var summary in await page.Locator("summary").AllAsync())
        {
            await summary.ClickAsync();
        }
        await Expect(page.GetByText("#:package StackExchange.Redis")).ToBeVisibleAsync();
        Assert.Equal(Width, await page.EvaluateAsync<int>("document.documentElement.scrollWidth"));
        await axe.CheckAsync(page, "the page to take home");

        var save = page.GetByRole(AriaRole.Link, new() { Name = "Save the program" });
        var download = await page.RunAndWaitForDownloadAsync(() => save.ClickAsync());
        Assert.Equal("takeaway.cs", download.SuggestedFilename);
    }
}
