using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Runs the programs of docs/aspnet-core.md through <c>demoapp test</c>. A run's name is its file in <c>examples/</c>.</summary>
[Collection(typeof(DefaultLimits))]
[FullTier("It compiles seven services, and runs them through faults in real time.")]
public sealed class AspNetCorePageTests(SideBySide runs)
{
    private const string Defaults = "outage,node-failure,dead-connections";
    private const string AllForOneAddress = $"{Defaults},slow,readonly,restart,cold-start,demotion";
    private const string LeaveReplica = "With an IP address or version 3, use ConfigCheckSeconds = 1 with the hosted service LeaveReplica.";

    [Theory]
    [InlineData("docs/aspnet-core.md")]
    [InlineData("README.md")]
    [NeedsRun("cache/before")]
    public async Task Cache_BeforeTheFix_Fails_WithTheAdviceThatTheManualQuotes(string page)
    {
        var run = await runs["cache/before"];

        Assert.True(run.Answer.ExitCode == 1 && !run.Passed.Contains("outage"), run.Text);
        var verdict = File.ReadLines(Path.Combine(Repository.Root, page)).Select(line => line.Trim())
            .SkipWhile(line => !line.StartsWith("FAIL  outage", StringComparison.Ordinal)).TakeWhile(line => line is not "…");
        // The other lines have figures of one run.
        var advice = verdict.Skip(1).Where(line => !line.Contains("/products/", StringComparison.Ordinal));
        Assert.All(advice, line => Assert.True(run.Text.Contains(line, StringComparison.Ordinal), run.Text), throwIfEmpty: true);
    }

    [Fact]
    [NeedsRun("store/before")]
    public async Task Store_BeforeTheFix_Fails_AndIsToldEachLine()
    {
        var run = await runs["store/before"];

        Assert.True(run.Passed is [], run.Text);
        string[] lines = ["asyncTimeout=400", "HeartbeatInterval", "LinearRetry(500)", "abortConnect=false", LeaveReplica];
        Assert.All(lines, line => Assert.True(run.Text.Contains(line, StringComparison.Ordinal), $"{line}\n{run.Text}"));
    }

    [Theory]
    [InlineData("cache/after", $"{Defaults},slow,restart,cold-start")]
    [InlineData("cache/shared-connection", AllForOneAddress)]
    [InlineData("cache/sessions", Defaults)]
    [InlineData("cache/output-cache", Defaults)]
    [InlineData("store/after", AllForOneAddress)]
    [NeedsRun("{0}")]
    public async Task Service_AfterTheFix_Passes(string example, string scenarios)
    {
        var run = await runs[example];

        Assert.True(scenarios == string.Join(',', run.Passed), run.Text);
    }

    [Fact]
    [NeedsRun("cache/after")]
    public async Task Cache_ThatStaysOnAReplica_IsToldToLeaveIt()
    {
        var run = await runs["cache/after"];

        Assert.Matches($"(?s)FAIL  readonly .*{LeaveReplica}.*FAIL  demotion .*{LeaveReplica}", run.Text);
        Assert.DoesNotContain("--ignore", run.Text, StringComparison.Ordinal);
    }

    /// <summary>These programs are in no solution, so that only the full tier spends time on them.</summary>
    internal static async Task CompileAsync(IEnumerable<string> examples)
    {
        foreach (var example in examples)
        {
            var source = Path.Combine(Repository.Root, "examples", $"{example}.cs");
            var output = Path.GetDirectoryName(GetProgram(example))!;
            (await Tool.RunAsync("dotnet", ["build", source, "--configuration", Repository.Configuration, "--output", output])).Succeeded();
        }
    }

    internal static string[] GetArguments(string example, AppTestCommand test, string folder)
    {
        var address = new Uri(test.Url).GetLeftPart(UriPartial.Authority);
        string[] requests = example switch
        {
            "store/before" or "store/after" => ["-X", "POST", "--url", $"{address}/orders/{{id}}"],
            "cache/sessions" => ["-X", "POST", "--url", $"{address}/cart/{{id}}"],
            _ => ["--must-serve", "--url", $"{address}/products/{{n}}"],
        };
        // The others get an IP address, at which only LeaveReplica leaves a replica.
        if (example == "store/after")
        {
            test.Environment["ConnectionStrings__redis"] = "localhost:6379";
        }
        var scenarios = example switch
        {
            "cache/before" => "outage",
            "store/before" => "outage,dead-connections,readonly,cold-start",
            "cache/sessions" or "cache/output-cache" => Defaults,
            _ => AllForOneAddress,
        };
        return [.. requests, "--scenario", scenarios, "--", "dotnet", GetProgram(example), "--urls", address];
    }

    private static string GetProgram(string example) => Repository.Output("examples", example, "bin", $"{Path.GetFileName(example)}.dll");
}
