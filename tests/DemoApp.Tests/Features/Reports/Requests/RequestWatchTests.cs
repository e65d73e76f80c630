using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Requests;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Requests;

[CiTier]
public sealed class RequestWatchTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task FirstPage_DuringWhichTheRouteChanged_IsTheFailover()
    {
        using var redis = new RedisServer();
        await using var shop = await ShopHost.ServingAsync(redis.Port);
        var tallies = new RequestTallies(shop.Sites, TimeProvider.System);
        List<(int, string)> turns = [];
        tallies.Turned += turn => turns.Add((turn.Status, turn.Way));
        await using var failing = await ServeAsync(shop, tallies, context =>
        {
            context.Response.StatusCode = 504;
            return Task.CompletedTask;
        });
        await using var switching = await ServeAsync(shop, tallies, _ =>
        {
            shop.Site.DesiredRoute.TrySet(TestdbRoute.Group);
            return shop.Monitor.UntilAsync(() => shop.Site.Route.Service == TestdbRoute.Group);
        });

        await GetAsync(failing, Ct);
        await GetAsync(switching, Ct);

        Assert.Equal([(504, TestdbRoute.Own), (200, TestdbRoute.Group)], turns);
    }

    [Fact]
    public async Task Request_IsCounted_BeforeItsClientHasThePage()
    {
        using var redis = new RedisServer();
        await using var shop = await ShopHost.ServingAsync(redis.Port);
        var tallies = new RequestTallies(shop.Sites, TimeProvider.System);
        await using var app = await ServeAsync(shop, tallies, async context =>
        {
            context.Response.ContentLength = 4;
            await context.Response.WriteAsync("page", Ct);
            await UntilClientLeavesAsync(context);
        });

        await GetAsync(app, Ct);

        Assert.Equal(default(RequestCounts).With(200), tallies.All[0].Close().Counts);
    }

    [Fact]
    public async Task Request_WhoseClientHasLeftBeforeTheResponse_IsNotCounted()
    {
        using var redis = new RedisServer();
        await using var shop = await ShopHost.ServingAsync(redis.Port);
        var tallies = new RequestTallies(shop.Sites, TimeProvider.System);
        using var leave = new CancellationTokenSource();
        await using var app = await ServeAsync(shop, tallies, async context =>
        {
            await leave.CancelAsync();
            await UntilClientLeavesAsync(context);
            await context.Response.WriteAsync("page", Ct);
        });

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => GetAsync(app, leave.Token));
        await app.StopAsync(Ct);

        Assert.Equal(0, tallies.All[0].Close().Counts.Total);
    }

    private static async Task<WebApplication> ServeAsync(ShopHost shop, RequestTallies tallies, RequestDelegate page)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls("http://127.0.0.1:0");
        var app = builder.Build();
        app.Run(new RequestWatch(page, tallies, shop.Sites, TimeProvider.System).InvokeAsync);
        await app.StartAsync(Ct);
        return app;
    }

    private static async Task GetAsync(WebApplication app, CancellationToken ct)
    {
        using var client = new HttpClient();
        using var response = await client.GetAsync(new Uri(app.Urls.First()), ct);
    }

    private static async Task UntilClientLeavesAsync(HttpContext context) =>
        await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
}
