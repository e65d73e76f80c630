using System.Diagnostics;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Lab.Database.Tests.Endpoint;

public sealed class ClientTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(RedisProtocol.Resp2)]
    [InlineData(RedisProtocol.Resp3)]
    public async Task StackExchangeRedis_EachProtocol_WritesReadsAndSubscribes(RedisProtocol protocol)
    {
        await using var sites = await Sites.StartAsync(1);
        var db = await sites.ClientAsync(0, protocol);
        var heard = new TaskCompletionSource<string?>();
        await db.Multiplexer.GetSubscriber().SubscribeAsync(RedisChannel.Literal("news"), (_, message) => heard.TrySetResult(message));
        await db.HashSetAsync("h", [new("a", 1), new("b", 2)]);
        await db.SortedSetAddAsync("z", "m", 1.5);
        Assert.Equal(2.75, await db.SortedSetIncrementAsync("z", "m", 1.25));
        Assert.Equal(2, await db.HashLengthAsync("h"));
        var transaction = db.CreateTransaction();
        transaction.AddCondition(Condition.HashEqual("h", "a", 1));
        var incremented = transaction.HashIncrementAsync("h", "a", 41);
        Assert.True(await transaction.ExecuteAsync());
        Assert.Equal(42, await incremented);
        await db.PublishAsync(RedisChannel.Literal("news"), "hello");
        Assert.Equal("hello", await heard.Task.WaitAsync(Until.Timeout, Ct));
    }

    [Fact]
    [CiTier]
    public async Task RedisCli_Commands_AreAnsweredAsByRedis()
    {
        await using var sites = await Sites.StartAsync(2);
        Assert.Equal("OK", await CliAsync(sites[0], "SET", "greeting", "hello world"));
        Assert.Equal("hello world", await CliAsync(sites[0], "GET", "greeting"));
        Assert.Equal("3", await CliAsync(sites[0], "SADD", "s", "a", "b", "c"));
        Assert.Contains("greeting", await CliAsync(sites[0], "--scan"), StringComparison.Ordinal);
        await Until.SeenAsync(
            "the link", () => CliAsync(sites[0], "INFO", "active-active"),
            info => info.Contains("peer0:site=site1,link=up", StringComparison.Ordinal));
        Assert.Contains("# Active-Active", await CliAsync(sites[0], "INFO"), StringComparison.Ordinal);
        Assert.StartsWith("ERR", await CliAsync(sites[0], "WAIT", "1", "0"), StringComparison.Ordinal);
        Assert.Contains("greeting", await CliAsync(sites[0], "-3", "--scan"), StringComparison.Ordinal);
    }

    [Fact]
    [CiTier]
    public async Task Password_IsSet_NothingIsAnsweredBeforeIt()
    {
        var directory = Directory.CreateTempSubdirectory("demoapp-db-");
        await using (var site = Sites.Create("site", directory.FullName, password: "secret"))
        {
            await site.ServeAsync("pod-0", Ct);
            using var client = await RawClient.ConnectAsync(site);
            await client.AskAsync("SET k v", "-NOAUTH Authentication required.\r\n");
            await client.AskAsync("AUTH wrong", "-WRONGPASS invalid username-password pair or user is disabled.\r\n");
            await client.AskAsync("AUTH secret", "+OK\r\n");
            await client.AskAsync("GET k", "$-1\r\n");
            Assert.Equal("PONG", await CliAsync(site, "-3", "-a", "secret", "--no-auth-warning", "PING"));
        }

        directory.Delete(true);
    }

    [Fact]
    public async Task Pop_ThatWaits_GetsWhatAnotherSiteAdds()
    {
        await using var sites = await Sites.StartAsync(2);
        using var waiting = await RawClient.ConnectAsync(sites[0]);
        await waiting.SendAsync("BZPOPMIN z 0\r\n");
        await (await sites.ClientAsync(1)).SortedSetAddAsync("z", "m", 2);
        await waiting.ExpectAsync("*3\r\n$1\r\nz\r\n$1\r\nm\r\n$1\r\n2\r\n");
        await waiting.AskAsync("BZPOPMIN z 0.01", "*-1\r\n");
    }

    [Fact]
    public async Task Client_OfResp3_GetsItsNulls()
    {
        await using var sites = await Sites.StartAsync(1);
        using var client = await RawClient.ConnectAsync(sites[0]);
        await client.SendAsync("HELLO 3\r\nECHO ready\r\n");
        await client.ReadUntilAsync("ready\r\n");
        await client.AskAsync("MGET a b", "*2\r\n_\r\n_\r\n");
        await client.SendAsync("MULTI\r\nMGET a b\r\nEXEC\r\n");
        await client.ExpectAsync("+OK\r\n+QUEUED\r\n*1\r\n*2\r\n_\r\n_\r\n");
    }

    [Fact]
    public async Task Client_ThatListensNoMore_WritesForAllSites()
    {
        await using var sites = await Sites.StartAsync(2);
        using var client = await RawClient.ConnectAsync(sites[0]);
        await client.SendAsync("SUBSCRIBE a b\r\nPSUBSCRIBE c*\r\nUNSUBSCRIBE a\r\nSET k refused\r\nUNSUBSCRIBE\r\nPUNSUBSCRIBE c*\r\nSET k v\r\n");
        Assert.Contains("-ERR", await client.ReadUntilAsync("+OK\r\n"), StringComparison.Ordinal);
        var there = await sites.ClientAsync(1);
        await Until.SeenAsync("the replicated value", () => there.StringGetAsync("k"), value => value == "v");
    }

    private static async Task<string> CliAsync(SiteDatabase site, params string[] args)
    {
        var cli = await Process.RunAndCaptureTextAsync(PathTools.Find("redis-cli"), ["-p", $"{site.EndPoint.Port}", .. args], Ct);
        return cli.StandardOutput.Trim();
    }
}
