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

    [Theory]
    [InlineData(3, 1000)]
    [InlineData(9, 5000)]
    public void Attendee_UsesAUnitForEachBlockOfWrites_UntilTheirMarksStopGrowing(int units, int allowedOf5000)
    {
        using var quota = Create(units);
        var (http, attendee, writes) = (From("192.0.2.1"), new Attendee(), 0);

        for (; writes < 5000 && quota.TryWrite(http, attendee); writes++)
        {
            quota.Count(attendee);
        }

        Assert.Equal(allowedOf5000, writes);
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
        // Each of the 12 carts has a key and one for its marks. The last key counts the visits.
        Assert.Equal(25, (long)await connection.GetDatabase().ExecuteAsync("DBSIZE"));
    }

    [Fact]
    public async Task Marks_OfALongVisit_AreTrimmed_WhateverNumbersTheCookieSkips()
    {
        await using var redis = await startDatabase();
        await using var connection = await redis.ConnectAsync();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        using var script = NewScript(host);
        var id = new string('a', 32);
        var (testdb, marks) = (connection.GetDatabase(), ShopKeys.Writes(id, "site-a"));
        await testdb.SortedSetAddAsync(marks, [.. Enumerable.Range(1, 3000).Select(n => new SortedSetEntry(n, n))]);

        for (var n = 3; n <= 20; n++)
        {
            await PostAsync(script, $"cart={id}; writes={id[..8]}.2.site-a:{n * 1000}");
        }

        await Until.SeenAsync("trimmed marks", () => testdb.SortedSetLengthAsync(marks), count => count < WriteMarks.MaxStored);
    }

    private static WriteQuota Create(int units) => new(
        new() { Quota = units },
        TestOptions.Create<TestdbOptions>(
            (services, configuration) => services.AddTestdb(configuration),
            ("Clusters:0:Name", "a"), ("Clusters:0:Testdb", "127.0.0.1:1")));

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
