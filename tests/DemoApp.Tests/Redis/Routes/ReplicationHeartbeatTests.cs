using DemoApp.Redis.Routes;
using DemoApp.Tests.Features.Shop;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Redis.Routes;

/// <summary>The test carries the messages from one database to another, as the links of their shards would.</summary>
public sealed class ReplicationHeartbeatTests
{
    [Theory]
    [InlineData(16, true)]
    [InlineData(15, false)]
    [InlineData(1, false)]
    public async Task Heartbeat_Arrives_OnlyIfEveryShardReplicates(int liveShards, bool arrives)
    {
        await using IShopDatabase source = await TestdbServer.StartAsync(), target = await TestdbServer.StartAsync();
        await using ConnectionMultiplexer from = await source.ConnectAsync(), to = await target.ConnectAsync();
        var links = await Task.WhenAll(
            ReplicationHeartbeat.Channels[..liveShards].Select(channel => from.GetSubscriber().SubscribeAsync(channel)));
        var (clock, limit, ct) = (new TestClock(), TimeSpan.FromSeconds(1), TestContext.Current.CancellationToken);

        var heartbeat = new ReplicationHeartbeat(clock).ArrivesAsync(from.GetDatabase(), to.GetDatabase(), limit, ct);
        foreach (var link in links)
        {
            await to.GetDatabase().PublishAsync(link.Channel, (await link.ReadAsync(ct)).Message);
        }
        await to.GetSubscriber().PingAsync();
        await Until.TrueAsync("the verdict", () =>
        {
            // The clock stands still for a heartbeat that must arrive, so a slow machine cannot make it late.
            clock.Advance(arrives ? TimeSpan.Zero : limit / 10);
            return heartbeat.IsCompleted;
        });

        Assert.Equal(arrives, await heartbeat);
    }
}
