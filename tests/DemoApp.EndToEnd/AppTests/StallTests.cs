using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Suspends <c>demoapp test</c> during a fault.</summary>
[Collection(typeof(DefaultLimits))]
[FullTier("It needs a machine that stalls only when the test says so.")]
public sealed class StallTests(SideBySide runs)
{
    private static bool hasStalled;

    [Fact]
    [NeedsRun("stalls-always")]
    public async Task SoundService_ThatWaitsThroughAStall_IsNotJudged()
    {
        var run = await runs["stalls-always"];

        Assert.True(run.Answer.ExitCode == 2, run.Text);
        Assert.Matches(@"NOT JUDGED  outage .*\n +Doubt: A request took longer than 2.0 s.*\n +The test itself stalled for \d", run.Text);
        Assert.True(run.StalledSeconds >= 2.9, run.Text);
    }

    /// <summary>The stall takes up most of Redis's silence, so the wait exceeds the limit only if the fault goes on after it.</summary>
    [Theory]
    [InlineData("page", "A request")]
    [InlineData("loop", "A command")]
    [NeedsRun("untimed-{0}")]
    public async Task Service_WithoutATimeout_FailsDespiteAStall(string shape, string caller)
    {
        var run = await runs[$"untimed-{shape}"];

        Assert.True(run.Answer.ExitCode == 1, run.Text);
        Assert.Matches($"(?s)FAIL  outage .*{caller} took longer than 2.0 s.*which does not account for this failure", run.Text);
    }

    [Fact]
    [NeedsRun("stalls-once")]
    public async Task Run_ThatStalled_IsRepeated()
    {
        var run = await runs["stalls-once"];

        Assert.True(run.Answer.ExitCode == 0, run.Text);
    }

    internal static string[] GetArguments(string row, AppTestCommand test, string folder)
    {
        var python = CondaTools.Find("python3");
        var service = Path.Combine(Repository.Root, "examples", "python", "orders.py");
        var untimed = Path.Combine(Repository.Root, "tests", "DemoApp.EndToEnd", "AppTests", "untimed.py");
        string[] arguments = row switch
        {
            "untimed-loop" => ["--scenario", "outage", "--", python, untimed, "loop"],
            "untimed-page" => ["--url", test.Url, "--scenario", "outage", "--", python, untimed, "page"],
            _ => ["-X", "POST", "--url", test.Url, "--scenario", "outage", "--no-worker", "--", python, service],
        };
        if (row is "stalls-once" && Interlocked.Exchange(ref hasStalled, true))
        {
            return arguments;
        }
        // The test is the parent of the check's shell. After 2 s, Redis is silent and requests are waiting.
        return ["--check-during", "sleep 2; kill -STOP $PPID; sleep 3; kill -CONT $PPID", .. arguments];
    }
}
