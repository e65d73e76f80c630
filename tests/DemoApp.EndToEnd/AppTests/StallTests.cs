using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Suspends <c>demoapp test</c> during a fault, while it tests a sound service.</summary>
[Collection(typeof(DefaultLimits))]
[FullTier("It needs a machine that stalls only when the test says so.")]
public sealed class StallTests(SideBySide runs)
{
    private static bool hasStalled;

    [Fact]
    [NeedsRun("stalls-always")]
    public async Task Failure_DuringAStall_NamesTheStall()
    {
        var run = await runs["stalls-always"];

        Assert.True(run.Answer.ExitCode == 1, run.Text);
        Assert.Matches(@"(?s)FAIL  outage .*The test itself stalled for \d", run.Text);
        Assert.True(run.StalledSeconds >= 2.9, run.Text);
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
        var service = Path.Combine(Repository.Root, "examples", "python", "orders.py");
        string[] arguments = ["-X", "POST", "--url", test.Url, "--scenario", "outage", "--", CondaTools.Find("python3"), service];
        if (row is "stalls-once" && Interlocked.Exchange(ref hasStalled, true))
        {
            return arguments;
        }
        // The test is the parent of the check's shell. After 2 s, Redis is silent and requests are waiting.
        return ["--check-during", "sleep 2; kill -STOP $PPID; sleep 3; kill -CONT $PPID", .. arguments];
    }
}
