using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Runs the fenced commands of docs/api.md and its reference. Only the port, the passcode and the lab's pace differ.</summary>
[FullTier("It plays the whole story again, and the manual's polls need an idle machine.")]
public sealed partial class ApiWalkthroughTests
{
    [Fact]
    public async Task Commands_PastedFromTopToBottom_PrintTheResponsesThatThePageShows()
    {
        PathTools.Require("curl", "jq");
        // At this pace, the shop answers 500 for several of the walkthrough's polls.
        await using var program = await DemoProgram.Launch(pace: "0.3").WhenHealthyAsync();
        var document = await ReadAsync("api.md") + await ReadAsync("api-reference.md");
        var blocks = Fenced().Matches(document).ToLookup(block => block.Groups[1].Value, block => block.Groups[2].Value);
        var commands = string.Concat(blocks["sh"])
            .Replace("localhost:8080", program.Address.Authority, StringComparison.Ordinal)
            .Replace("my-passcode", DemoProgram.Passcode, StringComparison.Ordinal);
        Assert.NotEmpty(commands);

        var result = await Tool.RunAsync("bash", ["-ec", $"cd '{program.Folder}'\n{commands}"], TimeSpan.FromMinutes(5));

        Assert.Equal(IdOrTime().Replace(string.Concat(blocks["text"]), "…"), IdOrTime().Replace(result.Succeeded().Output, "…"));
    }

    private static Task<string> ReadAsync(string page) =>
        File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", page), TestContext.Current.CancellationToken);

    [GeneratedRegex(@"(?ms)^```(\w+)\n(.*?)^```$")]
    private static partial Regex Fenced();

    [GeneratedRegex(@"\b[0-9a-f]{12}\b|(\d+ min )?[\d.]+ (s|ms|min)\b")]
    private static partial Regex IdOrTime();
}
