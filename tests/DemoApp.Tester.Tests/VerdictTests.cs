using System.Xml.XPath;
using DemoApp.Tester;
using DemoApp.Tester.Clients;
using DemoApp.Tester.Learning;
using DemoApp.Tester.Output;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>
/// Each character of a line is half a second: a success (+), a quick error (x), no answer (?), a timeout after 1 s (t), or nothing (.).
/// The database returns at the bar. A line that ends in * goes on with successes.
/// </summary>
public sealed class VerdictTests
{
    private const string Url = "http://localhost/cart";
    private static readonly TimeSpan Step = TimeSpan.FromSeconds(0.5), Returned = TimeSpan.FromSeconds(100);
    private static readonly Expectation Incr = new(new(ActivityKind.Command, "INCR", "visits"));
    private static readonly Expectation News = new(new(ActivityKind.Subscription, "SUBSCRIBE", "news"));
    private static readonly Expectation Jobs =
        new(new(ActivityKind.BlockingRead, "BLPOP", "jobs")) { BlocksFor = TimeSpan.FromSeconds(10) };

    [Theory]
    [InlineData("++xxxx|+++", "longest wait 0.1 s, back after 0.1 s", true)]
    [InlineData("++xxxx|xxxx+x+++", "longest wait 0.1 s, back after 3.1 s", true)]
    [InlineData("++xxxx|xxxxxxxxxxx+++", "longest wait 0.1 s, back after 5.6 s", false)]
    [InlineData("++?xxx|+++", "longest wait 3.5 s+, back after 0.1 s", false)]
    [InlineData("++xxxx|xx++", "longest wait 0.1 s, not back after 2.0 s", false)]
    [InlineData("++|+++??????", "longest wait 3.0 s+, not back after 4.5 s", false)]
    public void Requests_AreJudgedByBothLimits(string requests, string summary, bool passes)
    {
        var result = Decide(Observe(requests));

        Assert.Equal((summary, passes), (result.Summary, result.Verdict == Verdict.Passed));
    }

    [Theory]
    [InlineData("|.*", null)]
    [InlineData("|+++...*", null)]
    [InlineData("|+++", "and only briefly after it.")]
    [InlineData("|+...........*", "and again only after 6.1 s.")]
    [InlineData("|", "and never again.")]
    [InlineData("|xxxx", "and now gets READONLY.")]
    [InlineData("|+x+x+x", "and now gets READONLY.")]
    [InlineData("|+", "and only briefly after it.")]
    [InlineData("|............*", "and again only after 6.1 s.")]
    public void SteadyCommand_MustWorkAgain_AlsoIfTheUrlServes(string commands, string? failure)
    {
        var result = Decide(Observe("++|++++++++++++++++", (Incr, commands)));

        Assert.Equal(failure is null, result.Verdict == Verdict.Passed);
        Assert.All(result.Failures, line => Assert.Contains($"INCR visits before the fault, {failure}", line, StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("|x+x+x+x+x+x+x+x+", true)]
    [InlineData("|+x+x+x+x+x+x+x+x", true)]
    [InlineData("|+x++x++x++x++x++", true)]
    [InlineData("|xxxxxxxxxxxxxx++", false)]
    [InlineData("|+x+", false)]
    [InlineData("|x+x+++++++", false)]
    [InlineData("|x+x+x+x+x+x+x+x+", true, "EXECABORT")]
    public void Pool_IsToldOfReadOnly_OnlyWhileItKeepsAConnectionToTheReplica(string commands, bool keepsIt, string error = "READONLY")
    {
        var seen = Observe("++|++++++++++++++++", (Incr, commands));
        seen = seen with
        {
            Modes = [(seen.BeganAt, ProxyMode.ReadOnly)],
            Exchanges = [.. seen.Exchanges.Select(reply => reply.Succeeded ? reply with { Connection = 2 } : reply with { Error = error })],
        };

        var failure = Assert.Single(Decide(seen).Failures);

        Assert.Equal(keepsIt, failure.Contains($"now gets {error}.\nThe client must replace each connection", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("|.?", Verdict.Passed)]
    [InlineData("|.+.*", Verdict.Passed)]
    [InlineData("|.+", Verdict.Failed)]
    [InlineData("|.x", Verdict.Failed)]
    [InlineData("|", Verdict.Failed)]
    internal void BlockingRead_IsBackWhenItIsSentAgain_AndAHeartbeatIsNot(string reads, Verdict verdict) =>
        Assert.Equal(verdict, Decide(Observe(null, (Jobs, reads), (Incr, "|*"))).Verdict);

    [Theory]
    [InlineData("|+.+", Verdict.Passed)]
    [InlineData("|+", Verdict.Failed)]
    internal void TwoSubscribers_MustBothReturn(string subscriptions, Verdict verdict) =>
        Assert.Equal(verdict, Decide(Observe(null, (News with { Count = 2 }, subscriptions))).Verdict);

    [Fact]
    public void Subscription_ThatTheApplicationEnded_IsNotExpectedBack()
    {
        var ended = new Exchange(News.Activity, 0, 1, default) { RepliedAt = default(TimeSpan), EndedAt = Returned - Step };
        var seen = Observe(null, (News, "|"));

        Assert.Equal(Verdict.Failed, Decide(Observe(null, (News, "|")) with { Exchanges = [ended] }).Verdict);
        Assert.Equal(Verdict.Passed, Decide(seen with { Exchanges = [ended with { IsUnsubscribed = true }] }).Verdict);
    }

    [Theory]
    [InlineData("|+++", Verdict.NotJudged, 2)]
    [InlineData("|", Verdict.Failed, 1)]
    internal void Url_WithoutRedis_IsNotJudged_UnlessSomethingFailed(string commands, Verdict verdict, int exitCode)
    {
        var result = Decide(Observe("+|+++", (Incr, commands)) with { Baseline = new([Incr], [new(Url, [200]) { UsesRedis = false }]) });

        Assert.Equal((verdict, exitCode), (result.Verdict, new TestReport(new(["app"]), default) { Results = { result } }.ExitCode));
    }

    [Theory]
    [InlineData("|.*", Verdict.Passed)]
    [InlineData("|", Verdict.Failed)]
    internal void BlockingRead_IsBack_WhenAScriptTakesFromItsQueue(string scripts, Verdict verdict)
    {
        var seen = Observe(null, (Incr with { Queues = ["done", "jobs"] }, scripts));

        Assert.Equal(verdict, Decide(seen with { Baseline = new([Jobs with { Queues = ["jobs"] }], []) }).Verdict);
    }

    [Theory]
    [InlineData("|....*", "check that you use ReconnectRetryPolicy = new LinearRetry(500).\ndocs/aspnet-core.md shows where that goes.")]
    [InlineData("|...*", "A request took longer than 2.0 s.")]
    [InlineData("|*", "A request took longer than 2.0 s.")]
    public void LongWait_AfterTheReturn_IsNoMatterOfTimeouts(string commands, string ending)
    {
        var seen = Observe("+.?|++++++++", (Incr, commands)) with { Library = ClientLibrary.Find("SE.Redis") };

        Assert.EndsWith(ending, Assert.Single(Decide(seen).Failures), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SE.Redis", "and reconnect at once.$")]
    [InlineData("ioredis", "In ioredis, use socketTimeout: 1000.")]
    [InlineData("node-redis", @"In node-redis, use createClientPool\(\{ commandOptions: \{ timeout: 1000, rejectInFlight: true \}, .*Keyv")]
    public void DeadConnection_DespiteATimeout_IsNotToldThatTimeoutAgain(string library, string advice)
    {
        var seen = Observe("tttttt|tttttttttttttt", (Incr, "|?"));
        seen = seen with { Library = ClientLibrary.Find(library), Modes = [(seen.BeganAt, ProxyMode.DeadConnections)] };

        Assert.Matches(advice, Assert.Single(Decide(seen).Failures));
    }

    [Theory]
    [InlineData("ioredis", "bull:mail:marker", false, true)]
    [InlineData("ioredis", "bull:mail:marker", true, false)]
    [InlineData("redis-py", "bull:mail:marker", false, false)]
    [InlineData("ioredis", "jobs", false, false)]
    [InlineData("ioredis", "jobs", true, false)]
    public void Setting_BesideAWorker_IsNamedOnlyWhereItWasProved(string library, string queue, bool usesSentinel, bool isNamed)
    {
        var seen = Observe("+?....|+++", (Jobs with { Activity = new(ActivityKind.BlockingRead, "BZPOPMIN", queue) }, "|?"));
        seen = seen with { Library = ClientLibrary.Find(library), Options = seen.Options with { UsesSentinel = usesSentinel } };

        Assert.Equal(isNamed, Assert.Single(Decide(seen).Failures).Contains(", use ", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("bull:mail:marker", "No setting of BullMQ is known")]
    [InlineData("jobs", "To notice a dead connection in time, a worker must")]
    public void Worker_OnADeadConnection_IsToldWhatToDo_OnlyIfItsUserCan(string queue, string advice)
    {
        var worker = Jobs with { Activity = new(ActivityKind.BlockingRead, "BZPOPMIN", queue), IsOwn = true, Queues = [queue] };
        var seen = Observe(null, (worker, "|"));
        seen = seen with { Library = ClientLibrary.Find("ioredis"), Modes = [(seen.BeganAt, ProxyMode.DeadConnections)] };

        Assert.StartsWith(advice, Assert.Single(Decide(seen).Failures).Split('\n')[1], StringComparison.Ordinal);
    }

    [Fact]
    public void Command_ThatAloneStaysAway_IsToldOfIgnore()
    {
        var seats = new Expectation(new(ActivityKind.Command, "SET", "seats")) { IsPrompted = true };

        var result = Decide(Observe("++|++++++++++++++++", (seats, "|*"), (Incr, "|")));

        Assert.EndsWith("add --ignore 'INCR visits'.", Assert.Single(result.Failures), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("|.?", Verdict.Passed)]
    [InlineData("|", Verdict.Failed)]
    internal void DeclaredWorkers_OnOneQueue_MustEachFetchAgain(string second, Verdict verdict)
    {
        Assert.Equal(verdict, Decide(Observe(null, (CreateWorker(1), "|.*"), (CreateWorker(2), second))).Verdict);

        static Expectation CreateWorker(int number) =>
            Jobs with { Activity = Jobs.Activity with { Worker = number }, IsOwn = true, Queues = ["jobs"] };
    }

    [Theory]
    [InlineData("|.?", Verdict.Passed)]
    [InlineData("|", Verdict.NotJudged)]
    internal void DeclaredWorkers_OnTheSecondClustersOnePort_AreCounted(string second, Verdict verdict)
    {
        var worker = Jobs with { IsOwn = true, Queues = ["jobs"] };
        var seen = Observe(null, (worker, "|.?"), (worker, second));
        seen = seen with
        {
            Scenario = Scenario.All.Single(scenario => scenario.NeedsSecondCluster),
            Baseline = new([CreateWorker(1), CreateWorker(2)], []),
            Exchanges = [.. seen.Exchanges.Select((read, index) => read with { Cluster = 1, Connection = index })],
        };

        Assert.Equal(verdict, Decide(seen).Verdict);

        Expectation CreateWorker(int number) => worker with { Activity = Jobs.Activity with { Worker = number } };
    }

    [Theory]
    [InlineData("+?....|+++", false, "In ioredis, use commandTimeout: 1000.")]
    [InlineData("+t?...|+++", false, "it gave up on Redis after about 1.0 s.")]
    [InlineData("+?....|+++", true, "Keep that short timeout off the connection that blocks in BLPOP.")]
    public void Advice_FitsWhatWasSeen(string requests, bool blocks, string advice)
    {
        var seen = Observe(requests, blocks ? [(Jobs, "|?")] : []) with { Library = ClientLibrary.Find("ioredis") };

        var failure = Assert.Single(Decide(seen).Failures);

        Assert.Contains(advice, failure, StringComparison.Ordinal);
        Assert.Equal(advice.Contains("1000", StringComparison.Ordinal), failure.Contains("commandTimeout", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData("SE.Redis", "outage", @"asks\.\n.* without Redis\.\nIn a \.NET cache, HybridCache .* docs/aspnet-core\.md shows both\.$")]
    [InlineData("ioredis", "outage", @"asks\.\nWhen a call to Redis fails, the request must go on without Redis\.$")]
    [InlineData("ioredis", "cold-start", @"asks\.\nIt must listen without waiting for .*\.\nWhen a call to Redis fails, .*$")]
    public void Request_ThatMustServeAndFails_IsToldARemedy(string library, string scenario, string advice)
    {
        var seen = Observe("++xxxx|+++") with { Library = ClientLibrary.Find(library) };
        seen = seen with
        {
            Scenario = Scenario.All.Single(known => known.Name == scenario),
            Options = seen.Options with { MustServe = true },
        };

        Assert.Matches(advice, Assert.Single(Decide(seen).Failures));
    }

    [Fact]
    public void JUnit_HasACaseForEachScenario_AlsoThoseNotRun()
    {
        var report = new TestReport(new(["app"]) { Name = "cart" }, default) { Error = "\u001b[31mno table for 𠮷" };
        report.Results.Add(Decide(Observe("+|+++")));
        report.Results.Add(Decide(Observe("+|xxx") with { Scenario = Scenario.All[1] }));

        var xml = JUnitReport.Create(report);

        Assert.Equal("cart 3 1 1", xml.XPathEvaluate("concat(//@classname, ' ', //@tests, ' ', //@failures, ' ', //@errors)"));
        Assert.Null(xml.XPathSelectElement("//testcase[@name='outage']/failure"));
        Assert.NotNull(xml.XPathSelectElement("//testcase[@name='node-failure']/failure"));
        Assert.Equal("no table for 𠮷", xml.XPathSelectElement("//testcase[@name='dead-connections']/error")!.Value);
    }

    [Theory]
    [InlineData(false, 2, "error")]
    [InlineData(true, 1, "failure")]
    public void JUnit_HasEachDoubt_AlsoBesideAFailure(bool fails, int exitCode, string element)
    {
        var result = new ScenarioResult(Scenario.All[0], null)
        {
            Failures = fails ? ["Too late."] : [],
            Remarks = [new Cost("Written twice."), new Doubt("Writes are missing.", "Add {id}.")],
        };
        var report = new TestReport(new(["app"]), default) { Results = { result } };

        var scenario = JUnitReport.Create(report).XPathSelectElement("//testcase[@name='outage']")!;

        Assert.Equal(exitCode, report.ExitCode);
        Assert.Equal([element, "system-out"], scenario.Elements().Select(child => child.Name.LocalName));
        Assert.Equal("not played\nWritten twice.\nDoubt: Writes are missing.\nAdd {id}.", scenario.Element("system-out")!.Value);
    }

    private static ScenarioResult Decide(Observation seen) => new Judge(new(seen)).Decide();

    private static RequestSample ToRequest(TimeSpan startedAt, TimeSpan? endedAt, int status) =>
        new(Url, 0, startedAt) { EndedAt = endedAt, Status = endedAt is null ? null : status };

    internal static Observation Observe(string? requests, params (Expectation Expected, string Line)[] activities)
    {
        var steps = requests?.Split('|')[1].Length ?? 16;
        var now = Returned + (Step * steps);
        var exchanges = activities.SelectMany(row => Read(row.Line, steps).Select(one => new Exchange(row.Expected.Activity, 0, 1, one.At)
        {
            Queues = row.Expected.Queues,
            BlocksFor = row.Expected.BlocksFor,
            RepliedAt = one.EndedAt,
            EndedAt = row.Expected.Kind == ActivityKind.Subscription ? null : one.EndedAt,
            Error = one.Failed ? ServerStates.ReadOnly : null,
        }));
        var beganAt = Returned - (6 * Step);
        return new(
            Scenario.All[0], new(["app"]) { Requests = new(requests is null ? [] : [Url]) },
            new([.. activities.Select(one => one.Expected)], requests is null ? [] : [new(Url, [200])]),
            beganAt, Returned, now, [.. exchanges.OrderBy(one => one.SentAt)],
            [.. Read(requests ?? "|").Select(one => ToRequest(one.At, one.EndedAt, one.Failed ? 500 : 200))])
        {
            Modes = [(beganAt, ProxyMode.Silent)],
        };
    }

    private static IEnumerable<(TimeSpan At, TimeSpan? EndedAt, bool Failed)> Read(string line, int steps) =>
        Read(line is [.. var start, '*'] ? start.PadRight(start.IndexOf('|', StringComparison.Ordinal) + 1 + steps, '+') : line);

    private static IEnumerable<(TimeSpan At, TimeSpan? EndedAt, bool Failed)> Read(string line) =>
        from one in line.Where(outcome => outcome != '|').Index()
        let at = Returned + (Step * (one.Index - line.IndexOf('|', StringComparison.Ordinal)))
        where one.Item != '.'
        select (at, one.Item == '?' ? (TimeSpan?)null : at + TimeSpan.FromSeconds(one.Item == 't' ? 1 : 0.1), one.Item is 'x' or 't');
}
