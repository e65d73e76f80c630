using System.Text.RegularExpressions;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Scenes;

/// <summary>Turns a page into the text that is committed for it.</summary>
internal static partial class ScreenText
{
    /// <summary>Only this screen's text has the console's whole header.</summary>
    public const string ScreenWithHeader = "console/start";

    /// <summary>Returns what a screen reader gets, and then the labels of each drawing, which a screen reader does not get.</summary>
    public static async Task<string> ReadAsync(IPage page)
    {
        var drawings = await page.Locator("svg:visible:has(text)").EvaluateAllAsync<string[][]>(
            "all => all.map(svg => Array.from(svg.querySelectorAll('text'), text => text.textContent).filter(Boolean))");
        var accessible = TableCells().Replace(await page.Locator("body").AriaSnapshotAsync(), "");
        string[] lines = [accessible, .. drawings.SelectMany(labels => labels.Select(label => $"#   {label}").Prepend("# drawn:")), ""];
        return RenderedValues().Replace(string.Join('\n', lines), "…");
    }

    /// <summary>Replaces a console's header with its differences from the header in the text of <see cref="ScreenWithHeader"/>.</summary>
    public static string ShortenHeader(string text, string reference)
    {
        var (header, usual) = (GetHeader(text), GetHeader(reference));
        var hasUsualOrder = header.Where(usual.Contains).SequenceEqual(usual.Where(header.Contains));
        if (header.Length == 0 || !hasUsualOrder)
        {
            return text;
        }

        string[] lines =
        [
            $"# header: as in {ScreenWithHeader}",
            .. usual.Where(line => !header.Contains(line)).Select(line => $"#   without {line.Trim()}"),
            .. header.Where(line => !usual.Contains(line)).Select(line => $"#   with {line.Trim()}"),
            .. text.Split('\n').Skip(header.Length),
        ];
        return string.Join('\n', lines);
    }

    private static string[] GetHeader(string text)
    {
        var lines = text.Split('\n');
        return lines[..Math.Max(0, Array.IndexOf(lines, "- main:"))];
    }

    /// <summary>Matches what the rendering program puts into a page: its ports, its folder, and a fail page's times and trace id.</summary>
    [GeneratedRegex(@"(?<=127\.0\.0\.1:)\d+|(?<=KUBECONFIG=)\S+kubeconfig"
        + @"|\b[0-9a-f]{32}\b|[\d-]{10} [\d:]{8}(?= UTC)|(?<= for\n +- time: ).*")]
    private static partial Regex RenderedValues();

    /// <summary>The name of a row already has its cells in order.</summary>
    [GeneratedRegex(@"\n *- '?(cell|columnheader|rowheader)\b.*(?<!:)(?=\n)")]
    private static partial Regex TableCells();
}
