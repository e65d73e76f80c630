using DemoApp.EndToEnd.Pages;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Running;

/// <summary>Reads and operates the console at /admin.</summary>
internal static class ConsoleScreen
{
    private const string Overflowing = """
        () => [document.documentElement, ...document.querySelectorAll(".guide-text:not(:has(.other-actions:not([hidden])))")]
          .filter(e => e.scrollHeight > e.clientHeight || e.scrollWidth > e.clientWidth)
          .map(e => `${e.className || "page"} needs ${e.scrollWidth} × ${e.scrollHeight} and has ${e.clientWidth} × ${e.clientHeight}`)
          .join("; ")
        """;

    /// <summary>Waits until the diagram shows the cluster's database in this state.</summary>
    public static Task DatabaseIsAsync(this IPage console, string state, string cluster = "demo-clustera") =>
        Expect(console.Locator($"#diagram [data-cluster='{cluster}']")).ToHaveAttributeAsync("data-database", state);

    /// <summary>Returns one of the buttons in a cluster's card.</summary>
    public static ILocator ClusterAction(this IPage console, string label, string cluster = "demo-clustera") =>
        console.GetByRole(AriaRole.Group, new() { Name = cluster, Exact = true }).GetByRole(AriaRole.Button, new() { Name = label });

    public static Task OpenViewAsync(this IPage console, string name) => console.GetByRole(AriaRole.Tab, new() { Name = name }).ClickAsync();

    /// <summary>Opens one of the forms behind Other failures.</summary>
    public static async Task OpenFormAsync(this IPage console, string tab)
    {
        if (!await console.Locator(".other-actions").IsVisibleAsync())
        {
            await console.GetByRole(AriaRole.Button, new() { Name = "Other failures" }).ClickAsync();
        }
        await console.GetByRole(AriaRole.Tab, new() { Name = tab }).ClickAsync();
    }

    /// <summary>Starts over during an outage, which has to show its plan first.</summary>
    public static async Task StartOverAsync(this IPage console)
    {
        await console.GetByRole(AriaRole.Button, new() { Name = "Start over" }).ClickAsync();
        var dialog = console.GetByRole(AriaRole.Dialog);
        await Expect(dialog).ToContainTextAsync("Recovers testdb");
        await dialog.GetByRole(AriaRole.Button, new() { Name = "Start over" }).ClickAsync();
    }

    public static Task BackToTheGuideAsync(this IPage console) => console.GetByText("Back to the guide").ClickAsync();

    public static Task OpenMenuAsync(this IPage console) =>
        console.GetByRole(AriaRole.Button, new() { Name = "More", Exact = true }).ClickAsync();

    /// <summary>Asserts that neither the page nor the guide scrolls at 1440 × 900. A form with a long plan may.</summary>
    public static async Task AssertFitsLaptopAsync(this IPage console)
    {
        var before = console.ViewportSize!;
        await console.ResizeAsync(1440, 900);
        Assert.Equal("", await console.EvaluateAsync<string>(Overflowing));
        await console.SetViewportSizeAsync(before.Width, before.Height);
    }
}
