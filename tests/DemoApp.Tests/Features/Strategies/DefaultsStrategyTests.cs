using System.Net;
using System.Net.Sockets;
using DemoApp.Features.Strategies;
using DemoApp.Redis.Connections;
using DemoApp.Tests.Features.Shop;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Strategies;

[CiTier]
public sealed class DefaultsStrategyTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Request_WhileTheClientReconnectsToASilentDatabase_TimesOut()
    {
        using var redis = new RedisServer();
        await using var client = new DefaultsStrategy(new($"127.0.0.1:{redis.Port}", AccessFiles.None) { Keys = KeyOwnership.Ours });
        await client.AskAsync(Ct);
        redis.Stop();
        using var silent = new TcpListener(IPAddress.Loopback, redis.Port);
        silent.Start();
        using var reconnect = await silent.AcceptSocketAsync(Ct);

        await Assert.ThrowsAsync<RedisConnectionException>(() => client.AskAsync(Ct).WaitAsync(Until.Timeout, Ct));
    }
}
