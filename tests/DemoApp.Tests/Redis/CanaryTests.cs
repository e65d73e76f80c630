using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Redis;

[CiTier]
public sealed class CanaryTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Database_WithoutTheTestWrites_IsToldFromOneThatIsDown()
    {
        using var redis = new RedisServer();
        await using var shop = await ShopHost.ServingAsync(redis.Port);

        var empty = await Until.SeenAsync("a reply", ReadAsync, content => content is not null);
        redis.Stop();

        Assert.Empty(empty!.Members);
        Assert.Null(await ReadAsync());

        async Task<DatabaseContent?> ReadAsync()
        {
            await using var canary = new Canary("canary", shop.Sites, new(), TimeProvider.System, NullLogger.Instance);
            return await canary.ReadAsync("site-a", [], "filler", Ct);
        }
    }
}
