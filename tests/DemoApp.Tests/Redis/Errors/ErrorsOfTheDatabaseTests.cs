using System.Net;
using DemoApp.Platform.Errors;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using Xunit;

namespace DemoApp.Tests.Redis.Errors;

/// <summary>A database that is there and of no use: each way has its page and its sentence, and none is a mistake of the application.</summary>
[CiTier]
public sealed class ErrorsOfTheDatabaseTests
{
    private const HttpStatusCode NotReachable = HttpStatusCode.InternalServerError;
    private const HttpStatusCode NoAnswer = HttpStatusCode.GatewayTimeout;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Password_Wrong_IsSaid()
    {
        using var redis = new ConfiguredRedis("--port", "{port}", "--requirepass", "right");
        await using var shop = await StartAsync($"127.0.0.1:{redis.Port},password=wrong");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "rejects the password");
    }

    [Fact]
    public async Task Password_Missing_IsSaid()
    {
        using var redis = new ConfiguredRedis("--port", "{port}", "--requirepass", "right");
        await using var shop = await StartAsync($"127.0.0.1:{redis.Port}");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "password");
    }

    [Fact]
    public async Task Tls_SpokenByTheDatabaseOnly_IsSaid()
    {
        using var certificate = new SelfSigned();
        using var redis = new ConfiguredRedis("--port", "0", "--tls-port", "{port}", "--tls-cert-file", certificate.File, "--tls-key-file", certificate.KeyFile, "--tls-auth-clients", "no");
        await using var shop = await StartAsync($"127.0.0.1:{redis.Port}");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "TLS");
    }

    [Fact]
    public async Task Reply_OfAnHttpRouter_IsSaid()
    {
        using var server = new MisbehavingServer(_ => "HTTP/1.1 400 Bad Request\r\n\r\n");
        await using var shop = await StartAsync($"127.0.0.1:{server.Port}");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "answers in HTTP");
        Assert.Contains("TLS passthrough", shop.Monitor["site-a"].Remedy, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reply_GarbageOnAnOpenConnection_IsSaidAndOverWhenItIs()
    {
        using var server = new MisbehavingServer(_ => null);
        await using var shop = await StartAsync($"127.0.0.1:{server.Port}");
        await shop.UntilAsync(TestdbStatus.Serving);

        server.Reply = _ => "~#?\r\n";
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "not like a Redis server");

        server.Reply = _ => null;
        await shop.UntilAsync(TestdbStatus.Serving);
    }

    [Fact]
    public async Task Loading_IsNoAnswerInTimeUntilItIsDone()
    {
        using var server = new MisbehavingServer(_ => "-LOADING Redis is loading the dataset in memory\r\n");
        await using var shop = await StartAsync($"127.0.0.1:{server.Port}");
        await SaysAsync(shop, NoAnswer, TestdbStatus.Silent, "is loading its data");

        server.Reply = _ => null;
        await shop.UntilAsync(TestdbStatus.Serving);
    }

    [Fact]
    public async Task ReadOnly_FromTheStart_IsSaidAndOverWhenItTakesWrites()
    {
        using var redis = new ConfiguredRedis("--port", "{port}", "--replicaof", "127.0.0.1 1");
        await using var shop = await StartAsync($"127.0.0.1:{redis.Port}");
        await shop.UntilAsync(TestdbStatus.Serving);
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "rejects writes: it is a read-only replica (READONLY)");

        await redis.ExecuteAsync("REPLICAOF", "NO", "ONE");
        await IsBackAsync(shop);
    }

    [Fact]
    public async Task ReadOnly_WhileServing_IsSaidAndOverWhenItTakesWrites()
    {
        using var redis = new ConfiguredRedis("--port", "{port}");
        await using var shop = await StartAsync($"127.0.0.1:{redis.Port}");
        await IsBackAsync(shop);

        await redis.ExecuteAsync("REPLICAOF", "127.0.0.1", "1");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "rejects writes: it is a read-only replica (READONLY)");

        await redis.ExecuteAsync("REPLICAOF", "NO", "ONE");
        await IsBackAsync(shop);
    }

    [Fact]
    public async Task Memory_Full_IsSaidAndOverWhenThereIsRoom()
    {
        using var redis = new ConfiguredRedis("--port", "{port}");
        await using var shop = await StartAsync($"127.0.0.1:{redis.Port}");
        await IsBackAsync(shop);

        await redis.ExecuteAsync("CONFIG", "SET", "maxmemory", "1", "maxmemory-policy", "noeviction");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "rejects writes: its memory is full (OOM)");

        await redis.ExecuteAsync("CONFIG", "SET", "maxmemory", "0");
        await IsBackAsync(shop);
    }

    [Theory]
    [InlineData("maxmemory", "1")]
    [InlineData("min-replicas-to-write", "1")]
    public async Task Server_ThatAnswersPingButRefusesWrites_FailsTheBuiltInVisitor_WithoutAnAttendee(string setting, string value)
    {
        using var redis = new RedisServer();
        await using var admin = await redis.ConnectAsync();
        await using var shop = await ShopHost.ServingAsync(redis.Port);
        Assert.Equal((TestdbStatus.Serving, 0), (await shop.Site.SampleAsync(Ct), await admin.GetServers()[0].DatabaseSizeAsync()));

        await admin.GetServers()[0].ConfigSetAsync(setting, value);

        Assert.Equal(TestdbStatus.Refused, await shop.Site.SampleAsync(Ct));
        await shop.UntilAsync(TestdbStatus.Refused);
    }

    [Fact]
    public async Task Clients_TooMany_IsSaidAndOverWhenThereIsRoom()
    {
        using var redis = new RedisServer();
        await using var admin = await redis.ConnectAsync();
        await admin.GetServers()[0].ConfigSetAsync("maxclients", "1");
        await using var shop = await StartAsync($"127.0.0.1:{redis.Port}");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "max number of clients");

        await admin.GetServers()[0].ConfigSetAsync("maxclients", "100");
        await IsBackAsync(shop);
    }

    [Fact]
    public async Task Name_ThatDoesNotResolve_IsSaid()
    {
        await using var shop = await StartAsync("testdb.no-such-name.invalid:6379");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "name does not resolve");
    }

    [Fact]
    public async Task Redirect_ToADeadNode_IsSaid()
    {
        using var server = new MisbehavingServer(command => command is "HGETALL" or "ZADD" or "ZRANGE" ? "-MOVED 866 127.0.0.1:1\r\n" : null);
        await using var shop = await StartAsync($"127.0.0.1:{server.Port}");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "redirects to");
    }

    [Fact]
    public async Task Server_ThatDoesNotShowTheShopsKeys_IsNotUsed()
    {
        using var server = new MisbehavingServer(command => command is "ZRANGE" ? "-ERR not today\r\n" : null);
        await using var shop = await StartAsync($"127.0.0.1:{server.Port}");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "keys hold [quoted: ERR not today]");
    }

    /// <summary>A server with one database replies to SELECT 1 as Redis Enterprise does.</summary>
    [Fact]
    public async Task DatabaseNumber_ThatTheServerLacks_IsSaid()
    {
        using var redis = new ConfiguredRedis("--port", "{port}", "--databases", "1");
        await using var shop = await StartAsync($"redis://127.0.0.1:{redis.Port}/1");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "answers, but has no database with that number");
    }

    [Fact]
    public async Task DatabaseNumber_OnARedisCluster_IsSaid()
    {
        using var cluster = await RedisCluster.StartAsync();
        await using var shop = await StartAsync($"redis://127.0.0.1:{cluster.Port}/1");
        await SaysAsync(shop, NotReachable, TestdbStatus.Refused, "answers, but has no database with that number");
    }

    private static Task<ShopHost> StartAsync(string address) => ShopHost.StartAsync(1, ("Clusters:0:Testdb", address));

    /// <summary>The page, the failure and the console say the same.</summary>
    private static async Task SaysAsync(ShopHost shop, HttpStatusCode code, TestdbStatus status, string detail)
    {
        var (first, body, _) = await shop.GetAsync("/");
        await shop.Monitor.UntilAsync(() => shop.Monitor["site-a"] is var health && health.Status == status && health.Detail?.Contains(detail, StringComparison.Ordinal) == true);
        var failure = await Record.ExceptionAsync(() => shop.Site.CallAsync((database, _) => database.StringSetAsync("k", "v"), Ct));

        Assert.Equal(code, first);
        Assert.DoesNotContain($"data-kind=\"{FailureKind.Unexpected}\"", body, StringComparison.Ordinal);
        Assert.Equal((int)code, Assert.IsType<OutageException>(failure).StatusCode);
        var again = await shop.GetAsync("/");
        Assert.Equal(code, again.Status);
        if (shop.Monitor["site-a"].Talks)
        {
            Assert.Contains(detail, WebUtility.HtmlDecode(again.Body), StringComparison.Ordinal);
            Assert.Contains(code == NoAnswer ? "504: gateway timeout" : "500: Redis is failing", again.Body, StringComparison.Ordinal);
        }
    }

    private static async Task IsBackAsync(ShopHost shop)
    {
        await shop.UntilAsync(TestdbStatus.Serving);
        Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);
    }
}
