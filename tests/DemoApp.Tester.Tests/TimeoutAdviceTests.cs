using DemoApp.Tester.Clients;
using DemoApp.Tester.Proxy;
using DemoApp.Tester.Requests;
using DemoApp.Tester.Verdicts;
using DemoApp.Tester.Wire;
using Xunit;

namespace DemoApp.Tester.Tests;

/// <summary>Redis is silent for 3 s, and each request goes on after a call has timed out.</summary>
public sealed class TimeoutAdviceTests
{
    private static readonly TimeSpan Silence = TimeSpan.FromSeconds(3);

    [Theory]
    [InlineData("redis-py", 3, 1.0, "has a timeout already: it gave up on Redis after about 1.0 s.[^=]*$")]
    [InlineData("redis-py", 4, 0.6, "has a timeout already: it gave up on Redis after about 0.6 s.[^=]*$")]
    [InlineData("ioredis", 2, 1.01, "has a timeout already: it gave up on Redis after about 2.0 s.[^:]*$")]
    [InlineData("ioredis", 3, 60, "In ioredis, use commandTimeout: 1000. A framework on top may spell that differently.$")]
    [InlineData("SE.Redis", 1, 60, "use syncTimeout=400,asyncTimeout=400 with HeartbeatInterval = .*\ndocs/aspnet-core.md ")]
    [InlineData("SE.Redis", 2, 1.2, "after about 2.4 s.\n.*\nIn StackExchange.Redis, check that you use HeartbeatInterval = [^=]*$")]
    [InlineData("jedis", 1, 60, "^A call to Redis must time out sooner, and the request must handle that error.$")]
    public void Advice_NamesATimeout_OnlyIfNoneWasSeen(string library, int attempts, double seconds, string advice)
    {
        var (client, timeout) = (ClientLibrary.Find(library), TimeSpan.FromSeconds(seconds));
        var requests = Enumerable.Range(0, 15).Select(i => TimeSpan.FromSeconds(0.2 * i))
            .Select(at => new RequestSample("url", 0, at) { EndedAt = new[] { at + (attempts * timeout), Silence }.Min(), Status = 200 })
            .ToList();
        // A client that multiplexes keeps its connection, so the wire does not show when it gives up.
        var abandoned = requests.Where(_ => !client.Multiplexes)
            .SelectMany(request => Enumerable.Range(0, attempts).Select(i => request.StartedAt + (i * timeout)))
            .Where(at => at + timeout < Silence).Order()
            .Select((at, i) => new Exchange(new(ActivityKind.Command, "GET", "page"), 0, i, at)
            {
                IsForwarded = false,
                IsEndedByClient = true,
                EndedAt = at + timeout,
            });
        var seen = new Observation(
            Scenario.All[0], new(["app"]) { Requests = new(["url"]) }, new([], [new("url", [200])]),
            TimeSpan.Zero, Silence, Silence, [.. abandoned], requests);

        var given = new Advice(seen with { Library = client, Modes = [(TimeSpan.Zero, ProxyMode.Silent)] }).ForLongWait();

        Assert.Matches(advice, given);
    }

    [Theory]
    [InlineData("cold-start", "SE.Redis-DC-aspnet", null, 20)]
    [InlineData("cold-start", "SE.Redis", 3, 3)]
    [InlineData("cold-start", "ioredis", null, 7)]
    [InlineData("outage", "SE.Redis", null, 4)]
    public void ColdStart_OutlastsTheClientsFirstAttempts_UnlessItsLengthIsSet(string name, string library, int? outage, int seconds)
    {
        var options = new AppTestOptions(["app"]) { Outage = outage * TimeSpan.FromSeconds(1) };

        var steps = Scenario.All.Single(scenario => scenario.Name == name).GetSteps(options, ClientLibrary.Find(library));

        Assert.Equal(seconds, steps.Sum(step => step.Duration.TotalSeconds));
    }

    [Theory]
    [InlineData("SE.Redis", true, "ConnectionStrings__redis={address},OPTIONS")]
    [InlineData("redis-py", true, "REDIS_URL={url}?OPTIONS")]
    [InlineData("SE.Redis", false, null)]
    [InlineData("ioredis", true, null)]
    public void Advice_ForATimeout_SaysIfTheTestsAddressMayHaveReplacedIt(string library, bool isUnseen, string? variable)
    {
        var seen = new Observation(Scenario.All[0], new(["app"]), new([], []), TimeSpan.Zero, Silence, Silence, [], [])
        {
            Library = ClientLibrary.Find(library),
            Modes = [(TimeSpan.Zero, ProxyMode.Silent)],
            MayHaveReplacedOptions = isUnseen,
        };

        var given = new Advice(seen).ForLongWait()!.Split('\n').SingleOrDefault(line => line.Contains("--env", StringComparison.Ordinal));

        var expected = $"The test has replaced your address without seeing it. If it has options, repeat them in --env '{variable}'.";
        Assert.Equal(variable is null ? null : expected, given);
    }
}
