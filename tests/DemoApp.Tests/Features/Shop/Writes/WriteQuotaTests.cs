using System.Net;
using DemoApp.Features.Audience;
using DemoApp.Features.Shop;
using DemoApp.Features.Shop.Writes;
using DemoApp.Redis;
using DemoApp.Tests.Auth;
using DemoApp.Tests.Platform.Settings;
using Microsoft.AspNetCore.Http;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Shop.Writes;

public abstract class WriteQuotaTests(Func<Task<IShopDatabase>> startDatabase)
{
    private const string Cart = "/sites/site-a/cart";
    private const int Unlimited = 10_000;

    [Theory]
    [InlineData(2, 3, false, 1000)]
    [InlineData(2, 3, true, 500)]
    [InlineData(1, 9, false, Unlimited)]
    [InlineData(2, 18, false, 4750)]
    [InlineData(2, 19, false, Unlimited)]
    [InlineData(3, 28, false, 7250)]
    [InlineData(3, 29, false, Unlimited)]
    public void Attendee_UsesAUnitFor250Writes_Until2500ForEachCluster(int clusters, int units, bool isChange, int allowed)
    {
        var quota = Create(units, clusters);
        var (http, attendee, writes) = (From("192.0.2.1"), new Attendee(), 0);

        for (; writes < Unlimited && quota.TryWrite(http, attendee); writes++)
        {
            quota.Count(attendee, isChange);
        }

        Assert.Equal(allowed, writes);
        Assert.False(quota.TryTakeUnit(http, hasCookie: true));
        Assert.True(quota.TryTakeUnit(From("192.0.2.2"), hasCookie: true));
    }

    [Fact]
    public async Task Client_WithoutCookiesOrWithInventedOnes_StoresNoMoreThanItsQuota_AndOthersGoOn()
    {
        await using var redis = await startDatabase();
        await using var host = await ShopHost.ServingAsync(redis.Port, ("Shop:Quota", "10"));
        using var script = NewScript(host);

        var withoutCookie = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => PostAsync(script, "")));
        Assert.Equal(HttpStatusCode.SeeOther, await PostAsync(script, $"cart={0:x32}"));
        var invented = await Task.WhenAll(Enumerable.Range(1, 20).Select(n => PostAsync(script, $"cart={n:x32}")));
        using var page = await script.SendAsync(HttpMethod.Get, "/", null, ("Cookie", $"cart={99:x32}"));

        Assert.Equal(18, withoutCookie.Count(HttpStatusCode.TooManyRequests));
        Assert.Equal(11, invented.Count(HttpStatusCode.TooManyRequests));
        Assert.Equal((HttpStatusCode.OK, null), (page.StatusCode, page.Given("cart")));
        Assert.Equal(HttpStatusCode.SeeOther, await PostAsync(script, $"cart={0:x32}"));
        await using var connection = await redis.ConnectAsync();
        // Each of the 12 carts has a key and one for its numbers. The last key counts the visits.
        Assert.Equal(25, (long)await connection.GetDatabase().ExecuteAsync("DBSIZE"));
    }

    [Fact]
    public async Task Address_WithoutAUnitLeft_IsToldToWaitTwoMinutesForTheNext()
    {
        await using var redis = await startDatabase();
        await using var host = await ShopHost.ServingAsync(redis.Port, ("Shop:Quota", "1"));
        using var script = NewScript(host);
        await PostAsync(script, "");

        using var refused = await host.PostAsync(Cart, ("product", "mug"));

        Assert.Equal((HttpStatusCode.TooManyRequests, TimeSpan.FromMinutes(2)), (refused.StatusCode, refused.Headers.RetryAfter?.Delta));
    }

    [Fact]
    [CiTier]
    public async Task Attendee_WhoseAddressHasNoSecondUnit_IsRefusedAfter250Writes()
    {
        await using var redis = await startDatabase();
        await using var host = await ShopHost.ServingAsync(redis.Port, ("Shop:Quota", "1"));
        using var script = NewScript(host);
        var cookie = $"cart={0:x32}";
        var first = await PostAsync(script, cookie);

        for (var writes = 2; writes < 250; writes++)
        {
            (await script.SendAsync(HttpMethod.Get, "/", null, ("Cookie", cookie))).Dispose();
        }

        Assert.Equal((HttpStatusCode.SeeOther, HttpStatusCode.TooManyRequests), (first, await PostAsync(script, cookie)));
    }

    [Fact]
    public async Task SequenceNumbers_OfALongVisit_AreTrimmed_WhateverNumbersTheCookieSkips()
    {
        await using var redis = await startDatabase();
        await using var connection = await redis.ConnectAsync();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        using var script = NewScript(host);
        var id = new string('a', 32);
        var (testdb, numbers) = (connection.GetDatabase(), ShopKeys.Writes(id, "site-a"));
        await testdb.SortedSetAddAsync(numbers, [.. Enumerable.Range(1, 3000).Select(n => new SortedSetEntry(n, n))]);

        for (var n = 3; n <= 20; n++)
        {
            await PostAsync(script, $"cart={id}; writes={id[..8]}.2.site-a:{n * 1000}");
        }

        await Until.SeenAsync("trimmed numbers", () => testdb.SortedSetLengthAsync(numbers), count => count < SequenceNumbers.MaxStored);
    }

    private static WriteQuota Create(int units, int clusters) => new(
        new() { Quota = units },
        TestOptions.Create<TestdbOptions>(
            (services, configuration) => services.AddTestdb(configuration),
            [.. Enumerable.Range(0, clusters).SelectMany(
                n => new (string, string?)[] { ($"Clusters:{n}:Name", $"site-{n}"), ($"Clusters:{n}:Testdb", "127.0.0.1:1") })]));

    private static DefaultHttpContext From(string address) => new() { Connection = { RemoteIpAddress = IPAddress.Parse(address) } };

    private static HttpClient NewScript(ShopHost host) =>
        new(new SocketsHttpHandler { UseCookies = false, AllowAutoRedirect = false }) { BaseAddress = host.Client.BaseAddress };

    private static async Task<HttpStatusCode> PostAsync(HttpClient client, string cookie)
    {
        using var form = new FormUrlEncodedContent([new("action", "add"), new("product", "mug")]);
        using var response = await client.SendAsync(HttpMethod.Post, Cart, form, ("Cookie", cookie));
        return response.StatusCode;
    }

    public sealed class OnTestdb() : WriteQuotaTests(TestdbServer.StartAsync);

    [CiTier]
    public sealed class OnRedisServer() : WriteQuotaTests(RedisServer.StartAsync);
}
