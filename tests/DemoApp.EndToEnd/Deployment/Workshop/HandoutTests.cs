using System.Globalization;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Workshop;

/// <summary>A participant follows docs/terminal.md with real kubectl, in a folder without a checkout.</summary>
[Collection(typeof(MostlyWaiting))]
public sealed partial class HandoutTests
{
    [Fact]
    [FullTier("It plays the handout's outages at the default pace.")]
    public async Task Handout_ThroughAnHttpsProxy_ShowsWhatItPromises()
    {
        await using var lab = await HttpsLab.StartAsync(pace: "1");

        await FollowAsync(lab.Program, lab.ShellAsync);
    }

    [Fact]
    [FullTier("It plays the handout's outages at the default pace.")]
    public async Task Handout_OnTheLabsMachine_ShowsWhatItPromises()
    {
        await using var program = await DemoProgram.StartAsync(pace: "1");

        await FollowAsync(program, lines =>
            Tool.RunAsync("bash", ["-ec", $"cd ~\n{lines}"], TimeSpan.FromMinutes(3), LabTools.Environment(program)));
    }

    [Fact]
    public async Task Drill_ThroughAnHttpsProxy_IsSolvedByTheCommandsOfItsLastHint()
    {
        await using var lab = await HttpsLab.StartAsync(pace: "0.05");
        await CallAsync(lab, "operations --json '{\"kind\":\"drill\"}'");
        await Until.SeenAsync("a running drill", () => CallAsync(lab, "drill"), drill => drill.Status() == "running");

        await CallAsync(lab, "drill/hints -X POST");
        await CallAsync(lab, "drill/hints -X POST");
        var hints = (await CallAsync(lab, "drill/hints -X POST"))["hints"]!.AsArray();
        (await lab.ShellAsync(string.Join('\n', hints[2]!["commands"]!.AsArray().Select(command => $"{command}")))).Succeeded();

        var solved = await Until.SeenAsync("the drill's debrief", () => CallAsync(lab, "drill"), drill => drill["debrief"] is not null);
        Assert.Equal(("solved", "repaired"), (solved.Status(), $"{solved["debrief"]!["outcome"]}"));
    }

    private static async Task<JsonNode> CallAsync(HttpsLab lab, string call)
    {
        var line = $"curl --fail-with-body --cacert ca.crt -H 'Authorization: Bearer {DemoProgram.Passcode}' {lab.Address}/api/v1/{call}";
        return JsonNode.Parse((await lab.ShellAsync(line)).Succeeded().Output)!;
    }

    private static async Task FollowAsync(DemoProgram program, Func<string, Task<ToolAnswer>> shell)
    {
        var path = Path.Combine(Repository.Root, "docs", "terminal.md");
        var steps = Step().Matches(await File.ReadAllTextAsync(path, TestContext.Current.CancellationToken));
        Assert.Equal(["", "200", "500", "504", "200", "200", "", "504", "200"], steps.Select(step => step.Groups["status"].Value));

        foreach (Match step in steps)
        {
            (await shell(step.Groups["lines"].Value)).Succeeded();
            if (step.Groups["status"] is { Success: true } status)
            {
                await program.StatusBecomesAsync("/", int.Parse(status.Value, CultureInfo.InvariantCulture));
            }
        }
        var copy = await shell("kubectl --context demo-clusterb exec demo-clusterb-0 -- redis-cli -h testdb -p 11069 GET hello");
        Assert.Equal("world", copy.Succeeded().Output.Trim());
    }

    [GeneratedRegex(@"(?ms)^```sh\n(?<lines>.*?)^```\n(\nThe shop answers (?<status>\d{3}))?")]
    private static partial Regex Step();
}
