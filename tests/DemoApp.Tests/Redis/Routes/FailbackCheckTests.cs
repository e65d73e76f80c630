using DemoApp.Redis.Routes;
using DemoApp.Tests.Features.Operations.FailureMatrix;
using Microsoft.Extensions.Logging.Abstractions;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.Tests.Redis.Routes;

[CiTier]
public sealed class FailbackCheckTests
{
    /// <summary>The client's options make the lab's two databases look like ones that replicate only a part.</summary>
    [Fact]
    public async Task Database_IsCaughtUp_OnlyIfItTakesWrites_AndMessagesArrive()
    {
        await using var lab = await TestLab.StartAsync();
        await using var theirs = await ConnectionMultiplexer.ConnectAsync($"{lab.Addresses.Clusters[1].Testdb}");

        Assert.True(await CheckAsync("", TimeSpan.FromSeconds(30)));
        Assert.False(await CheckAsync(",channelPrefix=elsewhere", TimeSpan.FromMilliseconds(500)));
        await Assert.ThrowsAsync<RedisCommandException>(() => CheckAsync(",$SET=,$SETEX=,$PSETEX=", TimeSpan.FromSeconds(30)));

        async Task<bool> CheckAsync(string options, TimeSpan maxLag)
        {
            await using var mine = await ConnectionMultiplexer.ConnectAsync($"{lab.Addresses.Clusters[0].Testdb}{options}");
            return await new FailbackCheck(maxLag, TimeProvider.System, NullLogger.Instance)
                .IsCaughtUpAsync(mine.GetDatabase(), theirs.GetDatabase(), TestContext.Current.CancellationToken);
        }
    }
}
