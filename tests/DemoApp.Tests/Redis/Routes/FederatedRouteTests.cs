using System.Collections.Concurrent;
using System.Net;
using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Routes;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Errors;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Redis.Routes;

/// <summary>One address over two real databases: Kubernetes heals, half of it, and the client does the rest.</summary>
[CiTier]
public sealed class FederatedRouteTests : IDisposable
{
    private readonly RedisServer one = new();
    private readonly RedisServer two = new();

    [Theory]
    [InlineData("closed")]
    [InlineData("black hole")]
    public async Task OneDatabase_LostUnderLoad_FailsNoRequestNorGoesBack(string how)
    {
        using var service = new SpreadingService(one.Port, two.Port);
        await using var shop = await ShopHost.StartAsync(one.Port, ("Clusters:0:Federated", $"127.0.0.1:{service.Port}"));
        await shop.UntilAsync(TestdbStatus.Serving);
        shop.Site.DesiredRoute.TrySet(TestdbRoute.Federated);
        await shop.Monitor.UntilAsync(() => shop.Site is { Route.Service: TestdbRoute.Federated, Health.Status: TestdbStatus.Serving });
        var seen = new ConcurrentQueue<HttpStatusCode>();
        using var stop = new CancellationTokenSource();
        var attendees = Enumerable.Range(0, 4).Select(_ => RefreshAsync(shop, seen, stop.Token)).ToArray();
        await shop.Monitor.UntilAsync(() => seen.Count > 20);

        // From here on: a program that has just started may miss its deadline on a busy machine, with both databases well.
        var before = seen.Count;
        if (how == "closed")
        {
            two.Stop();
        }
        else
        {
            two.Freeze();
        }
        await shop.Monitor.UntilAsync(() => seen.Count > before + 200);
        await stop.CancelAsync();
        await Task.WhenAll(attendees);

        Assert.All(seen.Skip(before), status => Assert.Equal(HttpStatusCode.OK, status));
    }

    /// <summary>No prober runs, so the connection is back before a probe has failed.</summary>
    [Theory]
    [InlineData("the library")]
    [InlineData("a renewal")]
    public async Task Connection_ThatMovesToTheOtherDatabase_IsIdentifiedAgain(string movedBy)
    {
        int[] endpoints = [one.Port];
        using var service = new SpreadingService(endpoints);
        using var stop = new CancellationTokenSource();
        var site = new SiteConfig("a", $"127.0.0.1:{service.Port}", null, null);
        var (options, time) = (new TestdbOptions { Sites = [site] }, TimeProvider.System);
        await using var pool = new ConnectionPool(
            "a", TestdbRoute.Own, site.TargetsOf(TestdbRoute.Own, options.Sites), ConcurrencyLimits.None, options,
            new(options, time, NullLogger<TestdbMonitor>.Instance), time, NullLoggerFactory.Instance);
        await pool.ConnectAsync(TimeSpan.FromMinutes(1), stop.Token);
        var spreader = new ConnectionSpreader(pool, new(options, time), options, time, NullLogger<ConnectionSpreader>.Instance);
        var (spreading, member) = (spreader.RunAsync(stop.Token), pool.Active);
        var first = await Until.SeenAsync("the first id", () => member.Identity, id => id is not null);

        endpoints[0] = two.Port;
        if (movedBy == "the library")
        {
            service.CloseConnections();
        }
        else
        {
            Assert.Null(await member.Connection.ReplaceAsync(stop.Token));
            Assert.NotEqual(first, member.Identity);
        }

        var second = await Until.SeenAsync("another id", () => member.Identity, id => id is not null && id != first);
        Assert.Equal(await DatabaseFacts.IdentityAsync(member.Database!), second);
        await stop.CancelAsync();
        await spreading;
    }

    /// <summary>Behind a proxy that keeps its sockets, only the id in the reply to INFO changes.</summary>
    [Fact]
    public async Task RepliedBy_BehindAProxy_FollowsAFailoverAndARestart()
    {
        var (idOfB, idBehindProxy, ct) = ("b-1", "a-1", TestContext.Current.CancellationToken);
        using MisbehavingServer a = CreateServer(() => "a-1"), b = CreateServer(() => idOfB), proxy = CreateServer(() => idBehindProxy);
        await using var shop = await ShopHost.ServingAsync(
            a.Port, ("Clusters:1:Testdb", $"127.0.0.1:{b.Port}"), ("Clusters:0:Federated", $"127.0.0.1:{proxy.Port}"));
        shop.Site.DesiredRoute.TrySet(TestdbRoute.Federated);
        await Until.TrueAsync("the route", () => shop.Site.Route.Service == TestdbRoute.Federated);
        await RepliedByAsync("site-a");

        idBehindProxy = "b-1";
        await RepliedByAsync("site-b");

        idBehindProxy = "b-2";
        await RepliedByAsync(null);
        idOfB = "b-2";
        await RepliedByAsync("site-b");

        Task RepliedByAsync(string? cluster) => Until.SeenAsync($"a reply by {cluster}", AskAsync, name => name == cluster);

        async Task<string?> AskAsync() =>
            (await shop.Site.CallWithFactsAsync(CallKind.Request, (database, _) => database.PingAsync(), ct)).Facts.RepliedBy;

        static MisbehavingServer CreateServer(Func<string> id) => new(command =>
        {
            var info = $"redis_version:7.0.15\r\nrole:master\r\nrun_id:{id()}\r\n";
            return command == "INFO" ? $"${info.Length}\r\n{info}\r\n" : null;
        });
    }

    public void Dispose()
    {
        one.Dispose();
        two.Dispose();
    }

    private static async Task RefreshAsync(ShopHost shop, ConcurrentQueue<HttpStatusCode> seen, CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            seen.Enqueue((await shop.GetAsync("/")).Status);
        }
    }
}
