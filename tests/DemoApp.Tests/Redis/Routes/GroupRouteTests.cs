using System.Collections.Concurrent;
using System.Net;
using System.Text.Json;
using DemoApp.Redis;
using DemoApp.Redis.Routes;
using DemoApp.Tests.Features.Shop;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Redis.Routes;

/// <summary>The route <c>group</c> over two real databases: the client heals.</summary>
[CiTier]
public sealed class GroupRouteTests : IDisposable
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private readonly RedisServer own = new();
    private readonly RedisServer other = new();

    [Theory]
    [InlineData("closed")]
    [InlineData("black hole")]
    public async Task OwnDatabase_LostUnderLoad_FailsNoRequestAndTheOtherAnswers(string how)
    {
        await using var shop = await StartAsync();
        var seen = new ConcurrentQueue<(HttpStatusCode Status, int Port)>();
        using var stop = new CancellationTokenSource();
        var attendees = Enumerable.Range(0, 4).Select(_ => RefreshAsync(shop, seen, stop.Token)).ToArray();
        await shop.Monitor.UntilAsync(() => seen.Any(answer => answer.Port == own.Port));

        Lose(how);
        await shop.Monitor.UntilAsync(() => seen.Any(answer => answer.Port == other.Port));
        await shop.UntilAsync(how == "closed" ? TestdbStatus.Refused : TestdbStatus.Silent);
        await stop.CancelAsync();
        await Task.WhenAll(attendees);

        Assert.All(seen, answer => Assert.Equal(HttpStatusCode.OK, answer.Status));
        Assert.Equal(TestdbStatus.Serving, shop.Site.Health.Status);
    }

    [Fact]
    public async Task Answer_OfTheOtherSite_SaysWhoseItIs()
    {
        await using var shop = await StartAsync();
        own.Stop();

        var route = await shop.Site.CallAsync(async (database, attempt) =>
        {
            await database.PingAsync();
            return attempt.Route;
        }, Ct);

        Assert.Equal(new TestdbRoute("site-a", TestdbRoute.Group, $"127.0.0.1:{other.Port}") { Cluster = "site-b" }, route);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task OwnDatabase_Back_IsUsedAgainOnlyOnceKeysAndMessagesArriveInBothDirections(bool mayUseChannels)
    {
        await using var shop = await StartAsync(("Testdb:FailbackAfter", "00:00:01"));
        own.Stop();
        await UntilAnsweredByAsync(shop, other.Port);
        await shop.UntilAsync(TestdbStatus.Refused);

        var returned = TimeProvider.System.GetTimestamp();
        own.Start();

        await using var mine = await own.ConnectAsync();
        await using var theirs = await other.ConnectAsync();
        RedisKey[] marker = [];
        await Until.TrueAsync("a marker", () => (marker = [.. theirs.GetServers()[0].Keys(pattern: "shop:check:*")]).Length == 1);
        var first = await theirs.GetDatabase().StringGetAsync(marker[0]);
        await Until.TrueAsync("a second attempt", async () => await theirs.GetDatabase().StringGetAsync(marker[0]) != first);
        Assert.Equal(other.Port, await WriteAsync(shop));

        // Keys alone may arrive by a resync, and one shard's link may be down.
        HashSet<RedisValue> copied = [RedisValue.Null];
        var (cutChannel, messages) = (ReplicationHeartbeat.Channels[5], new ConcurrentDictionary<(RedisChannel, RedisValue), bool>());
        foreach (var (from, to) in new[] { (theirs, mine), (mine, theirs) })
        {
            await (mayUseChannels
                ? from.GetSubscriber().SubscribeAsync(RedisChannel.Pattern("shop:check:*"), (channel, value) => Relay(to, channel, value))
                : from.GetDatabase().ExecuteAsync("ACL", "SETUSER", "default", "-@pubsub"));
        }

        if (mayUseChannels)
        {
            await Until.TrueAsync("two heartbeats", async () => await CopyKeysAsync() == own.Port || messages.Count >= 31);
            Assert.Equal(other.Port, await WriteAsync(shop));
            cutChannel = default;
        }
        else
        {
            await Until.TrueAsync("three attempts", async () => await CopyKeysAsync() == own.Port || copied.Count > 6);
            Assert.Equal(other.Port, await WriteAsync(shop));
            return;
        }

        await Until.TrueAsync("the failback", async () => await CopyKeysAsync() == own.Port);
        Assert.True(TimeProvider.System.GetElapsedTime(returned) >= TimeSpan.FromSeconds(1));

        void Relay(ConnectionMultiplexer to, RedisChannel channel, RedisValue value)
        {
            if (channel != cutChannel && messages.TryAdd((channel, value), true))
            {
                _ = to.GetSubscriber().PublishAsync(channel, value, CommandFlags.FireAndForget);
            }
        }

        async Task<int> CopyKeysAsync()
        {
            foreach (var (from, to) in new[] { (theirs, mine), (mine, theirs) })
            {
                if (await from.GetDatabase().StringGetAsync(marker[0]) is var value && copied.Add(value))
                {
                    await to.GetDatabase().StringSetAsync(marker[0], value);
                }
            }

            return await WriteAsync(shop);
        }
    }

    [Fact]
    public async Task OwnDatabase_ThatTakesNoWrites_IsNotReturnedTo()
    {
        await using var shop = await StartAsync(("Testdb:FailbackAfter", "00:00:00.200"));
        await using var client = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{own.Port},allowAdmin=true");
        await client.GetServers()[0].ExecuteAsync("REPLICAOF", "127.0.0.1", "1");
        await WriteAsync(shop);
        await UntilAnsweredByAsync(shop, other.Port);

        for (var n = 0; n < 20; n++)
        {
            Assert.Equal(other.Port, await WriteAsync(shop));
            var health = shop.Site.Health;
            await shop.Monitor.UntilAsync(() => shop.Site.Health.ObservedAt > health.ObservedAt);
        }
    }

    [Fact]
    public async Task AllDatabases_Lost_FailAsToldWithEachReason()
    {
        await using var shop = await StartAsync();
        own.Stop();
        other.Stop();
        await shop.Monitor.UntilAsync(() => shop.Site.Health.Status == TestdbStatus.Refused);

        var (status, body, _) = await shop.GetAsync("/");

        Assert.Equal(HttpStatusCode.InternalServerError, status);
        Assert.Contains("site-a</code> cannot connect to any database in the group", body, StringComparison.Ordinal);
        Assert.Equal("site-a: connection refused; site-b: connection refused", shop.Site.Health.Detail);
    }

    public void Dispose()
    {
        own.Dispose();
        other.Dispose();
    }

    private void Lose(string how)
    {
        if (how == "closed")
        {
            own.Stop();
        }
        else
        {
            own.Freeze();
        }
    }

    private async Task<ShopHost> StartAsync(params (string, string?)[] settings)
    {
        var shop = await ShopHost.StartAsync(own.Port, [("Clusters:1:Testdb", $"127.0.0.1:{other.Port}"), .. settings]);
        await shop.UntilAsync(TestdbStatus.Serving);
        Assert.True(shop.Site.DesiredRoute.TrySet(TestdbRoute.Group));
        await shop.Monitor.UntilAsync(() => shop.Site is { Route.Service: TestdbRoute.Group, Health.Status: TestdbStatus.Serving });
        return shop;
    }

    private static Task UntilAnsweredByAsync(ShopHost shop, int port) =>
        Until.TrueAsync($"a write that port {port} answers", async () => await WriteAsync(shop) == port);

    private static Task<int> WriteAsync(ShopHost shop) => shop.Site.CallAsync(async (database, attempt) =>
    {
        await database.StringSetAsync("k", "v");
        return PortOf(attempt.Route.Endpoint);
    }, Ct);

    private static async Task RefreshAsync(ShopHost shop, ConcurrentQueue<(HttpStatusCode, int)> seen, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            var (status, body, _) = await shop.GetAsync("/api/v1/sites/site-a/shop", "application/json");
            seen.Enqueue((status, status == HttpStatusCode.OK
                ? PortOf(JsonElement.Parse(body).GetProperty("servedBy").GetProperty("endpoint").GetString()!)
                : 0));
        }
    }

    private static int PortOf(string endpoint) => int.Parse(endpoint.Split(':')[1], System.Globalization.CultureInfo.InvariantCulture);
}
