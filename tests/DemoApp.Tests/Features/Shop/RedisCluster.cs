using DemoApp.Tests.Redis.Errors;
using StackExchange.Redis;

namespace DemoApp.Tests.Features.Shop;

/// <summary>Two real Redis servers with half of the hash slots each.</summary>
internal sealed class RedisCluster : IDisposable
{
    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory();
    private readonly ConfiguredRedis[] nodes;

    private RedisCluster() => nodes =
        [.. Enumerable.Range(0, 2).Select(n => new ConfiguredRedis(
            "--port", "{port}", "--cluster-enabled", "yes", "--dir", directory.FullName, "--cluster-config-file", $"node-{n}.conf"))];

    /// <summary>Any node: it tells a client where the others are.</summary>
    public int Port => nodes[0].Port;

    public static async Task<RedisCluster> StartAsync()
    {
        var cluster = new RedisCluster();
        await cluster.nodes[0].ExecuteAsync("CLUSTER", "ADDSLOTSRANGE", 0, 8191);
        await cluster.nodes[1].ExecuteAsync("CLUSTER", "ADDSLOTSRANGE", 8192, 16383);
        await cluster.nodes[0].ExecuteAsync("CLUSTER", "MEET", "127.0.0.1", cluster.nodes[1].Port);
        foreach (var node in cluster.nodes)
        {
            await Until.TrueAsync(
                "a working cluster",
                async () => $"{await node.ExecuteAsync("CLUSTER", "INFO")}".Contains("cluster_state:ok", StringComparison.Ordinal));
        }
        return cluster;
    }

    public Task<ConnectionMultiplexer> ConnectAsync() => ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{Port}");

    public void Dispose()
    {
        Array.ForEach(nodes, node => node.Dispose());
        directory.Delete(recursive: true);
    }
}
