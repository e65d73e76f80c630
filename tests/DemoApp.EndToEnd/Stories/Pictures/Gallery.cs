using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Stories.Pictures;

/// <summary>With SCREENSHOTS=1, keeps a picture of a page in each of its themes.</summary>
internal static class Gallery
{
    /// <summary>Most pages follow the browser's preference.</summary>
    public static async Task KeepAsync(IPage page, string name)
    {
        if (!Repository.KeepsScreenshots)
        {
            return;
        }
        foreach (var colours in new[] { ColorScheme.Dark, ColorScheme.Light })
        {
            await page.EmulateMediaAsync(new() { ColorScheme = colours, ReducedMotion = ReducedMotion.Reduce });
            await TakeAsync(page, $"{name}-{colours.ToString().ToLowerInvariant()}");
        }
    }

    /// <summary>The stage changes its theme by a key.</summary>
    public static async Task KeepStageAsync(IPage stage, string name)
    {
        if (!Repository.KeepsScreenshots)
        {
            return;
        }
        await stage.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        foreach (var theme in new[] { "dark", "contrast", "light" })
        {
            await stage.Keyboard.PressAsync("t");
            await Assertions.Expect(stage.Locator("html")).ToHaveAttributeAsync("data-theme", $"stage-{theme}");
            await TakeAsync(stage, $"{name}-{theme}");
        }
    }

    private static async Task TakeAsync(IPage page, string name)
    {
        await page.EvaluateAsync("scrollTo(0, 0)");
        await Browsers.KeepAsync(page, $"story-{name}");
    }
}
