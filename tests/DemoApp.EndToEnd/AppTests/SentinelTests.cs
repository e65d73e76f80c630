using System.Globalization;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.AppTests;

/// <summary>Holds the verdicts on real Sentinels against each client's own log, and against the data on the new master.</summary>
[Collection(typeof(DefaultLimits))]
[FullTier("It measures other people's clients through failovers of real Sentinels.")]
public sealed class SentinelTests(SideBySide runs)
{
    private const string Remedy = "redis-py+min-replicas";

    [Theory]
    [InlineData("ioredis", "use commandTimeout: 1000", "use failoverDetector: true", "sentinelCommandTimeout: 500")]
    [InlineData("node-redis", "must time out sooner", "use sentinelClientOptions")]
    [InlineData("redis-py", "use socket_timeout=1", "sentinel_kwargs")]
    [InlineData("se.redis", "use syncTimeout=400,asyncTimeout=400,abortConnect=false")]
    [NeedsRun("{0}")]
    public async Task Client_WithItsDefaults_GetsTheTrueVerdict_AndAdvice(string client, params string[] advice)
    {
        var run = await runs[client];

        AssertResultsAreTrue(run, client);
        Assert.All(advice, part => Assert.True(run.Text.Contains(part, StringComparison.Ordinal), $"{part}\n{run.Text}"));
    }

    // node-redis has no setting that ends a request's wait for the new master.
    [Theory]
    [InlineData("ioredis", "master-hangs", "sentinel-hangs", "switchover")]
    [InlineData("node-redis")]
    [InlineData("redis-py", "master-hangs", "sentinel-hangs")]
    [InlineData("se.redis", "master-down", "sentinel-hangs", "switchover")]
    [NeedsRun("{0}+advice")]
    public async Task Client_WithTheAdvice_ComesBack_AndGetsTheTrueVerdict(string client, params string[] passes)
    {
        var run = await runs[$"{client}+advice"];

        AssertResultsAreTrue(run, $"{client}+advice");
        Assert.True(!passes.Except(run.Passed).Any(), run.Text);
        // StackExchange.Redis now and then stays with a silent master, as docs/client-settings.md says.
        Assert.DoesNotMatch(client is "se.redis" ? "(?m)^FAIL  (?!master-hangs).*not back" : "not back", run.Text);
    }

    [Fact]
    [NeedsRun("redis-py+advice")]
    public async Task Client_ThatStaysOnALivingMaster_FailsTheSwitchover_AlsoAfterOtherFailovers()
    {
        var run = await runs["redis-py+advice"];

        Assert.Matches(@"(?s)FAIL  switchover .*must leave a living master.*\d\d of \d+ accepted writes are lost", run.Text);
    }

    [Fact]
    [NeedsRun("redis-py+advice", Remedy)]
    public async Task MinReplicasToWrite_KeepsTheOldMasterFromLosingWrites()
    {
        var (without, with) = (await runs["redis-py+advice"], await runs[Remedy]);

        Assert.InRange(CountLost(without, ReadLog(without), "switchover"), 30, 120);
        Assert.InRange(CountLost(with, ReadLog(with), "switchover"), 0, 1);
    }

    internal static string[] GetArguments(string row, AppTestCommand test, string folder)
    {
        PathTools.Require("redis-cli");
        var (client, server) = (row.Split('+')[0], CondaTools.Find("redis-server"));
        test.Environment["TRUTH"] = Path.Combine(folder, "truth.log");
        var scenarios = string.Join(',', GetScenarios(row));
        if (row != client)
        {
            test.Environment["ADVISED"] = "1";
        }
        if (row is Remedy && !OperatingSystem.IsWindows())
        {
            var script = $"#!/bin/sh\nexec '{server}' \"$@\" --min-replicas-to-write 1\n";
            File.WriteAllText(server = Path.Combine(folder, "redis-server"), script);
            File.SetUnixFileMode(server, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
        var source = Path.Combine(Repository.Root, "tests", "libraries", "sentinel");
        string[] command = client switch
        {
            "redis-py" => [CondaTools.Find("python3"), Path.Combine(source, "redis_py.py")],
            "se.redis" => ["dotnet", FrameworkTests.DotNetFrameworks, "orders"],
            _ => [PathTools.Find("node"), Path.Combine(source, "clients.mjs"), client],
        };
        const string check = """
            echo "$(date +%s%3N) check $DEMOAPP_SCENARIO" >>"$TRUTH"
            master=$(redis-cli -p "${REDIS_SENTINELS##*:}" SENTINEL get-master-addr-by-name "$REDIS_SENTINEL_MASTER" | tail -n 1)
            redis-cli -p "$master" SMEMBERS orders >"$TRUTH.$DEMOAPP_SCENARIO"
            """;
        var url = $"{test.Url}/{{id}}";
        return
        [
            "--sentinel", "--master-name", "orders", "--server", server, "--scenario", scenarios, "--url", url, "--check", check,
            "--", .. command,
        ];
    }

    /// <summary>Each client gets the scenarios that its settings are for. In sentinel-hangs, the master also goes down.</summary>
    private static string[] GetScenarios(string row) => row switch
    {
        Remedy => ["switchover"],
        "node-redis+advice" => ["sentinel-hangs"],
        "se.redis+advice" => ["master-down", "master-hangs", "sentinel-hangs", "switchover"],
        "ioredis+advice" or "redis-py+advice" => ["master-hangs", "sentinel-hangs", "switchover"],
        _ => ["master-hangs", "sentinel-hangs"],
    };

    private static void AssertResultsAreTrue(TestRun run, string row)
    {
        var log = ReadLog(run);
        var results = Regex.Matches(run.Text, @"(PASS|FAIL) +(\S+) .*new master after ([\d.]+) s.*\n((?: +.*\n)*)");
        Assert.True(results.Count == GetScenarios(row).Length, run.Text);
        foreach (Match result in results)
        {
            var (scenario, election) = (result.Groups[2].Value, double.Parse(result.Groups[3].Value, CultureInfo.InvariantCulture));
            var events = GetEvents(log, scenario);
            var longestWait = events.GroupBy(entry => entry.Subject).Where(request => request.First().What is "begin")
                .Max(request => request.Append(events[^1]).ElementAt(1).At - request.First().At);
            var stored = ReadData(run, scenario);
            var kept = events.Where(entry => entry.What is "ok" && stored.Contains(entry.Subject)).Prepend(events[0]).Append(events[^1])
                .Select(entry => entry.At).ToList();
            var longestPause = kept.Zip(kept.Skip(1), (earlier, later) => later - earlier).Max();
            var lost = CountLost(run, log, scenario);
            var truth = $"{scenario}: it waited {longestWait:0.0} s, stored nothing for {longestPause:0.0} s, and lost {lost}.\n{run.Text}";

            // The two measure at different places, so they may differ this close to a limit, and by the write during the promotion.
            var excess = Math.Max(longestPause - election - 5, 2 * (longestWait - 2));
            Assert.True(Math.Abs(excess) < 1 || result.Groups[1].Value is "PASS" == excess < 0, truth);
            var remark = Regex.Match(result.Groups[4].Value, @"(\d+) of \d+ accepted writes are lost");
            var reported = remark.Success ? int.Parse(remark.Groups[1].Value, CultureInfo.InvariantCulture) : 0;
            Assert.True(Math.Abs(lost - reported) <= 1, truth);
        }
    }

    private static int CountLost(TestRun run, List<Entry> log, string scenario) =>
        GetEvents(log, scenario).Where(entry => entry.What is "ok").Select(entry => entry.Subject).Except(ReadData(run, scenario)).Count();

    /// <summary>Returns the events from the first request after the last start or check, up to this scenario's check.</summary>
    private static List<Entry> GetEvents(List<Entry> log, string scenario)
    {
        var end = log.FindIndex(entry => entry.What is "check" && entry.Subject == scenario);
        var start = log.FindLastIndex(end - 1, entry => entry.What is "start" or "check");
        return log[log.FindIndex(start, entry => entry.What is "begin")..(end + 1)];
    }

    private static HashSet<string> ReadData(TestRun run, string scenario) =>
        [.. File.ReadLines(Path.Combine(run.Folder, $"truth.log.{scenario}"))];

    private static List<Entry> ReadLog(TestRun run) =>
    [
        .. File.ReadLines(Path.Combine(run.Folder, "truth.log")).Select(line => line.Split(' '))
            .Select(words => new Entry(double.Parse(words[0], CultureInfo.InvariantCulture) / 1000, words[1], words[2])),
    ];

    private sealed record Entry(double At, string What, string Subject);
}
