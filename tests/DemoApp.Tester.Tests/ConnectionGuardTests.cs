using System.Net;
using System.Net.Sockets;
using DemoApp.Tester.Addresses;
using DemoApp.Tester.Processes;
using DemoApp.Tester.Servers;
using Xunit;

namespace DemoApp.Tester.Tests;

public sealed class ConnectionGuardTests
{
    /// <summary>These sockets are only rows of a table. The test's Redis is at port 6379 of <paramref name="listen"/>.</summary>
    [Theory]
    [InlineData("127.0.0.1", "127.0.0.1:6379", false)]
    [InlineData("127.0.0.1", "[::1]:6379", false)]
    [InlineData("127.0.0.2", "[::1]:6379", true)]
    [InlineData("127.0.0.1", "127.0.0.2:6379", true)]
    [InlineData("127.0.0.1", "192.0.2.7:6379", true)]
    [InlineData("0.0.0.0", "127.0.0.2:6379", false)]
    [InlineData("0.0.0.0", "192.0.2.7:6379", true)]
    [InlineData("127.0.0.1", "127.0.0.1:6380", false)]
    [InlineData("127.0.0.1", "192.0.2.7:6380", true)]
    [InlineData("127.0.0.1", "192.0.2.7:26379", false)]
    [InlineData("127.0.0.1", "192.0.2.8:26379", true)]
    [InlineData("127.0.0.1", "192.0.2.7:5432", false)]
    [InlineData("127.0.0.1", "192.0.2.7:7000", true)]
    [InlineData("127.0.0.1", "127.0.0.1:7100", true)]
    [InlineData("127.0.0.1", "192.0.2.8:7000", false)]
    public void Connection_ToAUsualPortOrAReplacedServer_IsForbidden_UnlessItIsTheTestsOrAllowed(
        string listen, string remote, bool isForbidden)
    {
        var guard = new ConnectionGuard(
            new(IPAddress.Parse(listen), [6379]),
            allowed: new([new("localhost", 6380), new("192.0.2.7", 26379)]),
            replaced: new([new("192.0.2.7", 7000), new("localhost", 7100), new("localhost", 6379), new("192.0.2.7", 26379)]));
        var socket = new TcpSocket(IPEndPoint.Parse("192.0.2.1:40000"), IPEndPoint.Parse(remote), IsListening: false, Inode: 1);

        Assert.Equal(isForbidden, guard.IsForbidden(socket, [socket]));
    }

    [Fact]
    public void Client_OfTheApplication_MayHaveThePortOfAReplacedServer()
    {
        var guard = new ConnectionGuard(new(IPAddress.Loopback, []), allowed: new([]), replaced: new([new("127.0.0.1", 40000)]));
        var listener = new TcpSocket(IPEndPoint.Parse("0.0.0.0:5000"), IPEndPoint.Parse("0.0.0.0:0"), IsListening: true, Inode: 1);
        var accepted = new TcpSocket(IPEndPoint.Parse("127.0.0.1:5000"), IPEndPoint.Parse("127.0.0.1:40000"), IsListening: false, Inode: 2);

        Assert.False(guard.IsForbidden(accepted, [listener, accepted]));
    }

    [Theory]
    [InlineData("0100007F:9C40 070200C0:18EB 01", "192.0.2.7:6379")]
    [InlineData("0000000000000000FFFF00000100007F:9C40 0000000000000000FFFF00000100007F:18EB 08", "127.0.0.1:6379")]
    [InlineData("00000000000000000000000001000000:9C40 00000000000000000000000001000000:18EC 01", "[::1]:6380")]
    [InlineData("0100007F:9C40 0100007F:18EB 02", null)]
    public void Row_OfTheKernelsTable_HasItsRemoteAddress_UnlessItIsOnlyAnAttempt(string row, string? remote) =>
        Assert.Equal(remote, TcpTable.Parse($"  12: {row} 00000000:00000000 00:00000000 00000000  1000  0 4711 1")?.Remote.ToString());

    [Theory]
    [InlineData("/usr/bin/redis-server 127.0.0.1:7000\0\0", true)]
    [InlineData("valkey-sentinel *:7000 [sentinel]", true)]
    [InlineData("redis-server ::1:7000", true)]
    [InlineData("redis-server *:17000", false)]
    public void Title_OfAnotherUsersServer_TellsItsPort(string title, bool hasPort) =>
        Assert.Equal(hasPort, RedisProcesses.HasPort(title, 7000));

    [Fact]
    [CiTier]
    public async Task Connection_ToALocalPort_IsForbiddenOnlyIfRedisListensThere()
    {
        var (ct, port, folder) = (TestContext.Current.CancellationToken, FreePort.Next(), Directory.CreateTempSubdirectory("demoapp-own-"));
        try
        {
            await using var redis = new ServerProcess(CondaTools.Find("redis-server"), port, folder.FullName, TimeProvider.System);
            await redis.StartAsync(ct);
            using var other = new TcpListener(IPAddress.Loopback, 0);
            other.Start();
            using TcpClient toRedis = new(), toOther = new();
            await toRedis.ConnectAsync(IPAddress.Loopback, port, ct);
            await toOther.ConnectAsync((IPEndPoint)other.LocalEndpoint, ct);

            Assert.Equal((true, false), (IsForbidden(toRedis), IsForbidden(toOther)));
        }
        finally
        {
            folder.Delete(recursive: true);
        }

        static bool IsForbidden(TcpClient client)
        {
            var (table, inodes) = (TcpTable.Read(), TcpTable.FindSockets(Environment.ProcessId)!);
            var localPort = ((IPEndPoint)client.Client.LocalEndPoint!).Port;
            var socket = table.First(row => inodes.Contains(row.Inode) && row.Local.Port == localPort);
            return new ConnectionGuard(new(IPAddress.Loopback, []), new([]), new([])).IsForbidden(socket, table);
        }
    }
}
