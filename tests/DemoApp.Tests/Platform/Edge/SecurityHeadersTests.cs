using System.Net;
using DemoApp.Platform.Edge;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using Xunit;

namespace DemoApp.Tests.Platform.Edge;

[CiTier]
public sealed class SecurityHeadersTests
{
    [Fact]
    public async Task Answers_OfTheShop_AllHaveThem()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        await HasThemAsync(host, HttpStatusCode.OK, "/");
        await HasThemAsync(host, HttpStatusCode.OK, "/api/v1/sites/site-a/shop");
        await HasThemAsync(host, HttpStatusCode.Redirect, "/sites/site-a/cart");
        await HasThemAsync(host, HttpStatusCode.NotFound, "/nothing");
        await HasThemAsync(host, HttpStatusCode.NotFound, "/api/v1/sites/nowhere/shop");
        await HasThemAsync(host, HttpStatusCode.InternalServerError, "/mistake");
        HasThem(await host.PostAsync("/sites/site-a/cart", ("action", "dance")), HttpStatusCode.UnprocessableEntity);
    }

    [Fact]
    public async Task Framing_IsAllowedOnlyForTheShop_AndOnlyToItsOwnOrigin()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        foreach (var path in new[] { "/", "/sites/site-a", "/sites/site-a/cart", "/away.html" })
        {
            Assert.Equal(("SAMEORIGIN", "frame-ancestors 'self'"), await FramingAsync(path));
        }
        foreach (var path in new[] { "/admin", "/admin?framed", "/stage", "/swagger", "/sitesx", "/api/v1/sites/site-a/shop" })
        {
            Assert.Equal(("DENY", "frame-ancestors 'none'"), await FramingAsync(path));
        }

        async Task<(string, string)> FramingAsync(string path)
        {
            var headers = (await host.GetAsync(path)).Response.Headers;
            var ancestors = headers.GetValues("Content-Security-Policy").Single().Split("; ")
                .Single(directive => directive.StartsWith("frame-ancestors", StringComparison.Ordinal));
            return (headers.GetValues("X-Frame-Options").Single(), ancestors);
        }
    }

    [Fact]
    public async Task FailPages_OfBothKinds_HaveThem()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        redis.Freeze();
        await host.UntilAsync(TestdbStatus.Silent);
        await HasThemAsync(host, HttpStatusCode.GatewayTimeout, "/");
        redis.Thaw();
        redis.Stop();
        await host.UntilAsync(TestdbStatus.Refused);
        await HasThemAsync(host, HttpStatusCode.InternalServerError, "/");
    }

    [Fact]
    public async Task TooManyRequests_AreTold_WithThem()
    {
        using var redis = new RedisServer();
        await using var host = await ShopHost.ServingAsync(
            redis.Port, ("Shop:Queue", "1"), ("Testdb:ProbeLimit", "00:00:02"));
        redis.Freeze();
        var answers = await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => host.GetAsync("/")));
        redis.Thaw();
        HasThem(answers.First(a => a.Status == HttpStatusCode.TooManyRequests).Response, HttpStatusCode.TooManyRequests);
    }

    private static async Task HasThemAsync(ShopHost host, HttpStatusCode status, string path)
    {
        var answer = await host.GetAsync(path);
        HasThem(answer.Response, status);
    }

    private static void HasThem(HttpResponseMessage answer, HttpStatusCode status)
    {
        Assert.Equal(status, answer.StatusCode);
        string Of(string name) => Assert.Single(answer.Headers.GetValues(name));
        var policy = Of("Content-Security-Policy");
        Assert.DoesNotContain("unsafe", policy, StringComparison.Ordinal);
        Assert.Contains("default-src 'none'", policy, StringComparison.Ordinal);
        Assert.Contains("require-trusted-types-for 'script'", policy, StringComparison.Ordinal);
        Assert.Equal("nosniff", Of("X-Content-Type-Options"));
        Assert.Equal("same-origin", Of("Referrer-Policy"));
        Assert.Equal("same-origin", Of("Cross-Origin-Resource-Policy"));
        Assert.NotEmpty(Of(SecurityHeaders.Marker));
    }
}
