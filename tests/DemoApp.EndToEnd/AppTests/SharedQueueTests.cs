using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>One command starts three workers, which therefore share a port.</summary>
[Collection(typeof(DefaultLimits))]
[FullTier("It judges real workers through faults, in real time.")]
public sealed class SharedQueueTests(SideBySide runs)
{
    private const string ThreeWait = "has 3 workers that wait in BLPOP jobs";
    private const string OneIsLeft = "before the fault, and only 1 after it";

    [Theory]
    [InlineData("cli-idle-sound", $"{ThreeWait}.*2 passed")]
    [InlineData("blocking-idle-sound", $"{ThreeWait}.*2 passed")]
    [InlineData("busy-page-sound", $"{ThreeWait}.*2 passed")]
    [InlineData("pooled-page-sound", $"{ThreeWait}.*2 passed")]
    [InlineData("polling-page-sound", "on 3 connections.*can count only the lasting connections.*2 passed")]
    [NeedsRun("{0}")]
    public Task Workers_ThatAllReturn_Pass(string row, string output) => AssertAsync(row, 0, output);

    [Theory]
    [InlineData("cli-idle-broken")]
    [InlineData("blocking-idle-broken")]
    [NeedsRun("{0}")]
    public Task IdleWorkers_ThatStayAway_Fail(string row) => AssertAsync(row, 1, $"FAIL .*3 workers waited in BLPOP jobs {OneIsLeft}");

    [Theory]
    [InlineData("busy-page-broken")]
    [InlineData("pooled-page-broken")]
    [InlineData("polling-page-broken")]
    [NeedsRun("{0}")]
    public Task Workers_ThatStayAwayAmongJobs_AreNotJudged(string row) => AssertAsync(row, 2, $"NOT JUDGED .*{OneIsLeft}.*cannot tell");

    internal static string[] GetArguments(string row, AppTestCommand test, string folder)
    {
        var words = row.Split('-');
        var (style, load, health) = (words[0], words[1], words[2]);
        // A second scenario shows that the test waits for all workers of the restarted application.
        string[] scenarios = ["--scenario", health is "sound" ? "node-failure,restart" : "node-failure"];
        if (style is "cli")
        {
            PathTools.Require("redis-cli");
            // On a busy machine, the start of the next redis-cli would look like a sleep between two reads.
            const string Read = "redis-cli -p $REDIS_PORT BLPOP jobs 0";
            const string Sound = $"while :; do {Read} || sleep 0.3; done";
            var other = health is "sound" ? Sound : $"while {Read}; do :; done";
            return [.. scenarios, "--", "sh", "-c", $"{other} & {other} & {Sound}"];
        }
        var script = Path.Combine(Repository.Root, "tests", "DemoApp.EndToEnd", "AppTests", "workers.py");
        string[] url = load is "page" ? ["--url", test.Url] : [];
        return [.. scenarios, .. url, "--", CondaTools.Find("python3"), script, style, health];
    }

    private async Task AssertAsync(string row, int exitCode, string output)
    {
        var run = await runs[row];

        Assert.True(run.Answer.ExitCode == exitCode, run.Text);
        Assert.Matches($"(?s){output}", run.Text);
    }
}
