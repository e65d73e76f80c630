using System.Globalization;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Holds the verdicts on real frameworks and a real Redis against what each application logs itself.</summary>
[Collection(typeof(DefaultLimits))]
[FullTier("It measures other people's frameworks through faults, in real time.")]
public sealed class FrameworkTests(SideBySide runs)
{
    /// <summary>Each scenario, with the seconds for which it takes Redis away.</summary>
    private static readonly (string Name, double Seconds)[] Scenarios = [("outage", 4), ("dead-connections", 0)];

    internal static readonly string DotNetFrameworks =
        Path.Combine(Repository.Root, "tests", "DemoApp.Frameworks", "bin", Repository.Configuration, "net11.0", "DemoApp.Frameworks.dll");

    [Theory]
    [InlineData("bullmq", "In BullMQ, use commandTimeout: 1000, socketTimeout: 1000 for the Queue, but not for the Worker.")]
    [InlineData("celery", "In Celery, use broker_transport_options=")]
    [InlineData("django", "In redis-py, use socket_timeout=1", "dead-connections")]
    [InlineData("hybridcache", "In StackExchange.Redis, check that you use syncTimeout=400,asyncTimeout=400 with HeartbeatInterval")]
    [InlineData("sidekiq", "In Sidekiq, use network_timeout: 1.", "outage")]
    [InlineData("signalr", "use protocol=resp3,keepAlive=1,syncTimeout=400,asyncTimeout=400 with ReconnectRetryPolicy = new LinearRetry")]
    [InlineData("socket.io", "In socket.io, use socketTimeout: 1000 for both", "outage")]
    [NeedsRun("{0}")]
    public async Task Framework_WithItsDefaults_GetsTheTrueVerdict(string framework, string failure, params string[] passes)
    {
        var run = await runs[framework];

        AssertVerdictsAreTrue(run);
        Assert.True(passes.SequenceEqual(run.Passed), run.Text);
        Assert.Contains(failure, run.Text, StringComparison.Ordinal);
    }

    // BullMQ's and Celery's workers have no setting that detects a dead connection in time.
    [Theory]
    [InlineData("bullmq", "outage")]
    [InlineData("celery", "outage")]
    [InlineData("django", "outage", "dead-connections")]
    [InlineData("hybridcache", "outage", "dead-connections")]
    [InlineData("sidekiq", "outage", "dead-connections")]
    [InlineData("signalr", "outage", "dead-connections")]
    [InlineData("socket.io", "outage", "dead-connections")]
    [NeedsRun("{0}-advised")]
    public async Task Framework_WithTheAdvice_Works_AndGetsTheTrueVerdict(string framework, params string[] passes)
    {
        var run = await runs[$"{framework}-advised"];

        AssertVerdictsAreTrue(run);
        Assert.True(passes.SequenceEqual(run.Passed), run.Text);
    }

    [Fact]
    [NeedsRun("hybridcache-cached")]
    public async Task HybridCache_ThatServesFromMemory_IsNotJudged()
    {
        var run = await runs["hybridcache-cached"];

        Assert.True(run.Answer.ExitCode == 2, run.Text);
        Assert.Matches(@"NOT JUDGED  outage .*\n.*is served without Redis\.\n.*\{n\}", run.Text);
    }

    private static void AssertVerdictsAreTrue(TestRun run)
    {
        var events = File.ReadLines(Path.Combine(run.Folder, "truth.log")).Select(line => line.Split(' ', 2))
            .Select(words => (At: double.Parse(words[0], CultureInfo.InvariantCulture) / 1000, What: words[1])).ToList();
        Assert.True(events.Count(one => one.What is "check") == Scenarios.Length, run.Text);
        var work = events.FindAll(one => one.What is "done");
        Assert.True(work.Count > 4 && work[4].At - work[0].At < 3, $"It does not work on a healthy server.\n{run.Text}");
        foreach (var (scenario, seconds) in Scenarios)
        {
            var end = events.FindIndex(one => one.What is "check") + 1;
            var seen = events[Math.Max(0, events.FindLastIndex(end - 1, one => one.What is "start"))..end];
            // The next fault may begin before the application logs anything, and its pause then counts from this check.
            events = [(events[end - 1].At, "done"), .. events[end..]];
            var done = seen.Where(one => one.What is "done" or "check").Select(one => one.At).ToList();
            var pauses = done.Zip(done.Skip(1), (earlier, later) => later - earlier).ToList();
            var longestWait = seen.Where(one => one.What.StartsWith("request", StringComparison.Ordinal))
                .GroupBy(one => one.What, one => one.At).Where(times => times.First() > done[0])
                .Select(times => times.Append(done[^1]).ElementAt(1) - times.First()).DefaultIfEmpty().Max();
            var truth = $"{scenario}: the application paused for {pauses.Max():0.0} s, and waited {longestWait:0.0} s.\n{run.Text}";

            // The two measure at different places, so they may differ this close to a limit.
            var excess = Math.Max(pauses.Max() - seconds - 5, 2 * (longestWait - 2));
            Assert.True(Math.Abs(excess) < 0.6 || run.Passed.Contains(scenario) == excess < 0, truth);
        }
    }

    internal static string[] GetArguments(string row, AppTestCommand test, string folder)
    {
        var (name, variant) = (row.Split('-')[0], row.Split('-').ElementAtOrDefault(1));
        test.Environment["TRUTH"] = Path.Combine(folder, "truth.log");
        test.Environment["PYTHONDONTWRITEBYTECODE"] = "1";
        if (variant is "advised")
        {
            test.Environment["ADVISED"] = "1";
        }
        string[] command = name switch
        {
            "bullmq" => [PathTools.Find("node"), Source("bullmq.mjs")],
            "socket.io" => [PathTools.Find("node"), Source("socket-io.mjs")],
            "celery" or "django" => [CondaTools.Find("python3"), Source($"{name}_app.py")],
            "sidekiq" => [PathTools.Find("sidekiq"), "--concurrency", "2", "--require", Source("sidekiq_app.rb")],
            _ => ["dotnet", DotNetFrameworks, name],
        };
        string[] url = name is "sidekiq" ? [] : ["--url", variant is "cached" ? test.Url : $"{test.Url}?id={{n}}"];
        // The adapter drops a message whose PUBLISH fails.
        string[] ignored = name is "socket.io" ? ["--ignore", "PUBLISH"] : [];
        return
        [
            "--server", CondaTools.Find("redis-server"), "--scenario", string.Join(',', Scenarios.Select(scenario => scenario.Name)),
            .. url, .. ignored,
            "--check", """echo "$(date +%s%3N) check" >>"$TRUTH" """, "--", .. command,
        ];
    }

    private static string Source(string file) => Path.Combine(Repository.Root, "tests", "libraries", "frameworks", file);
}
