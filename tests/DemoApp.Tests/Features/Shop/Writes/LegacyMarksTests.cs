using System.Net;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Shop.Writes;

/// <summary>Carts and marks as version 1 stored them, with the keys and cookies written out.</summary>
public abstract class LegacyMarksTests(Func<Task<IShopDatabase>> startDatabase)
{
    private const string Id = "0123456789abcdef0123456789abcdef";

    [Fact]
    public async Task CartAndMarks_OfVersion1_AreFoundWhole()
    {
        await using var redis = await startDatabase();
        using var testdb = await redis.ConnectAsync();
        await testdb.GetDatabase().HashSetAsync($"shop:cart:{Id}", "8d0c2f1100000001:a:mug:2", 1_700_000_000_000);
        await MarkAsync(testdb, 1, 2, 3);
        await using var host = await ShopHost.ServingAsync(redis.Port);
        host.Cookies = CookiesOf(host, $"{Id[..8]}.site-a:3");

        Assert.Contains("All 4 of your writes are here.", (await host.GetAsync("/")).Body, StringComparison.Ordinal);
        var shop = await host.ShopAsync();
        Assert.Equal(2, shop.GetProperty("cart").GetProperty("quantity").GetInt32());
        Assert.Equal(5, shop.GetProperty("writes").GetProperty("here").GetInt64());
        Assert.Equal([1, 2, 3], await MarksOfVersion1Async(testdb));
    }

    [Fact]
    public async Task Marks_StillOnTheirWayFromAnotherSite_AreFoundWhenTheyArrive()
    {
        await using var redis = await startDatabase();
        using var testdb = await redis.ConnectAsync();
        await MarkAsync(testdb, 1, 3);
        await using var host = await ShopHost.ServingAsync(redis.Port);
        host.Cookies = CookiesOf(host, $"{Id[..8]}.site-a:3");
        Assert.Contains("3 of your 4 writes are here, 1 still missing.", (await host.GetAsync("/")).Body, StringComparison.Ordinal);
        await MarkAsync(testdb, 2);
        Assert.Equal(5, (await host.ShopAsync()).GetProperty("writes").GetProperty("here").GetInt64());
    }

    private static CookieContainer CookiesOf(ShopHost host, string writes)
    {
        var cookies = new CookieContainer();
        cookies.Add(host.Client.BaseAddress!, new Cookie("cart", Id, "/"));
        cookies.Add(host.Client.BaseAddress!, new Cookie("writes", writes, "/"));
        return cookies;
    }

    private static Task MarkAsync(ConnectionMultiplexer testdb, params int[] numbers) => testdb.GetDatabase().SortedSetAddAsync(
        $"shop:writes:{Id}:site-a", [.. numbers.Select(number => new SortedSetEntry(number, number))]);

    private static async Task<IEnumerable<int>> MarksOfVersion1Async(ConnectionMultiplexer testdb) =>
        (await testdb.GetDatabase().SortedSetRangeByScoreAsync($"shop:writes:{Id}:site-a")).Select(mark => (int)mark);

    public sealed class OnTestdb() : LegacyMarksTests(TestdbServer.StartAsync);

    [CiTier]
    public sealed class OnRedisServer() : LegacyMarksTests(RedisServer.StartAsync);
}
