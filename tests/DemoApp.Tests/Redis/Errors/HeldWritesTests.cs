using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using Xunit;

namespace DemoApp.Tests.Redis.Errors;

[CiTier]
public sealed class HeldWritesTests
{
    [Fact]
    public async Task Server_ThatAnswersPingButHoldsBackWrites_IsDownUntilItTakesThem()
    {
        using var redis = new RedisServer();
        await using var admin = await redis.ConnectAsync();
        await using var shop = await ShopHost.ServingAsync(redis.Port);

        await admin.GetServers()[0].ExecuteAsync("CLIENT", "PAUSE", 120_000, "WRITE");
        await Until.TrueAsync("the diagnosis", async () =>
            (int)(await shop.GetAsync("/")).Status == 504 && shop.Site.Health.Detail == "answers, but holds back writes");

        await admin.GetServers()[0].ExecuteAsync("CLIENT", "UNPAUSE");
        await shop.UntilAsync(TestdbStatus.Serving);
    }
}
