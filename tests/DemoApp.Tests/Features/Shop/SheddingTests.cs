using System.Net;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Shop;

[CiTier]
public sealed class SheddingTests
{
    [Fact]
    public async Task Requests_BeyondTheLimit_Get429AtOnce()
    {
        using var redis = new RedisServer();
        await using var host = await StartAsync(redis, ("Shop:Queue", "2"));
        redis.Freeze();
        var pending = Enumerable.Range(0, 10).Select(_ => host.GetAsync("/")).ToList();
        await Until.SeenAsync("eight responses", () => pending.Count(request => request.IsCompleted), count => count == 8);
        redis.Thaw();

        var answers = await Task.WhenAll(pending);
        var shed = answers.Where(answer => answer.Status == HttpStatusCode.TooManyRequests).ToList();
        Assert.Equal((8, 2), (shed.Count, answers.Count(answer => answer.Status == HttpStatusCode.OK)));
        Assert.All(shed, answer => Assert.NotNull(answer.Response.Headers.RetryAfter));
        Assert.All(shed, answer => Assert.Contains("429", answer.Body, StringComparison.Ordinal));
    }

    [Fact]
    public async Task Orders_BeyondTheirLimit_Get429WhilePagesAreAdmitted()
    {
        using var redis = new RedisServer();
        await using var host = await StartAsync(redis, ("Shop:Orders", "1"));
        await host.PostAsync("/sites/site-a/cart", ("product", "mug"));
        var shown = await host.ShownVersionAsync();
        redis.Freeze();
        var orders = Enumerable.Range(0, 2).Select(_ => host.OrderAsync(shown)).ToList();
        var first = await await Task.WhenAny(orders);
        var page = host.GetAsync("/");
        redis.Thaw();

        Assert.Equal(HttpStatusCode.TooManyRequests, first.StatusCode);
        Assert.Contains("Resend now", await first.Content.ReadAsStringAsync(TestContext.Current.CancellationToken), StringComparison.Ordinal);
        Assert.Single(await Task.WhenAll(orders), order => order.StatusCode == HttpStatusCode.SeeOther);
        Assert.Equal(HttpStatusCode.OK, (await page).Status);
    }

    [Fact]
    public async Task Requests_ThatComeAtOnce_AllCount()
    {
        using var redis = new RedisServer();
        await using var host = await StartAsync(redis);
        var answers = await Task.WhenAll(Enumerable.Range(0, 300).Select(_ => host.GetAsync("/")));
        Assert.All(answers, answer => Assert.Equal(HttpStatusCode.OK, answer.Status));
        Assert.Equal(301, (await host.ShopAsync()).GetProperty("visits").GetProperty("total").GetInt64());
    }

    /// <summary>The timeouts are long, so that admitted requests hold their permits until the test lets Redis reply.</summary>
    private static Task<ShopHost> StartAsync(RedisServer redis, params (string, string?)[] settings) =>
        ShopHost.ServingAsync(redis.Port, [("Testdb:Deadline", "00:00:30"), ("Testdb:ProbeLimit", "00:00:30"), .. settings]);
}
