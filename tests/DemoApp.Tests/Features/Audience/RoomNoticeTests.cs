using System.Net;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using Xunit;

namespace DemoApp.Tests.Features.Audience;

[CiTier]
public sealed class RoomNoticeTests
{
    [Fact]
    public async Task Notice_ForEverybody_StandsAboveTheShopAndOnItsFailPageUntilItIsTakenBack()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        const string shown = "id=\"notice\">Back at 3 &lt;pm&gt;</p>";
        host.Notice.Text = "Back at 3 <pm>";
        Assert.Contains(shown, (await host.GetAsync("/")).Body, StringComparison.Ordinal);
        redis.Stop();
        await host.UntilAsync(TestdbStatus.Refused);
        var (status, failed, _) = await host.GetAsync("/");
        Assert.Equal(HttpStatusCode.InternalServerError, status);
        Assert.Contains(shown, failed, StringComparison.Ordinal);
        host.Notice.Text = null;
        Assert.Contains("id=\"notice\"></p>", (await host.GetAsync("/")).Body, StringComparison.Ordinal);
    }
}
