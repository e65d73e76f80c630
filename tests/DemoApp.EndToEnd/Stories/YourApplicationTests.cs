using System.Globalization;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using DemoApp.EndToEnd.Stories.Clients;
using Microsoft.Playwright;
using StackExchange.Redis;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Stories;

/// <summary>
/// Takes real clients through one outage and one dead-connections fault. Their own measurements prove DemoApp's advice, and the API, the
/// console, the stage and the report must agree with them. Nothing runs beside it, because it measures against the default limits.
/// </summary>
[CollectionDefinition(nameof(YourApplicationTests), DisableParallelization = true)]
[Collection(nameof(YourApplicationTests))]
[FullTier("It measures the waits of other people's clients, in real time.")]
public sealed class YourApplicationTests
{
    private static readonly string[] FailOver = ["se-redis-failover", "node-redis-failover"];
    private static readonly string[] All = [.. AdviceProof.Clients, .. FailOver, "redis-py-resp3"];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task RealClients_FailWithTheirDefaults_PassWithTheAdvice_AndAreJudgedTruly()
    {
        await ClientFleet.RequireAsync();
        await using var program = await DemoProgram.Launch("0.25").WhenHealthyAsync();
        await using var fleet = new ClientFleet(program.TestdbPorts);
        var log = fleet.Log;
        await UntilAllSucceedAsync(fleet, RequestLog.Now);
        await Until.SeenAsync("all clients in the API", () => ReadAsync(program), all => All.All(all.ContainsKey));

        await using var cordon = await Cordon.CreateAsync(program);
        var brokenAt = RequestLog.Now;
        var broken = await program.BeginAsync(Requests.Break);
        await Until.SeenAsync("a refusing testdb", program.ClusterAsync, cluster => $"{cluster["database"]!["status"]}" == "Refused");
        // With the pods' start at this pace, testdb refuses for about 7 s. The clients' default retry delays grow to 2 s and more.
        await Task.Delay(TimeSpan.FromSeconds(3), TimeProvider.System, Ct);
        await cordon.LiftAsync();
        Assert.Equal("succeeded", (await program.EndedAsync(broken)).Status());
        await Until.SeenAsync("a silent testdb", program.ClusterAsync, cluster => $"{cluster["database"]!["status"]}" == "Silent");
        // The length of the outage is this test's input: a client without a timeout must exceed the limit.
        await Task.Delay(TimeSpan.FromMilliseconds(2 * AdviceProof.MaxWait), TimeProvider.System, Ct);
        await program.DoAsync("""{"kind":"repair","cluster":"demo-clustera"}""");
        var returnedAt = await FindReturnAsync(program.TestdbPorts[0]);
        await UntilAllSucceedAsync(fleet, returnedAt);
        var seen = await Until.SeenAsync("all clients back in the API", () => ReadAsync(program), all =>
            All.All(name => all[name]["backAfterSeconds"] is not null)
            && FailOver.All(name => all[name]["failover"]?["returnedAt"] is not null));

        var outage = seen["demoapp-shop"]["outage"]!;
        AdviceProof.ForLongWait(log, brokenAt, returnedAt);
        AdviceProof.ForLateReturn(log, brokenAt, Time(outage["beganAt"]) + Milliseconds(outage["refusedSeconds"]), returnedAt);
        AssertApiAgrees(seen, log, brokenAt, returnedAt);
        await AssertPagesAgreeAsync(program);

        await UntilAllSucceedAsync(fleet, RequestLog.Now);
        var fault = await program.BeginAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"dead-connections"}""");
        await Until.SeenAsync("dead connections", () => program.Http.GetStringAsync($"{OperationCalls.Address}/{fault}", Ct),
            view => JsonNode.Parse(view)!.Status() == "succeeded");
        var diedAt = RequestLog.Now;
        await Task.Delay(TimeSpan.FromMilliseconds(AdviceProof.MaxDead), TimeProvider.System, Ct);
        AdviceProof.ForDeadConnections(log, diedAt);
    }

    private static void AssertApiAgrees(Dictionary<string, JsonNode> seen, RequestLog log, long brokenAt, long returnedAt)
    {
        Assert.Equal(All.Append("demoapp-shop").Order(), seen.Keys.Order());
        // These block on one connection, so testdb sees the wait that they measure. Two connect for each request.
        Assert.All(["redis-py-timeout", "phpredis-defaults", "phpredis-timeout"], name =>
        {
            var reported = Milliseconds(seen[name]["outage"]!["longestWaitSeconds"]);
            var measured = log.LongestWait(name, brokenAt, returnedAt);
            // Each waits at least 1 s. On a busy machine a client also counts time in which it did not run.
            Assert.InRange(reported, Math.Max(800, measured - 3000), measured + 800);
            Assert.Equal(name.EndsWith("-timeout", StringComparison.Ordinal), seen[name]["outage"]!["gaveUp"]!.GetValue<bool>());
        });
        // StackExchange.Redis begins with HELLO too, and has the same address, so nobody can know whose those waits were.
        Assert.Null(seen["redis-py-resp3"]["outage"]!["longestWaitSeconds"]);
        Assert.All(FailOver, name =>
        {
            var failover = seen[name]["failover"]!;
            Assert.Equal("demo-clusterb", $"{failover["to"]}");
            Assert.InRange(Time(failover["movedAt"]), brokenAt, returnedAt);
            Assert.InRange(Time(failover["returnedAt"]), returnedAt, RequestLog.Now);
            Assert.Null(seen[name]["outage"]!["longestWaitSeconds"]);
        });
        Assert.All(AdviceProof.Clients, name => Assert.Null(seen[name]["failover"]));
    }

    private static async Task AssertPagesAgreeAsync(DemoProgram program)
    {
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(new Uri(program.Address, "/admin#apps").ToString());
        await Expect(Cell(console, "ioredis-defaults", "finding")).ToContainTextAsync("In ioredis, use commandTimeout: 1000.");
        await Expect(Cell(console, "se-redis-failover", "finding")).ToContainTextAsync("back at");
        await Expect(Cell(console, "demoapp-shop", "back")).ToContainTextAsync(" s");
        await Browsers.KeepAsync(console, "applications-console");

        var stage = await browsers.OpenAsync(new Uri(program.Address, "/stage").ToString(), 1920, 1080);
        var tiles = stage.Locator("#applications li");
        await Expect(tiles).ToHaveCountAsync(4);
        await Expect(stage.Locator("#applications > p")).ToContainTextAsync("demo-clustera");
        Assert.True(await tiles.First.EvaluateAsync<double>("e => parseFloat(getComputedStyle(e).fontSize)") >= 28);
        Assert.True(await stage.EvaluateAsync<bool>("() => document.documentElement.scrollHeight <= innerHeight"));
        await Browsers.KeepAsync(stage, "applications-stage");

        await Until.SeenAsync("the failback and the advice in the report", () => program.PageAsync("/report"), page =>
            page.Body.Contains("Client-side failover", StringComparison.Ordinal)
            && page.Body.Contains(", and failed back", StringComparison.Ordinal)
            && page.Body.Contains("In ioredis, use commandTimeout: 1000.", StringComparison.Ordinal));
        browsers.AssertNoComplaints();
    }

    private static ILocator Cell(IPage console, string application, string part) => console
        .Locator(".applications-table tbody[aria-label=demo-clustera]")
        .Locator("tr", new() { Has = console.GetByText(application, new() { Exact = true }) })
        .Locator($"[data-part={part}]");

    private static long Time(JsonNode? time) => time!.GetValue<DateTimeOffset>().ToUnixTimeMilliseconds();

    private static long Milliseconds(JsonNode? seconds) => (long)(seconds!.GetValue<double>() * 1000);

    private static Task UntilAllSucceedAsync(ClientFleet fleet, long since) => Until.TrueAsync(
        "a success of each client", () => All.All(name => fleet.Log.BackAfter(name, since) is not null),
        () => $"none of {string.Join(", ", All.Where(name => fleet.Log.BackAfter(name, since) is null))}. {fleet.Output}");

    /// <summary>Asks testdb when it began to serve again. The result is early by the latency of the request, never late.</summary>
    private static async Task<long> FindReturnAsync(int port)
    {
        await using var client = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{port},name=demoapp-comparison,allowAdmin=true");
        var latest = 0L;
        for (var i = 0; i < 3; i++)
        {
            var askedAt = RequestLog.Now;
            var answering = (await client.GetServers()[0].InfoAsync("applications"))[0].First(field => field.Key == "answering_ms").Value;
            latest = Math.Max(latest, askedAt - long.Parse(answering, CultureInfo.InvariantCulture));
        }
        return latest;
    }

    /// <summary>Returns the applications of the cluster that is broken, by their names.</summary>
    private static async Task<Dictionary<string, JsonNode>> ReadAsync(DemoProgram program) =>
        JsonNode.Parse(await program.Http.GetStringAsync("/api/v1/applications", Ct))!.AsArray()
            .Where(one => $"{one!["site"]}" == "demo-clustera").ToDictionary(one => $"{one!["name"]}", one => one!);
}
