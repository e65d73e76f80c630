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
    [InlineData("redis-py", 3, 3, 1.0, "a request makes 3 calls of 1.0 s each. Use a timeout of 500 ms.")]
    [InlineData("redis-py", 5, 5, 1.0, "a request makes 5 calls of 1.0 s each. Use a timeout of 300 ms.")]
    [InlineData("ioredis", 2, 2, 1.01, "a request makes 2 calls of 1.0 s each. Use a timeout of 750 ms.")]
    [InlineData("SE.Redis", 2, 2, 1.01, "a request makes 2 calls of 1.0 s each. No shorter timeout will do.")]
    [InlineData("redis-py", 1, 4, 0.6, "A timeout of 0.6 s acts already, but a request of 1 call waited 4 times as long. Turn the")]
    [InlineData("ioredis", 1, 1, 2.5, "In ioredis, use commandTimeout: 1000.")]
    [InlineData("ioredis", 3, 3, 60, "use commandTimeout: 1000. A request makes 3 calls. If it goes on after an error, shorten the")]
    public void Advice_FitsTheCallsAndTheTimeoutThatWereSeen(string library, int calls, int attempts, double seconds, string advice)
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
            Scenario.All[0], new(["app"]) { Requests = new(["url"]) }, new([], [new("url", [200]) { Calls = calls }]),
            TimeSpan.Zero, Silence, Silence, [.. abandoned], requests);

        var given = new Advice(seen with { Library = client, Modes = [(TimeSpan.Zero, ProxyMode.Silent)] }).ForLongWait();

        Assert.Contains(advice, given, StringComparison.Ordinal);
    }
}
