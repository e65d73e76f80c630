using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>docs/terminal.md: its fenced lines, typed from top to bottom, work and show the status codes it promises.</summary>
[Collection(Labs.Clients)]
public sealed partial class TerminalDocumentTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Commands_TypedFromTopToBottom_WorkAndShowWhatThePagePromises()
    {
        var document = await File.ReadAllTextAsync(
            Path.Combine(Repository.Root, "docs", "terminal.md"), TestContext.Current.CancellationToken);
        var commands = string.Concat(Typed().Matches(document).Select(block => block.Groups[1].Value))
            .Replace("$PWD/.lab/kubeconfig", Lab.Kubeconfig, StringComparison.Ordinal)
            .Replace("localhost:8080", Lab.Address.Authority, StringComparison.Ordinal)
            .Replace("-p 11069", $"-p {Lab.TestdbPorts[0]}", StringComparison.Ordinal)
            .Replace("-p 12069", $"-p {Lab.TestdbPorts[1]}", StringComparison.Ordinal);
        Assert.Equal(8, Status().Count(commands));
        // The script waits for each status in place of the document's pause. The cordon holds the 500 until the script has seen it.
        await using var cordon = await Cordon.CreateAsync(Lab);
        var script = Status().Replace(commands.Replace("sleep 1; ", "", StringComparison.Ordinal), line =>
            $"until [ \"$(page {line.Groups[1]})\" = {line.Groups[2]} ]; do sleep 0.1; done"
            + (line.Groups[2].Value == "500" ? "; kubectl uncordon --selector kubernetes.io/hostname" : ""));

        var answer = await Tool.RunAsync(
            "bash", ["-exc", $"cd '{Repository.Root}'\n{script}"], TimeSpan.FromMinutes(3),
            new Dictionary<string, string> { ["HOME"] = Lab.Folder });

        answer.Succeeded();
    }

    [GeneratedRegex(@"(?ms)^```sh\n(.*?)^```$")]
    private static partial Regex Typed();

    [GeneratedRegex(@"(?m)^page (\S+) +# (\d{3})$")]
    private static partial Regex Status();
}
