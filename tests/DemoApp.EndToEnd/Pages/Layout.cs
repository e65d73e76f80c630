using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Pages;

/// <summary>What of a page's layout a script can judge.</summary>
internal static class Layout
{
    private static readonly string FaultFinder =
        File.ReadAllText(Path.Combine(Repository.Root, "tests", "DemoApp.EndToEnd", "Pages", "layout-faults.js"));

    /// <summary>Returns once the page has adapted: its resize observers run in the next frame, and they redraw in the one after.</summary>
    public static async Task ResizeAsync(this IPage page, int width, int height)
    {
        await page.SetViewportSizeAsync(width, height);
        // An intersection observer reports after a real frame, whereas requestAnimationFrame follows a test's fake clock.
        await page.ReadAsync<object?>("""
            async () => {
              for (let frame = 0; frame < 2; frame++) {
                const { promise, resolve } = Promise.withResolvers();
                const observer = new IntersectionObserver(resolve);
                observer.observe(document.documentElement);
                await promise;
                observer.disconnect();
              }
            }
            """);
    }

    /// <summary>Nothing is cut off at the side, and nothing has to be scrolled to sideways.</summary>
    public static async Task<string?> TooWideAsync(this IPage page, string where, int width, int height)
    {
        var before = page.ViewportSize!;
        await page.ResizeAsync(width, height);
        var found = await page.ReadAsync<string?>("""
            () => {
              const root = document.documentElement;
              if (root.scrollWidth <= root.clientWidth) return null;
              const wide = [...document.querySelectorAll("body *")]
                .find(e => e.getBoundingClientRect().right > root.clientWidth + 1 && !e.closest(".table-scroll"));
              return `${root.scrollWidth} px wide by ${wide?.outerHTML.slice(0, 120)}`;
            }
            """);
        await page.SetViewportSizeAsync(before.Width, before.Height);
        return found is null ? null : $"{where} at {width} px: {found}";
    }

    /// <summary>Names each text and control that is cut off, covered or drawn over another, and a step of the guide that is too long.</summary>
    public static Task<string[]> FindFaultsAsync(this IPage page) => page.FindFaultsAsync(mayScroll: false, opensFolds: false);

    /// <param name="mayScroll">Whether the page may be higher than its window.</param>
    /// <param name="opensFolds">Whether to look again with each fold of the guide and the open view opened.</param>
    public static Task<string[]> FindFaultsAsync(this IPage page, bool mayScroll, bool opensFolds) =>
        page.ReadAsync<string[]>(FaultFinder, new { mayScroll, opensFolds });

    /// <summary>Asks a page that may load itself anew at any moment, as a fail page does.</summary>
    public static Task<T> ReadAsync<T>(this IPage page, string script) => page.ReadAsync<T>(script, null);

    /// <inheritdoc cref="ReadAsync{T}(IPage, string)"/>
    public static async Task<T> ReadAsync<T>(this IPage page, string script, object? argument)
    {
        while (true)
        {
            try
            {
                return await page.EvaluateAsync<T>(script, argument);
            }
            catch (PlaywrightException e) when (e.Message.Contains("context was destroyed", StringComparison.Ordinal))
            {
                await page.WaitForLoadStateAsync();
            }
        }
    }

    /// <summary>Goes by the Tab key alone, as far as from one end of a page to the other.</summary>
    public static async Task TabToAsync(this IPage page, ILocator target)
    {
        for (var step = 0; step < 120; step++)
        {
            await page.Keyboard.PressAsync("Tab");
            if (await target.EvaluateAsync<bool>("e => e === document.activeElement"))
            {
                return;
            }
        }
        Xunit.Assert.Fail($"No Tab leads to {target}");
    }
}
