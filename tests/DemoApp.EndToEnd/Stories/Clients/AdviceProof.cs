using Xunit;

namespace DemoApp.EndToEnd.Stories.Clients;

/// <summary>
/// Asserts that each client fails with its defaults and passes with the advice. The limits, in milliseconds, are the defaults of
/// <c>demoapp test</c>.
/// </summary>
internal static class AdviceProof
{
    public const int MaxWait = 2000;
    public const int MaxDead = 5000;
    private const int MaxReturn = 2000;

    private static readonly string[] LimitWaits =
        ["se-redis-timeout", "ioredis-timeout", "node-redis-timeout", "redis-py-timeout", "redis-rb-timeout", "phpredis-timeout"];

    private static readonly string[] Reconnect = ["ioredis-reconnect", "node-redis-reconnect", "redis-py-reconnect"];
    private static readonly string[] DropDead = ["se-redis-all", "ioredis-dead", "node-redis-all", "redis-py-timeout"];

    /// <summary>These follow all advice at once, which must not undo any of it.</summary>
    private static readonly string[] Resilient =
        ["se-redis-all", "ioredis-all", "node-redis-all", "redis-py-timeout", "redis-rb-timeout", "phpredis-timeout"];

    public static IEnumerable<string> Clients =>
        LimitWaits.Select(DefaultsOf).Union([.. LimitWaits, .. Reconnect, .. DropDead, .. Resilient, "se-redis-reconnect", "node-redis-single"]);

    public static void ForLongWait(RequestLog log, long brokenAt, long returnedAt)
    {
        Assert.All(
            LimitWaits.Select(DefaultsOf), name => Assert.InRange(log.LongestWait(name, brokenAt, returnedAt), MaxWait, long.MaxValue));
        Assert.All(LimitWaits.Union(Resilient), name => Assert.InRange(log.LongestWait(name, brokenAt, returnedAt), 1, MaxWait));
    }

    public static void ForLateReturn(RequestLog log, long brokenAt, long refusedUntil, long returnedAt)
    {
        Assert.All(Reconnect.Select(DefaultsOf), name => Assert.InRange(log.BackAfter(name, returnedAt)!.Value, MaxReturn, long.MaxValue));
        // A busy testdb responds late to everyone, so the advised clients are compared with the fastest one.
        var fastest = Clients.Min(name => log.BackAfter(name, returnedAt)!.Value);
        Assert.All(Reconnect.Union(Resilient), name => Assert.InRange(log.BackAfter(name, returnedAt)!.Value - fastest, 0, MaxReturn));

        // How late StackExchange.Redis is depends on when its last attempt began. Its retry delay is the worst case.
        Assert.InRange(log.RetryDelay("se-redis-defaults", brokenAt, refusedUntil), MaxReturn, long.MaxValue);
        Assert.InRange(log.RetryDelay("se-redis-reconnect", brokenAt, refusedUntil), 0, MaxReturn);
    }

    /// <summary>Must be called at least <see cref="MaxDead"/> after the fault.</summary>
    public static void ForDeadConnections(RequestLog log, long diedAt)
    {
        Assert.All(DropDead.Select(DefaultsOf), name => Assert.InRange(BackAfter(name), MaxDead, long.MaxValue));
        Assert.All(DropDead.Union(Resilient), name => Assert.InRange(BackAfter(name), 0, MaxDead));
        // Concurrent requests keep the socketTimeout of a single node-redis client from firing, which is why the advice is a pool.
        Assert.InRange(BackAfter("node-redis-single"), MaxDead, long.MaxValue);

        // A response from before the fault may be logged a little after it.
        long BackAfter(string name) => log.BackAfter(name, diedAt + 1000) + 1000 ?? long.MaxValue;
    }

    private static string DefaultsOf(string variant) => $"{variant[..variant.LastIndexOf('-')]}-defaults";
}
