using Xunit;

namespace DemoApp.EndToEnd.Running;

/// <summary>Lets tests/monitor.sh watch a runner that does nothing, with a limit of one second for small tests.</summary>
public sealed class MonitorTests : IDisposable
{
    /// <summary>The runner ends by itself once the monitor has called it silent, which follows the check for hung tests.</summary>
    private const string Script = """
        results=$2 tier=Ci small_seconds=1 silent_seconds=1
        source "$1"
        end_runner() { kill "$1"; }
        (until [ -e "$results/run.silent" ]; do sleep 0.1; done) &
        runner=$!
        monitor "$runner" run printf '%s\n' A.Small B+Nested.Small >/dev/null &
        wait "$runner"
        echo "exit $?"
        cat "$results/failures.log"
        """;

    private readonly DirectoryInfo results = Directory.CreateTempSubdirectory("demoapp-monitor-");

    [Theory]
    [InlineData("A.Small [STARTING]", "A.Small")]
    [InlineData("""B+Nested.Small(text: "a (b)") [STARTING]""", """B+Nested.Small(text: "a (b)")""")]
    [InlineData("A.Large [STARTING]|A.Small [STARTING]|A.Large [FINISHED] Time: 400s", "A.Small")]
    [InlineData("""A.Large(log: "B [STARTING]") [STARTING]|A.Large(log: "B [STARTING]") [FINISHED] Time: 1s|A.Small [STARTING]""", "A.Small")]
    public async Task Runner_WhoseSmallTestHangs_IsEnded_AndTheTestIsNamed(string log, string test) =>
        Assert.Equal($"exit 143\ntest.sh: hung for 1 s: {test}\n", await WatchAsync(log));

    [Theory]
    [InlineData("A.Large [STARTING]")]
    [InlineData("A.SmallButLong [STARTING]")]
    [InlineData("A.Small [STARTING]|A.Large [STARTING]")]
    [InlineData("A.Small [STARTING]|A.Small [FINISHED] Time: 1s")]
    public async Task Runner_WithALargerTestOrAFixtureAtWork_GoesOn(string log) => Assert.Equal("exit 0\n", await WatchAsync(log));

    public void Dispose() => results.Delete(recursive: true);

    private async Task<string> WatchAsync(string log)
    {
        PathTools.Require("bash", "awk", "sed", "grep");
        var lines = log.Split('|').Select(line => $"    {line}");
        await File.WriteAllLinesAsync(Path.Combine(results.FullName, "run.log"), lines, TestContext.Current.CancellationToken);
        var monitor = Path.Combine(Repository.Root, "tests", "monitor.sh");
        return (await Tool.RunAsync("bash", ["-c", Script, "bash", monitor, results.FullName])).Output;
    }
}
