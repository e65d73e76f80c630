using System.Diagnostics;
using DemoApp.EndToEnd.Deployment.Own;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Every shape of application that a release has judged. Add to the list, and never remove a row.</summary>
[Collection(typeof(DefaultLimits))]
[FullTier("It judges each shape of application through faults, in real time.")]
public sealed class ShapeTests(SideBySide runs)
{
    private const string TwoScenarios = "node-failure,restart";
    private static readonly string Script = GetLibrary("shapes.py");

    private static string Python => CondaTools.Find("python3");

    [Theory]
    [InlineData("manual-csharp", 0, "PASS  dead-connections")]
    [InlineData("manual-node", 0, "PASS  dead-connections")]
    [InlineData("manual-python", 0, "PASS  dead-connections")]
    [InlineData("shape-seed", 0, "Restarting the application on an empty Redis")]
    [InlineData("shape-reseed", 0, "Restarting the application on an empty Redis")]
    [InlineData("shape-migration", 0, "It sends SET products only at its first start")]
    [InlineData("shape-lazy", 0, "3 passed")]
    [InlineData("shape-erased", 2, "At its first start it sent SET products(?!.*start-timeout)")]
    [InlineData("shape-reader", 0, "^(?!.*Writes are missing)")]
    [InlineData("shape-worker", 1, "It has stopped fetching")]
    [InlineData("shape-breaker", 1, "without asking Redis")]
    [InlineData("shape-numbered-resets", 1, @"in order:\*, and SET order:\* erased it")]
    [InlineData("shape-numbered-counts", 0, @"(Checked by {id}: SET order:\*.*){3}")]
    [InlineData("shape-sentinel-resets", 1, @"in order:\*, and SET order:\* erased it")]
    [InlineData("shape-sentinel-counts", 0, @"Checked by {id}: SET order:\*")]
    [InlineData("shape-session", 1, "FAIL  node-failure.*Redis had stored the {id} in sess:")]
    [NeedsRun("{0}")]
    public async Task CommandLine_GetsItsVerdict(string row, int exitCode, string output)
    {
        var run = await runs[row];

        Assert.True(run.Answer.ExitCode == exitCode, run.Text);
        Assert.Matches($"(?s){output}", run.Text);
    }

    [Fact]
    public async Task Worker_ThatAShellLoopRestarts_Passes()
    {
        // The start of Python counts against --back-within here, so no other run may slow it down.
        await runs.WhenAllEndedAsync();
        var test = new AppTestCommand();

        var answer = await test.RunAsync(
            "-X", "POST", "--url", $"http://{new Uri(test.Url).Authority}/orders/{{id}}", "--", "sh", "-c",
            $"cd '{Repository.Root}/examples/python'; {Python} orders.py & while :; do {Python} packer.py; sleep 1; done");

        Assert.Contains("3 passed", answer.Succeeded().Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Seed_OnTheUsersServer_RunsOnce()
    {
        using var redis = new PlainRedis();
        await redis.StartAsync();
        var test = new AppTestCommand();

        var answer =
            await test.RunAsync("--redis", redis.Address, "--url", test.Url, "--scenario", TwoScenarios, "--", Python, Script, "seed");

        Assert.Contains("The application is not restarted", answer.Succeeded().Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Service_ThatNeedsTenSecondsToStop_IsWaitedFor()
    {
        var (test, pipe) = (new AppTestCommand(), Path.Combine(Path.GetTempPath(), Path.GetRandomFileName()));
        (await Tool.RunAsync("mkfifo", [pipe])).Succeeded();
        using var daemon = Process.Start(new ProcessStartInfo(Python, [Script, "daemon", pipe]) { RedirectStandardError = true })!;
        try
        {
            var answer = await test.RunAsync(
                "--url", test.Url, "--scenario", TwoScenarios, "--", "sh", "-c", $"exec >{pipe}; echo $REDIS_URL $PORT; sleep 600");

            Assert.Contains("to stop listening", answer.Succeeded().Output, StringComparison.Ordinal);
        }
        finally
        {
            daemon.Kill(entireProcessTree: true);
            File.Delete(pipe);
        }
    }

    internal static string[] GetArguments(string row, AppTestCommand test, string folder) => row.Split('-') switch
    {
        ["manual", var language] => ["-X", "POST", "--url", test.Url, "--", .. ExampleTests.GetCommand(language), "--resilient"],
        [_, "seed" or "reseed"] and [_, var shape] => ["--url", test.Url, "--scenario", TwoScenarios, "--", Python, Script, shape],
        [_, "migration" or "lazy"] and [_, var shape] =>
            ["--url", test.Url, "--scenario", $"{TwoScenarios},slow", "--", Python, Script, shape, Path.Combine(folder, row)],
        [_, "erased"] =>
        [
            "--url", test.Url, "--scenario", "data-loss,slow", "--start-timeout", "20s", "--", Python, Script, "migration",
            Path.Combine(folder, row),
        ],
        [_, "numbered", var mode] =>
            [.. PostIds(test), "--scenario", "outage,restart,data-loss", "--", Python, GetLibrary("numbered.py"), mode],
        [_, "sentinel", var mode] =>
            [.. PostIds(test), "--sentinel", "--scenario", "master-down", "--", Python, GetLibrary("numbered.py"), mode],
        [_, "session"] => [.. PostIds(test), "--scenario", "restart,node-failure", "--", "node", GetLibrary("session-cart.mjs")],
        [_, "worker"] => ["--scenario", "demotion", "--worker", $"{Python} '{Script}' worker"],
        [_, "reader"] => ["--url", test.Url, "--url", $"{test.Url}/products", "--scenario", "out-of-memory", "--", Python, Script, "plain"],
        _ => ["--url", test.Url, "--scenario", "out-of-memory", "--", Python, Script, "breaker"],
    };

    private static string GetLibrary(string file) => Path.Combine(Repository.Root, "tests", "libraries", file);

    private static string[] PostIds(AppTestCommand test) => ["-X", "POST", "--url", $"{test.Url}/{{id}}"];
}
