using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Probing;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Errors;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Redis;

/// <summary>A connect never waits for a port that has refused it, although StackExchange.Redis would.</summary>
public sealed class ConnectTests
{
    [Fact]
    public async Task Port_ThatRefuses_IsNotTakenForSilence()
    {
        var failure = await ConnectAsync(FreePort.Next());

        Assert.Equal((TestdbStatus.Refused, "no connection"), (failure?.Status, failure?.Detail));
    }

    [Fact]
    [CiTier]
    public async Task Cluster_WithADeadReplica_Connects()
    {
        using var cluster = await RedisCluster.StartAsync();
        (await cluster.AddReplicaAsync(cluster.Nodes[1])).Stop();

        Assert.Null(await ConnectAsync(cluster.Port));
    }

    [Fact]
    [CiTier]
    public async Task Handshake_SendsNothing_ThatTheShopsAclRefuses()
    {
        using var redis = new ConfiguredRedis("--port", "{port}");
        await redis.ExecuteAsync("ACL", "SETUSER", "shop", "on", ">secret", "~shop:*", "+@read", "+@write", "+@connection", "+info");

        Assert.Null(await ConnectAsync(redis.Port, ",user=shop,password=secret"));

        Assert.Equal(0, (await redis.ExecuteAsync("ACL", "LOG")).Length);
    }

    private static async Task<PingResult?> ConnectAsync(int port, string credentials = "")
    {
        var access = new TestdbAccess($"127.0.0.1:{port}{credentials}", AccessFiles.None);
        var options = new TestdbOptions { Deadline = TimeSpan.FromSeconds(20) };
        await using var connection = new TestdbConnection(access, maxRejections: 1, options, TimeProvider.System, NullLogger.Instance);
        return await connection.ReplaceAsync(TestContext.Current.CancellationToken);
    }
}
