using DemoApp.Features.Shop;
using Xunit;

namespace DemoApp.Tests.Features.Shop;

[CiTier]
public sealed class ShopOnARedisClusterTests
{
    [Fact]
    public async Task Attendees_OnAllShards_HaveTheirCartAndTheirMarksTogether()
    {
        using var cluster = await RedisCluster.StartAsync();
        await using var host = await ShopHost.ServingAsync(cluster.Port);
        var shards = new HashSet<int>();
        await using var testdb = await cluster.ConnectAsync();
        for (var attendee = 0; attendee < 16; attendee++)
        {
            host.Client.DefaultRequestHeaders.Remove("Cookie");
            var id = $"{attendee:x32}";
            host.Client.DefaultRequestHeaders.Add("Cookie", $"cart={id}");
            await host.PostAsync("/sites/site-a/cart", ("product", "mug"));
            var shop = await host.ShopAsync();
            Assert.Equal(1, shop.GetProperty("cart").GetProperty("quantity").GetInt32());
            Assert.Equal(2, shop.GetProperty("writes").GetProperty("here").GetInt64());

            var slot = testdb.GetHashSlot(ShopKeys.Cart(id));
            Assert.Equal(slot, testdb.GetHashSlot(ShopKeys.Writes(id, "site-a")));
            shards.Add(slot / 5462);
        }
        Assert.Equal(3, shards.Count);
    }
}
