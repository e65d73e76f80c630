using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Runs the CI script of docs/api.md. Each limit is zero or out of reach, so the machine's speed decides no verdict.</summary>
public sealed class CiExampleTests
{
    private const string OneCluster = """{"kind":"break","cluster":"demo-clustera"}""";
    private const string Unconfirmed = """{"kind":"break","clusters":["demo-clustera","demo-clusterb"]}""";
    private const string Confirmed = """{"kind":"break","clusters":["demo-clustera","demo-clusterb"],"confirm":"demo-clusterb"}""";

    [Fact]
    public async Task Script_PassesTwiceInARow_AndThenFailsOnARefusalAndATimeout()
    {
        PathTools.Require("curl", "jq");
        await using var program = await DemoProgram.StartAsync();
        await program.ReadyToReportAsync();

        Assert.Equal("passed\n", (await RunAsync(program, OneCluster)).Succeeded().Output);
        Assert.Equal("passed\n", (await RunAsync(program, OneCluster)).Succeeded().Output);
        AssertFailed(await RunAsync(program, Unconfirmed), "confirm");
        AssertFailed(await RunAsync(program, OneCluster, timeout: "0"), "Timed out");
    }

    [Fact]
    public async Task Script_WhenTheSecondClusterIsWorse_JudgesThatCluster()
    {
        // The second cluster stays down for as long again as the first one can have been down.
        const string RepairFirst = """run '{"kind":"repair","cluster":"demo-clustera"}' >/dev/null; sleep $SECONDS""";
        PathTools.Require("curl", "jq");
        await using var program = await DemoProgram.StartAsync();
        await program.ReadyToReportAsync();

        var result = await RunAsync(program, Confirmed, maxDowntime: "0", duringOutage: RepairFirst);

        AssertFailed(result, "The database in demo-clusterb was down for");
    }

    private static void AssertFailed(ToolAnswer result, string reason)
    {
        Assert.True(result.ExitCode > 0, $"The script did not fail. {result}");
        Assert.Contains(reason, result.Error, StringComparison.Ordinal);
    }

    private static async Task<ToolAnswer> RunAsync(
        DemoProgram program, string request, string maxDowntime = "3600", string timeout = "3600", string duringOutage = "")
    {
        var manual = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "api.md"), TestContext.Current.CancellationToken);
        var script = manual.Split("```bash\n")[1].Split("```")[0]
            .Replace("# Test your application here.", duringOutage, StringComparison.Ordinal);
        var environment = new Dictionary<string, string>
        {
            ["API"] = $"http://{program.Address.Authority}/api/v1",
            ["DEMOAPP_PASSCODE"] = DemoProgram.Passcode,
            ["MAX_DOWNTIME"] = maxDowntime,
            ["TIMEOUT"] = timeout,
        };
        return await Tool.RunAsync("bash", ["-c", script, "outage.sh", request], TimeSpan.FromMinutes(5), environment);
    }
}
