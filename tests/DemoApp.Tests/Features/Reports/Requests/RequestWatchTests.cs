using DemoApp.Features.Reports.Requests;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Requests;

[CiTier]
public sealed class RequestWatchTests
{
    [Fact]
    public async Task FirstPage_DuringWhichTheRouteChanged_IsTheFailover()
    {
        using var redis = new RedisServer();
        await using var shop = await ShopHost.ServingAsync(redis.Port);
        var tallies = new RequestTallies(shop.Sites, TimeProvider.System);
        List<(int, string)> turns = [];
        tallies.Turned += turn => turns.Add((turn.Status, turn.Way));

        await RequestAsync(context =>
        {
            context.Response.StatusCode = 504;
            return Task.CompletedTask;
        });
        await RequestAsync(_ =>
        {
            shop.Site.DesiredRoute.TrySet(TestdbRoute.Group);
            return shop.Monitor.UntilAsync(() => shop.Site.Route.Service == TestdbRoute.Group);
        });

        Assert.Equal([(504, TestdbRoute.Own), (200, TestdbRoute.Group)], turns);

        Task RequestAsync(RequestDelegate page) =>
            new RequestWatch(page, tallies, shop.Sites, TimeProvider.System).InvokeAsync(new DefaultHttpContext { Request = { Path = "/" } });
    }
}
