using System.Net;
using DemoApp.Features.Shop;
using DemoApp.Redis;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Shop;

/// <summary>Another application may use the same database, and even the same names.</summary>
public abstract class ForeignKeysTests(Func<Task<IShopDatabase>> startDatabase)
{
    private const string Id = "0123456789abcdef0123456789abcdef";

    [Theory]
    [InlineData("ZADD", "shop:orders", "1", "order-1", "2", "7FB2709A|site-a|2|28")]
    [InlineData("ZADD", "shop:orders:carts", "1", "anna")]
    [InlineData("ZADD", "shop:visits:by-writer", "1", "ben|monday")]
    [InlineData("RPUSH", "shop:orders", "7FB2709A|site-a|2|28")]
    [InlineData("SET", "shop:visits:by-writer", "17")]
    public async Task Shop_BesideAForeignKeyOfTheSameName_WritesNothing_SaysWhy_AndServesOnceItIsGone(
        string command, string key, params string[] values)
    {
        await using var redis = await startDatabase();
        using var testdb = await redis.ConnectAsync();
        await testdb.GetDatabase().ExecuteAsync(command, [key, .. values]);
        await using var host = await ShopHost.StartAsync(redis.Port);
        await host.UntilAsync(TestdbStatus.Refused);

        var change = await host.PostAsync("/sites/site-a/cart", ("product", "mug"));
        var (status, page, _) = await host.GetAsync("/");

        Assert.Equal((HttpStatusCode.InternalServerError, HttpStatusCode.InternalServerError), (change.StatusCode, status));
        Assert.Contains($"its key {key} has data that DemoApp has not written", page, StringComparison.Ordinal);
        Assert.Equal(key, Assert.Single(testdb.GetServers()[0].Keys()).ToString());
        Assert.Null(await testdb.GetDatabase().KeyTimeToLiveAsync(key));

        await testdb.GetDatabase().KeyDeleteAsync(key);
        await host.UntilAsync(TestdbStatus.Serving);
        Assert.Equal(HttpStatusCode.OK, (await host.GetAsync("/")).Status);
    }

    [Fact]
    public async Task Shop_OverWhatAnotherProcessHasWritten_Serves()
    {
        await using var redis = await startDatabase();
        await using var first = await ShopHost.ServingAsync(redis.Port);
        await first.PostAsync("/sites/site-a/cart", ("product", "mug"));
        await first.OrderAsync();
        using var testdb = await redis.ConnectAsync();
        Assert.All(ShopKeys.Fixed, key => Assert.Equal(1, testdb.GetDatabase().SortedSetLength(key.Name)));

        await using var second = await ShopHost.StartAsync(redis.Port);

        Assert.Equal(HttpStatusCode.OK, (await second.GetAsync("/")).Status);
    }

    [Fact]
    public async Task WriteProbe_OfAForeignSetWithItsName_ChangesNothing()
    {
        await using var redis = await startDatabase();
        using var testdb = await redis.ConnectAsync();
        await testdb.GetDatabase().SortedSetAddAsync("shop:probe", "probe", -1);
        await using var host = await ShopHost.ServingAsync(redis.Port);

        await host.Site.SampleAsync(TestContext.Current.CancellationToken);

        SortedSetEntry[] unchanged = [new("probe", -1)];
        Assert.Equal(unchanged, await testdb.GetDatabase().SortedSetRangeByRankWithScoresAsync("shop:probe"));
    }

    [Theory]
    [InlineData($"shop:cart:{Id}", true)]
    [InlineData($"shop:writes:{{shop:cart:{Id}}}:site-a", true)]
    [InlineData("shop:orders", true)]
    [InlineData("shop:orders:carts", true)]
    [InlineData("shop:cart:anna", false)]
    [InlineData($"shop:cart:{Id}:items", false)]
    [InlineData("shop:writes:monday", false)]
    [InlineData("shop:orders:2027", false)]
    public void Cleanup_OfAFullDatabase_TakesOnlyNamesOfTheShopsForm(string key, bool isDeleted) =>
        Assert.Equal(isDeleted, ShopKeys.IsAttendeeData(key));

    public sealed class OnTestdb() : ForeignKeysTests(TestdbServer.StartAsync);

    [CiTier]
    public sealed class OnRedisServer() : ForeignKeysTests(RedisServer.StartAsync);
}
