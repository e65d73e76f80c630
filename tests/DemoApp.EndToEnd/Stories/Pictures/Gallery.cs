using System.Globalization;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Stories.Pictures;

/// <summary>
/// The story in pictures: each moment, each screen, each theme. SCREENSHOTS=1 keeps them all. With REWRITE_PICTURES=1 those that the
/// guide shows are written to docs/pictures, small.
/// </summary>
internal static class Gallery
{
    private const string ForTheGuide = "REWRITE_PICTURES";
    private static readonly string Guide = Path.Combine(Repository.Root, "docs", "pictures");

    /// <summary>What docs/workshop.md and docs/report.md show, light and dark, as the reader prefers.</summary>
    private static readonly HashSet<string> Chosen =
    [
        .. from screen in new[]
           {
               "2-break-console", "2-break-attendee", "3-watch-stage", "4-federate-attendee", "4-federate-stage", "7-report", "7-replay",
           }
           from theme in new[] { "light", "dark" }
           select $"{screen}-{theme}",
        "3-watch-stage-contrast",
    ];

    public static bool Rewrite { get; } = Environment.GetEnvironmentVariable(ForTheGuide) == "1";

    /// <summary>By the browser's preference; a page in every theme it has by that.</summary>
    public static async Task KeepAsync(IPage page, string name)
    {
        foreach (var colours in new[] { ColorScheme.Dark, ColorScheme.Light })
        {
            await page.EmulateMediaAsync(new() { ColorScheme = colours, ReducedMotion = ReducedMotion.Reduce });
            await TakeAsync(page, $"{name}-{colours.ToString().ToLowerInvariant()}");
        }
    }

    /// <summary>The stage's themes are walked by a key.</summary>
    public static async Task KeepStageAsync(IPage stage, string name)
    {
        await stage.EmulateMediaAsync(new() { ReducedMotion = ReducedMotion.Reduce });
        foreach (var theme in new[] { "dark", "contrast", "light" })
        {
            await stage.Keyboard.PressAsync("t");
            await Assertions.Expect(stage.Locator("html")).ToHaveAttributeAsync("data-theme", $"stage-{theme}");
            await TakeAsync(stage, $"{name}-{theme}");
        }
    }

    /// <summary>All that was chosen is there, and none is heavy.</summary>
    public static IEnumerable<string> Missing(int most) =>
        from name in Chosen
        let file = new FileInfo(Path.Combine(Guide, $"{name}.png"))
        where !file.Exists || file.Length > most
        select file.Exists ? string.Create(CultureInfo.InvariantCulture, $"{name}: {file.Length} bytes") : $"{name}: {ForTheGuide}=1 draws it";

    private static async Task TakeAsync(IPage page, string name)
    {
        await page.EvaluateAsync("scrollTo(0, 0)");
        await Browsers.KeepAsync(page, $"story-{name}");
        if (Rewrite && Chosen.Contains(name))
        {
            Directory.CreateDirectory(Guide);
            var seen = await page.ScreenshotAsync(new() { Animations = ScreenshotAnimations.Disabled });
            await File.WriteAllBytesAsync(Path.Combine(Guide, $"{name}.png"), Palette.Of(PngPixels.Read(seen)).ToPng());
        }
    }
}
