using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Pages;

/// <summary>WCAG 2.2 AA as axe-core checks it, from npm.</summary>
internal sealed class Axe
{
    private const string Rules = """["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"]""";
    private const string Colours = """{ type: "rule", values: ["color-contrast", "link-in-text-block"] }""";
    private const string NotLoaded = "not loaded";
    private static readonly string File = Path.Combine(Repository.Root, "tests", "js-axe", "node_modules", "axe-core", "axe.min.js");
    private readonly string source;

    private Axe(string source) => this.source = source;

    /// <summary>Where, which rule, what it asks for, and the element.</summary>
    public List<string> Violations { get; } = [];

    public static async Task<Axe> LoadAsync()
    {
        if (!System.IO.File.Exists(File))
        {
            MissingTool.Skip("axe-core is not installed; run npm ci in tests/js-axe");
        }
        return new(await System.IO.File.ReadAllTextAsync(File));
    }

    /// <summary>In the page's own theme by all rules, in the other one by those on colours.</summary>
    public async Task CheckAsync(IPage page, string where)
    {
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Light, ReducedMotion = ReducedMotion.Reduce });
        await RunAsync(page.ReadAsync<string>, $"{where}, light", Rules);
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Dark });
        await CheckColoursAsync(page, $"{where}, dark");
        await page.EmulateMediaAsync(new() { ColorScheme = ColorScheme.Light });
    }

    public Task CheckColoursAsync(IPage page, string where) => RunAsync(page.ReadAsync<string>, where, Colours);

    /// <summary>Checks the page in the theme that it shows.</summary>
    public Task CheckAsync(FirefoxPage page, string where, bool coloursOnly) =>
        RunAsync(page.ReadAsync, $"Firefox: {where}", coloursOnly ? Colours : Rules);

    private async Task RunAsync(Func<string, Task<string>> read, string where, string rules)
    {
        var run = $$"""
            axe.run(document, { resultTypes: ["violations"], runOnly: {{rules}} }).then(result => result.violations.flatMap(rule =>
              rule.nodes.map(node => `${rule.id}: ${rule.help}: ${node.html.slice(0, 160)} ${node.any[0]?.message ?? ""}`
                .replaceAll("\n", " "))).join("\n"))
            """;

        // The source has 500 kB, so it is sent only to a page that lacks it. A fail page may reload between any two scripts.
        var found = await read($"typeof axe === 'object' ? {run} : '{NotLoaded}'");
        if (found == NotLoaded)
        {
            found = await read($"(() => {{ {source}\n return {run}; }})()");
        }
        Violations.AddRange(found.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(each => $"{where}: {each}"));
    }
}
