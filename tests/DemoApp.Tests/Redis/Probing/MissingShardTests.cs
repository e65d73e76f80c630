using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using DemoApp.Redis;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Errors;
using DemoApp.Tests.Redis.Routes;
using Xunit;

namespace DemoApp.Tests.Redis.Probing;

/// <summary>The prober notices a missing shard of a real Redis Cluster, without any attendee.</summary>
[CiTier]
public sealed class MissingShardTests
{
    /// <summary>The library connects again after four deadlines, and these tests wait for several such attempts.</summary>
    private static readonly (string, string?) ShortConnect = ("Testdb:Deadline", "2s");

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("yes")]
    [InlineData("no")]
    public async Task StoppedNode_IsAnOutage_UntilItIsBack(string fullCoverage)
    {
        using var cluster = await RedisCluster.StartAsync();
        await cluster.ConfigureAsync("cluster-require-full-coverage", fullCoverage);
        await cluster.ConfigureAsync("cluster-node-timeout", "2000");
        await using var shop = await ShopHost.ServingAsync(cluster.Port, ShortConnect);

        cluster.Nodes[1].Stop();

        await Until.TrueAsync("the open breaker", () => shop.Site.IsBreakerOpen);
        var seen = Follow(shop);
        await Until.SeenAsync(
            "the cluster's verdict", async () => $"{await cluster.Nodes[0].ExecuteAsync("CLUSTER", "NODES")}",
            nodes => nodes.Contains("master,fail ", StringComparison.Ordinal));
        await WaitForCallsAsync(cluster.Nodes[2], "hgetall", 3);
        Assert.Equal(TestdbStatus.Silent, await shop.Site.SampleAsync(Ct));
        Assert.Equal(HttpStatusCode.GatewayTimeout, (await shop.GetAsync("/")).Status);
        Assert.DoesNotContain(TestdbStatus.Serving, seen);

        cluster.Nodes[1].Start();
        await AssertServesAsync(shop);
    }

    /// <param name="stopped">The shop has the address of node 0.</param>
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public async Task Replica_ThatTakesOver_EndsTheOutage(int stopped)
    {
        using var cluster = await RedisCluster.StartAsync();
        var replica = await cluster.AddReplicaAsync(cluster.Nodes[stopped]);
        await using var shop = await ShopHost.ServingAsync(cluster.Port, ShortConnect);

        cluster.Nodes[stopped].Stop();
        await Until.TrueAsync("the open breaker", () => shop.Site.IsBreakerOpen);
        await replica.ExecuteAsync("CLUSTER", "FAILOVER", "TAKEOVER");

        await AssertServesAsync(shop);
    }

    [Fact]
    public async Task DistantCluster_OpensNoBreaker_AndGetsOneReadForEachPrimaryAndSecond()
    {
        using var cluster = await RedisCluster.StartAsync();
        using var ways = new DistantNodes(cluster);
        await ways.AnnounceAsync();
        await using var shop = await ShopHost.ServingAsync(ways.Port);
        var (seen, clock) = (Follow(shop), Stopwatch.StartNew());

        await Task.WhenAll(cluster.Nodes.Select(node => WaitForCallsAsync(node, "hgetall", 14)));

        // Two sites probe, and each may still be making a connection, which also reads.
        Assert.True(clock.Elapsed > TimeSpan.FromSeconds(4), $"{clock.Elapsed}");
        Assert.All(seen, status => Assert.Equal(TestdbStatus.Serving, status));
        Assert.False(shop.Site.IsBreakerOpen);
        // The prober's clock slows down on a busy machine, to a tenth at most.
        Assert.InRange(Assert.NotNull(shop.Site.Health.Latency), DistantNodes.RoundTrip / 10, TimeSpan.MaxValue);
        foreach (var node in cluster.Nodes)
        {
            Assert.Equal(0, (int)await node.ExecuteAsync("DBSIZE"));
        }
    }

    [Fact]
    public async Task SingleServer_GetsNoRead()
    {
        using var server = new ConfiguredRedis("--port", "{port}");
        await using var shop = await ShopHost.ServingAsync(server.Port);

        await WaitForCallsAsync(server, "ping", 40);

        await using var admin = await server.ConnectAsync();
        Assert.Equal(0, CountCalls(await admin.GetServers()[0].InfoRawAsync("commandstats"), "hgetall"));
    }

    private static ConcurrentQueue<TestdbStatus> Follow(ShopHost shop)
    {
        ConcurrentQueue<TestdbStatus> seen = [];
        var monitor = shop.Monitor;
        monitor.Changed += () => seen.Enqueue(monitor["site-a"].Status);
        return seen;
    }

    private static async Task AssertServesAsync(ShopHost shop)
    {
        await shop.UntilAsync(TestdbStatus.Serving);
        for (var attendee = 0; attendee < 16; attendee++)
        {
            shop.Client.DefaultRequestHeaders.Remove("Cookie");
            shop.Client.DefaultRequestHeaders.Add("Cookie", $"cart={attendee:x32}");
            Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);
        }
    }

    private static async Task WaitForCallsAsync(ConfiguredRedis node, string command, int more)
    {
        await using var admin = await node.ConnectAsync();
        var before = await CountAsync();
        await Until.SeenAsync($"{more} more of {command}", CountAsync, calls => calls >= before + more);

        async Task<int> CountAsync() => CountCalls(await admin.GetServers()[0].InfoRawAsync("commandstats"), command);
    }

    /// <summary>A cluster that is down rejects the command, which Redis counts separately.</summary>
    private static int CountCalls(string? statistics, string command) =>
        Regex.Match(statistics!, $@"cmdstat_{command}:calls=(\d+).*rejected_calls=(\d+)").Groups.Values.Skip(1)
            .Sum(count => int.Parse(count.Value, CultureInfo.InvariantCulture));

    /// <summary>Puts a slow network in front of each node.</summary>
    private sealed class DistantNodes(RedisCluster cluster) : IDisposable
    {
        /// <summary>This is longer than Testdb:HedgeAfter, so every PING is late.</summary>
        public static readonly TimeSpan RoundTrip = TimeSpan.FromMilliseconds(250);

        private readonly SpreadingService[] ways = [.. cluster.Nodes.Select(node => new SpreadingService(node.Port) { Delay = RoundTrip })];

        public int Port => ways[0].Port;

        public async Task AnnounceAsync()
        {
            foreach (var (node, way) in cluster.Nodes.Zip(ways))
            {
                await node.ExecuteAsync("CONFIG", "SET", "cluster-announce-port", way.Port);
            }
            await cluster.WaitForNodesAsync(nodes => ways.All(way => nodes.Contains($":{way.Port}@", StringComparison.Ordinal)));
        }

        public void Dispose() => Array.ForEach(ways, way => way.Dispose());
    }
}
