using DemoApp.Tests.Redis.Errors;
using StackExchange.Redis;

namespace DemoApp.Tests.Features.Shop;

/// <summary>Three real Redis servers with a third of the hash slots each.</summary>
internal sealed class RedisCluster : IDisposable
{
    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory();
    private readonly ConfiguredRedis[] nodes;

    private RedisCluster(string password, string endpointType) => nodes =
    [
        .. Enumerable.Range(0, 3).Select(n => new ConfiguredRedis(
            "--port", "{port}", "--cluster-enabled", "yes", "--dir", directory.FullName, "--cluster-config-file", $"node-{n}.conf",
            "--requirepass", password, "--cluster-announce-hostname", "localhost", "--cluster-preferred-endpoint-type", endpointType)
        {
            Password = password,
        }),
    ];

    /// <summary>Any node: it tells a client where the others are.</summary>
    public int Port => nodes[0].Port;

    public static async Task<RedisCluster> StartAsync(string password = "", string endpointType = "ip")
    {
        var cluster = new RedisCluster(password, endpointType);
        await cluster.nodes[0].ExecuteAsync("CLUSTER", "ADDSLOTSRANGE", 0, 5461);
        await cluster.nodes[1].ExecuteAsync("CLUSTER", "ADDSLOTSRANGE", 5462, 10923);
        await cluster.nodes[2].ExecuteAsync("CLUSTER", "ADDSLOTSRANGE", 10924, 16383);
        await cluster.nodes[1].ExecuteAsync("CLUSTER", "MEET", "127.0.0.1", cluster.Port);
        await cluster.nodes[2].ExecuteAsync("CLUSTER", "MEET", "127.0.0.1", cluster.Port);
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
