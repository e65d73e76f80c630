using Xunit;

namespace DemoApp.Tests.Cli;

public sealed class TestCommandTests
{
    [Fact]
    public async Task Test_WithOnlyACommand_HasTheDefaults()
    {
        var test = (await CommandRun.RunAsync("test", "--", "node", "app.js", "--help", "--url", "--", "A=b")).Test!;

        Assert.Equal(["node", "app.js", "--help", "--url", "--", "A=b"], test.Command);
        Assert.Equal(["outage", "node-failure", "dead-connections"], test.Scenarios.Select(scenario => scenario.Name));
        Assert.Equal((0, 2, 5), (test.Requests.Urls.Count, test.MaxWait.TotalSeconds, test.BackWithin.TotalSeconds));
        Assert.Equal((false, false), (test.IsMaxWaitGiven, test.ExpectsNoWorker));
    }

    [Fact]
    public async Task Test_WithOptions_ReadsThem()
    {
        var test = (await CommandRun.RunAsync(
            "test", "--url=http://localhost:5000/cart?id=1", "--max-wait", "500ms", "--back-within", "1m", "--scenario", "slow,outage",
            "--scenario", "failover", "--no-worker", "--", "app")).Test!;

        Assert.Equal(["slow", "outage", "failover"], test.Scenarios.Select(scenario => scenario.Name));
        Assert.Equal(
            ("http://localhost:5000/cart?id=1", 0.5, 60), (test.Requests.Urls[0], test.MaxWait.TotalSeconds, test.BackWithin.TotalSeconds));
        Assert.Equal((true, true), (test.IsMaxWaitGiven, test.ExpectsNoWorker));
    }

    [Fact]
    public async Task Test_WithEnv_SplitsEachAtItsFirstEqualsSign()
    {
        var test = (await CommandRun.RunAsync("test", "--env", "A:b={address},keepAlive=1", "--env", "EMPTY=", "--", "app")).Test!;

        Assert.Equal([("A:b", "{address},keepAlive=1"), ("EMPTY", "")], test.Variables.Select(variable => (variable.Key, variable.Value)));
    }

    [Fact]
    public async Task Test_WithEnvWithoutAValue_LeavesThatSetting()
    {
        var test = (await CommandRun.RunAsync("test", "--env", "ConnectionStrings__jobs", "--", "app")).Test!;

        Assert.Equal(new("ConnectionStrings__jobs", null), Assert.Single(test.Variables));
    }

    [Fact]
    public async Task Test_WithAllow_HasEachHostAndPort()
    {
        var test = (await CommandRun.RunAsync("test", "--allow", "localhost:6379", "--allow", "[::1]:7000", "--", "app")).Test!;

        Assert.Equal([("localhost", 6379), ("::1", 7000)], test.Allowed.Select(server => (server.Host, server.Port)));
    }

    [Fact]
    public async Task Test_WithOnlyWorkers_StartsThem()
    {
        var test = (await CommandRun.RunAsync("test", "--worker", "rq worker", "--worker", "rq worker", "--ignore", "INCR rooms")).Test!;

        Assert.Equal(["rq worker", "rq worker"], test.Workers);
        Assert.Equal((false, "INCR rooms"), (test.Attaches, Assert.Single(test.Ignored)));
    }

    [Fact]
    public async Task Test_WithAPortAndNoCommand_Attaches_AndAllKeepsItsEightScenarios()
    {
        var test = (await CommandRun.RunAsync(
            "test", "--port", "6379", "--listen", "0.0.0.0", "--password", "open-sesame", "--scenario", "all")).Test!;

        Assert.Equal((true, "0.0.0.0", "open-sesame", false), (test.Attaches, $"{test.Listen}", test.Password, test.IsMaxWaitGiven));
        Assert.Equal(
            ["outage", "node-failure", "dead-connections", "slow", "readonly", "restart", "failover", "cold-start"],
            test.Scenarios.Select(scenario => scenario.Name));
    }

    [Theory]
    [InlineData("--sentinel", "master-down master-hangs sentinel-hangs")]
    [InlineData("--scenario all,slow --sentinel", "master-down master-hangs sentinel-hangs switchover slow")]
    public async Task Test_WithSentinel_HasItsOwnScenarios(string line, string names)
    {
        var test = (await CommandRun.RunAsync(["test", .. line.Split(' '), "--", "app"])).Test!;

        Assert.Equal(names.Split(' '), test.Scenarios.Select(scenario => scenario.Name));
    }

    [Fact]
    public async Task Test_WithARequest_SendsItWithACounter()
    {
        var requests = (await CommandRun.RunAsync(
            "test", "--url", "http://localhost/a/{n}", "--url", "http://localhost/b", "-H", "X-Id: r{n}", "-d", """{"id":{n}}""",
            "--", "app")).Test!.Requests;

        using HttpRequestMessage first = requests.Create(requests.Urls[0], 1), second = requests.Create(requests.Urls[1], 2);

        Assert.Equal(
            ("POST", "/a/1", "r1"), (first.Method.Method, first.RequestUri!.AbsolutePath, first.Headers.GetValues("X-Id").Single()));
        Assert.Equal("application/json", second.Content!.Headers.ContentType!.MediaType);
        Assert.Equal("""{"id":2}""", await second.Content.ReadAsStringAsync(TestContext.Current.CancellationToken));
    }

    [Theory]
    [InlineData("redis://db", "redis://127.0.0.1:1", "127.0.0.1:1")]
    [InlineData("rediss://:p%40ss@db:6380/2", "redis://:p%40ss@127.0.0.1:1/2", "127.0.0.1:1,password=p@ss,defaultDatabase=2")]
    [InlineData("redis://pass@db", "redis://:pass@127.0.0.1:1", "127.0.0.1:1,password=pass")]
    [InlineData("redis://ada:pass@db/", "redis://ada:pass@127.0.0.1:1", "127.0.0.1:1,user=ada,password=pass")]
    public async Task Test_WithARedisUrl_PassesItsCredentialsOn(string given, string url, string connectionString)
    {
        var redis = (await CommandRun.RunAsync("test", "--redis", given, "--", "app")).Test!.Redis!;

        Assert.Equal((url, connectionString), (redis.ToProxyUrl("127.0.0.1", 1), redis.ToConnectionString("127.0.0.1", 1)));
    }

    [Theory]
    [InlineData("--redis redis+sentinel://db -- app", "Sentinel is not supported")]
    [InlineData("--redis db:port -- app", "--redis is no Redis URL.")]
    [InlineData("--redis redis://db --server redis-server -- app", "Use either --server or --redis.")]
    [InlineData("--port 0 -- app", "--port is '0'. Use a number")]
    [InlineData("--data x -- app", "--method, --header and --data need a --url.")]
    [InlineData("--url http://a --header Accept -- app", "--header is 'Accept'. Use 'NAME: VALUE'")]
    [InlineData("--url http://a --data @missing.json -- app", "--data is '@missing.json'. Use @ and a file")]
    [InlineData("--outage 60s --scenario slow -- app", "--outage applies only to")]
    [InlineData("--max-wait 2 -- app", "--max-wait is '2'. Use a time with a unit")]
    [InlineData("--url localhost:5000 -- app", "--url is 'localhost:5000'. Use an address such as")]
    [InlineData("--scenario outage,fire -- app", "--scenario is 'fire'. Use one of outage, node-failure")]
    [InlineData("--junit . -- app", "--junit is '.'. Use a file, not a folder.")]
    [InlineData("--Lab:Pace=1 -- app", "Unrecognized command or argument '--Lab:Pace=1'")]
    [InlineData("--sentinel --listen 0.0.0.0 -- app", "--listen does not go with --sentinel")]
    [InlineData("--listen 0.0.0.0 -- app", "--listen 0.0.0.0 opens Redis to the network, so it needs a password.")]
    [InlineData("--listen 192.0.2.7 --server redis-server -- app", "--listen 192.0.2.7 opens Redis to the network")]
    [InlineData("--password short -- app", "--password needs at least 8 letters")]
    [InlineData("--password open,sesame -- app", "--password needs at least 8 letters")]
    [InlineData("--password open-sesame --redis redis://db -- app", "--password is for the test's own server.")]
    [InlineData("--password open-sesame --sentinel -- app", "--password does not go with --sentinel.")]
    [InlineData("--sentinel --redis redis://db -- app", "--sentinel starts its own servers")]
    [InlineData("--sentinel --tls -- app", "--tls does not go with --sentinel.")]
    [InlineData("--sentinel --scenario slow,outage,restart -- app", "With --sentinel, the test cannot run outage and restart.")]
    [InlineData("--scenario switchover -- app", "Add --sentinel for switchover.")]
    [InlineData("--master-name orders -- app", "--master-name needs --sentinel.")]
    [InlineData("--sentinel --master-name a,b -- app", "--master-name is 'a,b'. Use letters")]
    [InlineData("--worker work --url http://a", "With --worker, the test also starts the program that serves --url.")]
    [InlineData("--worker work --no-worker", "Use either --worker or --no-worker.")]
    [InlineData("--env redis://:s3cret@db?a=b -- app", "--env needs NAME=VALUE")]
    [InlineData("--env A=b --port 6379", "--env does not reach an application that is already running.")]
    [InlineData("--allow localhost -- app", "--allow needs HOST:PORT")]
    [InlineData("--allow 6379 -- app", "--allow needs HOST:PORT")]
    [InlineData("--allow redis://:s3cret@localhost:6379 -- app", "--allow needs HOST:PORT")]
    [InlineData("--allow localhost:6379 --port 6380", "--allow has no effect on an application that is already running.")]
    [InlineData("--must-serve -- app", "--must-serve needs a --url.")]
    [InlineData("--redis redis://db --scenario data-loss -- app", "data-loss never runs with --redis")]
    [InlineData("--listen 6379 -- app", "--listen is '6379'. Use an IPv4 address")]
    [InlineData("--port 6379 --", "Put the command that starts your application after --")]
    [InlineData("--url http://a", "Put the command that starts your application after --")]
    [InlineData("node app.js", "Put the command that starts your application after --")]
    public async Task Test_WithAMistake_IsNotRun(string line, string message)
    {
        var run = await CommandRun.RunAsync(["test", .. line.Split(' ')]);

        Assert.Equal((2, null), (run.ExitCode, run.Test));
        Assert.StartsWith(message, run.Errors[0], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Help_NamesEveryScenario()
    {
        var run = await CommandRun.RunAsync("test", "--help");

        Assert.Equal((0, null), (run.ExitCode, run.Test));
        Assert.Matches(@"(?s)outage \*.*node-failure \*.*slow  .*failover  ", run.Output);
    }
}
