using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Runs the fenced commands of docs/terminal.md at the default pace. Only the ports and the kubeconfig's path differ.</summary>
[Collection(typeof(MostlyWaiting))]
[FullTier("It plays the manual's outages at the default pace.")]
public sealed partial class TerminalDocumentTests
{
    [Fact]
    public async Task Commands_PastedFromTopToBottom_PrintTheStatusCodesThatThePagePromises()
    {
        PathTools.Require("curl", "kubectl", "redis-cli");
        await using var program = await DemoProgram.Launch(pace: "1").WhenHealthyAsync();
        var document = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs", "terminal.md"), TestContext.Current.CancellationToken);
        var commands = string.Concat(Fenced().Matches(document).Select(block => block.Groups[1].Value))
            .Replace("$PWD/.lab/kubeconfig", program.Kubeconfig, StringComparison.Ordinal)
            .Replace("localhost:8080", program.Address.Authority, StringComparison.Ordinal)
            .Replace("-p 11069", $"-p {program.TestdbPorts[0]}", StringComparison.Ordinal)
            .Replace("-p 12069", $"-p {program.TestdbPorts[1]}", StringComparison.Ordinal);
        var promised = Promise().Matches(commands).Select(line => line.Groups[1].Value).ToArray();
        Assert.Equal(8, promised.Length);

        var result = await Tool.RunAsync(
            "bash", ["-ec", $"cd '{Repository.Root}'\n{commands}"], TimeSpan.FromMinutes(3),
            new Dictionary<string, string> { ["HOME"] = program.Folder });

        Assert.Equal(promised, StatusCode().Matches(result.Succeeded().Output).Select(line => line.Value));
    }

    [GeneratedRegex(@"(?ms)^```sh\n(.*?)^```$")]
    private static partial Regex Fenced();

    [GeneratedRegex(@"(?m)^page \S+ +# (\d{3})$")]
    private static partial Regex Promise();

    [GeneratedRegex(@"(?m)^\d{3}$")]
    private static partial Regex StatusCode();
}
