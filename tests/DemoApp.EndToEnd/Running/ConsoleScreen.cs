using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Running;

/// <summary>Reads and operates the console at /admin.</summary>
internal static class ConsoleScreen
{
    private const string Overflowing = """
        () => [document.documentElement, ...document.querySelectorAll(".side:not([hidden])")]
          .filter(e => e.scrollHeight > e.clientHeight || e.scrollWidth > e.clientWidth)
          .map(e => `${e.id || "page"} needs ${e.scrollWidth} × ${e.scrollHeight} and has ${e.clientWidth} × ${e.clientHeight}`)
          .join("; ")
        """;

    /// <summary>Waits until the diagram shows the cluster's database in this state.</summary>
    public static Task DatabaseIsAsync(this IPage console, string state, string cluster = "demo-clustera") =>
        Expect(console.Locator($"#diagram [data-cluster='{cluster}']")).ToHaveAttributeAsync("data-database", state);

    /// <summary>Returns one of the buttons for a cluster, in the guide or under the diagram.</summary>
    public static ILocator ClusterAction(this IPage console, string label, string cluster = "demo-clustera") =>
        console.GetByRole(AriaRole.Group, new() { Name = cluster, Exact = true }).GetByRole(AriaRole.Button, new() { Name = label });

    /// <summary>Opens or closes one of the views below the diagram.</summary>
    public static async Task ToggleDetailAsync(this IPage console, string name)
    {
        var button = console.Locator("#details button", new() { HasText = name });
        var before = await button.GetAttributeAsync("aria-expanded");
        await UnfoldAsync(console.Locator("#details"));
        // Unfolding opens the first view.
        if (await button.GetAttributeAsync("aria-expanded") == before)
        {
            await button.ClickAsync();
        }
    }

    /// <summary>Opens one of the forms that the guide keeps behind one entry.</summary>
    public static async Task OpenFormAsync(this IPage console, string tab)
    {
        await UnfoldAsync(console.Locator(".other-actions"));
        await Expect(console.Locator(".act-tab[aria-selected=true]")).ToBeVisibleAsync();
        await console.GetByRole(AriaRole.Tab, new() { Name = tab }).ClickAsync();
    }

    public static Task BackToTheGuideAsync(this IPage console) => console.GetByText("Back to the guide").ClickAsync();

    public static Task OpenMenuAsync(this IPage console) =>
        console.GetByRole(AriaRole.Button, new() { Name = "More", Exact = true }).ClickAsync();

    /// <summary>Asserts that neither the page nor its side panel scrolls at 1440 × 900.</summary>
    public static async Task AssertFitsLaptopAsync(this IPage console)
    {
        var before = console.ViewportSize!;
        await console.SetViewportSizeAsync(1440, 900);
        Assert.Equal("", await console.EvaluateAsync<string>(Overflowing));
        await console.SetViewportSizeAsync(before.Width, before.Height);
    }

    private static async Task UnfoldAsync(ILocator details)
    {
        if (await details.GetAttributeAsync("open") is null)
        {
            await details.Locator("summary").First.ClickAsync();
        }
    }
}
