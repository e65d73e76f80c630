using DemoApp.Platform.Errors;
using DemoApp.Redis;
using DemoApp.Redis.Routes;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Routes;
using Microsoft.Extensions.Logging.Abstractions;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Redis;

/// <summary>Tests the pipeline with a real redis-server.</summary>
[CiTier]
public sealed class TestdbPipelineTests : IDisposable
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private readonly RedisServer redis = new();

    [Fact]
    public async Task Connection_ClosedUnderTheRequest_IsMadeAnewAndTheRequestAnswered()
    {
        using var service = new SpreadingService(redis.Port);
        await using var shop = await ShopHost.StartAsync(service.Port);
        await shop.UntilAsync(TestdbStatus.Serving);
        var runs = 0;

        var answer = await shop.Site.CallAsync(async (database, _) =>
        {
            if (Interlocked.Increment(ref runs) > 1)
            {
                return await database.StringSetAsync("k", "v");
            }
            redis.Freeze();
            var underWay = database.StringSetAsync("k", "v");
            service.CloseConnections();
            redis.Thaw();
            return await underWay;
        }, Ct);

        Assert.True(answer);
        Assert.InRange(runs, 2, 4);
    }

    /// <summary>
    /// The sockets are there and dead; the database answers whoever comes anew. How soon is for the benchmarks: on a machine under load a new
    /// connection may take longer than the usual deadline.
    /// </summary>
    [Fact]
    public async Task Connection_Frozen_IsReplacedAndTheRequestAnswered()
    {
        using var service = new SpreadingService(redis.Port);
        await using var shop = await ShopHost.StartAsync(service.Port, ("Testdb:Deadline", "00:00:30"));
        await shop.UntilAsync(TestdbStatus.Serving);
        service.FreezeConnections();

        Assert.True(await shop.Site.CallAsync((database, _) => database.StringSetAsync("k", "v"), Ct));
    }

    [Fact]
    public async Task Caller_WhoLeaves_IsNotKept()
    {
        await using var shop = await StartAsync();
        redis.Freeze();
        using var left = new CancellationTokenSource();
        var began = new TaskCompletionSource();

        var call = shop.Site.CallAsync((database, _) =>
        {
            began.TrySetResult();
            return database.StringSetAsync("k", "v");
        }, left.Token);
        await began.Task.WaitAsync(Ct);
        await left.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => call);
        redis.Thaw();
    }

    [Fact]
    public async Task Mistake_OfThePage_IsThrownAsItIsAndNotRepeated()
    {
        await using var shop = await StartAsync();
        var runs = 0;

        await Assert.ThrowsAsync<RedisServerException>(() => shop.Site.CallAsync(async (database, _) =>
        {
            runs++;
            await database.StringSetAsync("text", "v");
            return await database.ListLengthAsync("text");
        }, Ct));

        Assert.Equal(1, runs);
        Assert.Equal(TestdbStatus.Serving, shop.Site.Health.Status);
    }

    [Fact]
    public async Task Silence_WithAnotherConnection_IsHedgedAndTheRouteFailsOver()
    {
        using var other = new RedisServer();
        await using var shop = await StartGroupAsync(other);
        var silence = new TaskCompletionSource<string>();

        var winner = await shop.Site.CallAsync(
            (_, attempt) => attempt.Route.Cluster == "site-a" ? silence.Task : Task.FromResult(attempt.Route.Cluster), Ct);

        Assert.Equal(("site-b", "site-b"), (winner, shop.Site.ActiveCluster));
        Assert.Equal((1, 0, 1), CountAttempts(shop));
    }

    [Fact]
    public async Task Failure_WithAnotherConnection_IsRetriedThereWithoutWaiting()
    {
        using var other = new RedisServer();
        await using var shop = await StartGroupAsync(other, ("Testdb:HedgeAfter", "00:00:05"), ("Testdb:Deadline", "00:00:04"));

        var winner = await shop.Site.CallAsync(
            (_, attempt) => attempt.Route.Cluster == "site-a"
                ? throw new ObjectDisposedException("connection")
                : Task.FromResult(attempt.Route.Cluster),
            Ct);

        Assert.Equal("site-b", winner);
        Assert.Equal((1, 1, 0), CountAttempts(shop));
    }

    [Fact]
    public async Task Silence_WithoutAnotherConnection_IsNotHedgedAndTimesOut()
    {
        await using var shop = await StartAsync();
        redis.Freeze();

        var outage = await Assert.ThrowsAsync<OutageException>(() => shop.Site.CallAsync((database, _) => database.PingAsync(), Ct));
        redis.Thaw();

        Assert.Equal(FailureKind.NoAnswer, outage.Kind);
        Assert.Equal((1, 0, 0), CountAttempts(shop));
    }

    [Fact]
    public async Task Silence_WithTheDefaultDeadline_TimesOutAfterOneSecond()
    {
        var clock = new TestClock();
        var options = new TestdbOptions { Sites = [new("site-a", $"127.0.0.1:{redis.Port}", null, null)] };
        var monitor = new TestdbMonitor(options, clock, NullLogger<TestdbMonitor>.Instance);
        using var sites = new TestdbSites(options, monitor, clock, NullLoggerFactory.Instance);
        await sites.StartAsync(Ct);
        var (sent, reply) = (new TaskCompletionSource(), new TaskCompletionSource<bool>());
        var call = sites.Home.CallAsync((_, _) =>
        {
            sent.TrySetResult();
            return reply.Task;
        }, Ct);
        await sent.Task.WaitAsync(Until.Timeout, Ct);

        clock.Advance(TimeSpan.FromMilliseconds(999));
        Assert.False(call.IsCompleted);
        clock.Advance(TimeSpan.FromMilliseconds(1));

        var outage = await Assert.ThrowsAsync<OutageException>(() => call.WaitAsync(Until.Timeout, Ct));
        Assert.Equal(FailureKind.NoAnswer, outage.Kind);
        await sites.StopAsync(Ct);
    }

    [Fact]
    public async Task Failure_OfEveryAttempt_EndsAfterFour()
    {
        await using var shop = await ShopHost.ServingAsync(redis.Port, ("Testdb:Deadline", "00:00:30"));

        var outage = await Assert.ThrowsAsync<OutageException>(
            () => shop.Site.CallAsync<bool>((_, _) => throw new ObjectDisposedException("connection"), Ct));

        Assert.Equal(FailureKind.NotReachable, outage.Kind);
        Assert.Equal((1, 3, 0), CountAttempts(shop));
    }

    [Fact]
    public async Task Request_BeforeTheRouteIsRead_WaitsForItInsteadOfFailing()
    {
        using var other = new RedisServer();
        redis.Stop();
        await using var shop = await ShopHost.StartAsync(redis.Port, ("Clusters:0:Federated", $"127.0.0.1:{other.Port}"));
        shop.Site.Startup.ExpectRoute();
        await shop.UntilAsync(TestdbStatus.Refused);

        var call = shop.Site.CallAsync((_, attempt) => Task.FromResult(attempt.Route.Service), Ct);
        Assert.Equal((false, TestdbStatus.Unknown), (call.IsCompleted, await shop.Site.SampleAsync(Ct)));
        shop.Site.DesiredRoute.TrySet(TestdbRoute.Federated);

        Assert.Equal(TestdbRoute.Federated, await call);
    }

    [Theory]
    [InlineData(TestdbRoute.Own)]
    [InlineData("no-such-service")]
    public async Task Request_WhoseRouteStaysLocal_FailsOnceThatIsKnown(string service)
    {
        redis.Stop();
        await using var shop = await ShopHost.StartAsync(redis.Port);
        shop.Site.Startup.ExpectRoute();
        await shop.UntilAsync(TestdbStatus.Refused);

        var call = shop.Site.CallAsync((database, _) => database.PingAsync(), Ct);
        shop.Site.DesiredRoute.TrySet(service);

        var outage = await Assert.ThrowsAsync<OutageException>(() => call.WaitAsync(TimeSpan.FromSeconds(8), Ct));
        Assert.Equal(FailureKind.NotReachable, outage.Kind);
    }

    public void Dispose() => redis.Dispose();

    private static (long First, long Retries, long Hedges) CountAttempts(ShopHost shop) =>
        (shop.Site.Attempts[AttemptKind.First], shop.Site.Attempts[AttemptKind.Retry], shop.Site.Attempts[AttemptKind.Hedge]);

    private async Task<ShopHost> StartGroupAsync(RedisServer other, params (string, string?)[] settings)
    {
        var shop = await ShopHost.ServingAsync(
            redis.Port, [("Clusters:1:Testdb", $"127.0.0.1:{other.Port}"), .. settings]);
        shop.Site.DesiredRoute.TrySet(TestdbRoute.Group);
        await shop.Monitor.UntilAsync(() => shop.Site is { Route.Service: TestdbRoute.Group, Health.Status: TestdbStatus.Serving });
        return shop;
    }

    private async Task<ShopHost> StartAsync()
    {
        var shop = await ShopHost.StartAsync(redis.Port);
        await shop.UntilAsync(TestdbStatus.Serving);
        return shop;
    }
}
