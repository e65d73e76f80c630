using System.Net;
using System.Net.Sockets;
using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Routes;
using DemoApp.Tests.Features.Shop;
using DemoApp.Tests.Redis.Errors;
using Xunit;

namespace DemoApp.Tests.Redis.Access;

/// <summary>A real server with the cluster API announces another address than the one at which the shop reaches it.</summary>
public sealed class AnnouncedAddressTests
{
    [Theory]
    [InlineData("10.0.0.1:6379,password=secret", null)]
    [InlineData("redis://:secret@10.0.0.1", null)]
    [InlineData("rediss://:secret@10.0.0.1", null)]
    [InlineData("10.0.0.1:6379", "secret")]
    public async Task Password_ThroughAPortForward_GoesOnlyToTheGivenAddress(string address, string? fromRedb)
    {
        var access = SiteSettings
            .ToSite(new("Clusters:0") { Testdb = address, PortForward = true, TestdbNodes = [IPNetwork.Parse("10.0.0.0/8")] }).Access;
        access.SetRedbInfo(new(null, fromRedb, false));

        var endpoint = await access.Read().Tunnel!
            .GetSocketConnectEndpointAsync(IPEndPoint.Parse("10.244.7.7:6379"), TestContext.Current.CancellationToken);

        Assert.Equal("10.0.0.1:6379", $"{endpoint}");
    }

    [Theory]
    [InlineData("down", false)]
    [InlineData("redirects down", true)]
    [InlineData("redirects loads", true)]
    [InlineData("redirects serves", false)]
    [InlineData("redirects serves down", false)]
    public async Task Password_GoesToAnotherNode_IfTheGivenOneLastRedirected(string history, bool goesThere)
    {
        using var given = new MisbehavingServer(_ => null);
        var settings = new TestdbAccess($"127.0.0.1:{given.Port},password=secret,connectTimeout=120000", AccessFiles.None).Read();
        var (other, chosen) = (IPEndPoint.Parse("127.0.0.1:1"), default(EndPoint));
        var tunnel = new GivenAddressTunnel(settings, nodes: null) { RecheckTimeout = Until.Timeout };

        foreach (var step in history.Split(' '))
        {
            given.Reply = _ => step switch
            {
                "redirects" => $"-MOVED 866 {other}\r\n",
                "loads" => "-LOADING\r\n",
                "serves" => "*0\r\n",
                _ => throw new IOException("The server closes the connection."),
            };
            chosen = await tunnel.GetSocketConnectEndpointAsync(other, TestContext.Current.CancellationToken);
        }

        Assert.Equal(goesThere ? other : settings.EndPoints[0], chosen);
    }

    [Fact]
    [CiTier]
    public async Task Cluster_WhoseUserMayNotListItsNodes_IsServedThroughRedirects()
    {
        using var cluster = await RedisCluster.StartAsync();
        await AllowAsync("on", ">secret", "~shop:*", "+@read", "+@write", "+@connection", "+info");
        await using var shop = await ShopHost.StartAsync(
            cluster.Port, ("Clusters:0:Testdb", $"redis://shop:secret@127.0.0.1:{cluster.Port}"));

        await shop.UntilAsync(TestdbStatus.Serving);
        Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);

        Task AllowAsync(params string[] rules) =>
            Task.WhenAll(cluster.Nodes.Select(node => node.ExecuteAsync("ACL", ["SETUSER", "shop", .. rules])));
    }

    [Theory]
    [CiTier]
    [InlineData(null, false)]
    [InlineData("10.0.0.0/8", false)]
    [InlineData("10.0.0.0/8, 127.0.0.1/32", true)]
    public async Task Password_OfAServerWithEveryKey_GoesThereOnlyIfTheUserNamesItsNetwork(string? nodes, bool goesThere)
    {
        using var stranger = new TcpListener(IPAddress.Loopback, 0);
        stranger.Start();
        var folder = Directory.CreateTempSubdirectory();
        using var redis = new ConfiguredRedis(
            "--port", "{port}", "--cluster-enabled", "yes", "--dir", folder.FullName, "--requirepass", "secret",
            "--cluster-announce-ip", "127.0.0.1", "--cluster-announce-port", $"{((IPEndPoint)stranger.LocalEndpoint).Port}")
        {
            Password = "secret",
        };
        await SendAsync("cluster", "addslotsrange", "0", "16383");
        await Until.TrueAsync(
            "a working cluster", async () => (await SendAsync("cluster", "info")).Contains(":ok", StringComparison.Ordinal));

        await using var shop = await ShopHost.StartAsync(
            redis.Port, ("Clusters:0:Testdb", $"127.0.0.1:{redis.Port},password=secret"), ("Clusters:0:TestdbNodes", nodes));

        await Until.TrueAsync("a page or a call", async () => stranger.Pending() || (await shop.GetAsync("/")).Status == HttpStatusCode.OK);
        Assert.Equal(goesThere, stranger.Pending());
        folder.Delete(recursive: true);

        // The library would follow the announced address.
        async Task<string> SendAsync(params string[] command)
        {
            using var client = new TcpClient();
            await client.ConnectAsync(IPAddress.Loopback, redis.Port, TestContext.Current.CancellationToken);
            var request = System.Text.Encoding.ASCII.GetBytes($"AUTH secret\r\n{string.Join(' ', command)}\r\nQUIT\r\n");
            await client.GetStream().WriteAsync(request, TestContext.Current.CancellationToken);
            using var reader = new StreamReader(client.GetStream());
            return await reader.ReadToEndAsync(TestContext.Current.CancellationToken);
        }
    }

    [Fact]
    [CiTier]
    public async Task Heartbeat_HasAChannelInEachSixteenthOfTheHashSlots()
    {
        using var cluster = await RedisCluster.StartAsync();
        await using var client = await cluster.ConnectAsync();

        var slots = ReplicationHeartbeat.Channels.Select(channel => client.GetHashSlot($"{channel}")).ToArray();

        Assert.Equal((16, 16), (slots.DistinctBy(slot => slot / 1024).Count(), slots.DistinctBy(slot => slot % 4096 / 256).Count()));
    }

    [Theory]
    [CiTier]
    [InlineData("ip")]
    [InlineData("hostname")]
    public async Task Cluster_WithAPassword_ServesUnlessTestdbNodesLeavesOutItsNodes(string endpointType)
    {
        using var cluster = await RedisCluster.StartAsync("secret", endpointType);
        foreach (var nodes in new[] { null, "127.0.0.0/8" })
        {
            await using var shop = await StartAsync(nodes);
            await shop.UntilAsync(TestdbStatus.Serving);
            Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);
            Assert.Equal(HttpStatusCode.OK, (await shop.GetAsync("/")).Status);
        }

        // No request is needed to find that the shop cannot use the database.
        await using var restricted = await StartAsync("10.0.0.0/8");
        await restricted.UntilAsync(TestdbStatus.Refused);
        Assert.Contains("TestdbNodes", (await restricted.GetAsync("/")).Body, StringComparison.Ordinal);

        Task<ShopHost> StartAsync(string? nodes) => ShopHost.StartAsync(
            cluster.Port, ("Clusters:0:Testdb", $"redis://:secret@127.0.0.1:{cluster.Port}"), ("Clusters:0:TestdbNodes", nodes));
    }
}
