using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Deployment.RealClusters;

/// <summary>Reads the fenced code of a page in docs.</summary>
internal sealed partial class ManualPage(string name)
{
    public static readonly ManualPage Hosting = new("hosting.md");

    private readonly string text = File.ReadAllText(Path.Combine(Repository.Root, "docs", name));

    public string[] Scripts => FindBlocks(text, "sh");

    /// <summary>Returns the blocks between this heading and the next one of any level.</summary>
    public string[] BlocksUnder(string heading, string language = "sh") =>
        FindBlocks(Heading().Split(text).Single(section => section.StartsWith($"{heading}\n", StringComparison.Ordinal)), language);

    private static string[] FindBlocks(string markdown, string language) =>
    [
        .. CodeBlock().Matches(markdown)
            .Where(block => block.Groups["language"].Value == language).Select(block => block.Groups["code"].Value),
    ];

    [GeneratedRegex("(?m)^#{2,} ")]
    private static partial Regex Heading();

    [GeneratedRegex(@"(?ms)^```(?<language>\w+)\n(?<code>.*?)^```$")]
    private static partial Regex CodeBlock();
}
