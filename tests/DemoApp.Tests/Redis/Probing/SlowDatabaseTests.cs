using System.Net;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

/// <summary>A database that stalls for less than the deadline, as on a busy machine, is no outage.</summary>
[CiTier]
public sealed class SlowDatabaseTests
{
    [Fact]
    public async Task Database_ThatStallsForLessThanTheDeadline_IsNeverSilentAndFailsNoPage()
    {
        using var redis = new RedisServer();
        // The blank takes back the tests' own limit for probes, which then has to follow the deadline.
        await using var shop = await ShopHost.ServingAsync(redis.Port, ("Testdb:Deadline", "8s"), ("Testdb:ProbeLimit", ""));
        await using var admin = await redis.ConnectAsync();
        await shop.GetAsync("/");
        var seen = new HashSet<TestdbStatus> { TestdbStatus.Serving };
        shop.Monitor.Changed += () =>
        {
            lock (seen)
            {
                seen.Add(shop.Monitor["site-a"].Status);
            }
        };

        for (var stall = 0; stall < 2; stall++)
        {
            await admin.GetDatabase().ExecuteAsync("CLIENT", "PAUSE", 2000);
            Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);
        }

        Assert.Equal([TestdbStatus.Serving], seen);
    }
}
