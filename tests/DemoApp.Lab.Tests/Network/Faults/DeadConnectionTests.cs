using System.Net;
using System.Net.Sockets;
using DemoApp.Lab.Network.Faults;
using Xunit;

namespace DemoApp.Lab.Tests.Network.Faults;

[CiTier]
public sealed class DeadConnectionTests
{
    private const int IpProtoTcp = 6;
    private const int TcpUserTimeout = 18;
    private const int TcpRepair = 19;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Kill_ResetsTheServersSide_WhileTheClientHearsNothing_AndNewConnectionsWork(bool dropPackets)
    {
        SkipIfUnavailable(dropPackets);
        await using var way = new FaultyWay();
        var (client, server) = await way.ConnectAsync();

        // The cut holds this reply back, and its end would deliver it.
        way.Traffic.Set(TrafficFault.None, FaultyWay.Cut);
        await FaultyWay.SendAsync(server, "late");
        Assert.Equal(dropPackets, await way.Traffic.Connections.KillAsync(dropPackets));
        way.Traffic.Set(TrafficFault.None, TrafficFault.None);
        await FaultyWay.SendAsync(client, "lost");
        client.Shutdown(SocketShutdown.Send);

        Assert.Equal("reset", await FaultyWay.ReceiveAsync(server));
        await AssertNewConnectionWorksAsync(way);
        way.Traffic.MarkPodDeleted();
        Assert.False(HearsAnything(client));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task TcpUserTimeoutAndKeepalive_FireOnlyIfPacketsAreDropped(bool dropPackets)
    {
        Assert.SkipUnless(OperatingSystem.IsLinux(), "TCP_USER_TIMEOUT is an option of Linux.");
        SkipIfUnavailable(dropPackets);
        await using var way = new FaultyWay();
        using var sender = (await way.ConnectAsync()).Client;
        using var idle = (await way.ConnectAsync()).Client;
        sender.SetRawSocketOption(IpProtoTcp, TcpUserTimeout, BitConverter.GetBytes(300));
        idle.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveTime, 1);
        idle.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveInterval, 1);
        idle.SetSocketOption(SocketOptionLevel.Tcp, SocketOptionName.TcpKeepAliveRetryCount, 1);
        idle.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);

        await way.Traffic.Connections.KillAsync(dropPackets);
        await FaultyWay.SendAsync(sender, "PING");

        if (dropPackets)
        {
            Assert.Equal([SocketError.TimedOut, SocketError.TimedOut], await Task.WhenAll(ErrorAsync(sender), ErrorAsync(idle)));
        }
        else
        {
            Assert.False(idle.Poll(TimeSpan.FromSeconds(2.5), SelectMode.SelectRead));
            Assert.False(HearsAnything(sender));
        }
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task NewConnection_FromThePortOfADeadOne_Works(bool dropPackets)
    {
        Assert.SkipUnless(HasNetAdmin(), "The client must vanish without a packet, which needs CAP_NET_ADMIN.");
        await using var way = new FaultyWay();
        var client = (await way.ConnectAsync()).Client;
        var port = client.LocalEndPoint;
        await way.Traffic.Connections.KillAsync(dropPackets);

        // In repair mode, the socket closes as it does when the kernel gives up retransmitting its FIN.
        client.SetRawSocketOption(IpProtoTcp, TcpRepair, BitConverter.GetBytes(1));
        client.Dispose();

        await AssertNewConnectionWorksAsync(way, port).WaitAsync(Until.Timeout, Ct);
    }

    [Fact]
    public async Task Address_ThatIsDisposed_ResetsItsDeadConnections()
    {
        var way = new FaultyWay();
        using var client = (await way.ConnectAsync()).Client;
        await way.Traffic.Connections.KillAsync(PacketFilter.IsAvailable());

        await way.DisposeAsync();

        Assert.Equal(SocketError.ConnectionReset, await ErrorAsync(client));
    }

    [Fact]
    public async Task DeadSockets_AreReleased_ByCountAndByAge()
    {
        var time = new TestClock();
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        using var dead = new DeadSockets(time, maxCount: 2);
        var (clients, held) = (new List<Socket>(), new List<Socket>());
        for (var i = 0; i < 3; i++)
        {
            clients.Add(new(SocketType.Stream, ProtocolType.Tcp));
            await clients[i].ConnectAsync(listener.LocalEndpoint, Ct);
            held.Add(await listener.AcceptSocketAsync(Ct));
            time.Advance(TimeSpan.FromMinutes(1));
            dead.Add(held[i]);
        }

        Assert.Equal([true, false, false], held.Select(socket => socket.SafeHandle.IsClosed));
        time.Advance(DeadSockets.Lifetime - TimeSpan.FromMinutes(1));
        Assert.Equal([true, true, false], held.Select(socket => socket.SafeHandle.IsClosed));
        time.Advance(TimeSpan.FromMinutes(1));
        Assert.True(held[2].SafeHandle.IsClosed);

        if (HasNetAdmin())
        {
            Assert.False(HearsAnything(clients[2]));
            await FaultyWay.SendAsync(clients[2], "PING");
        }
        Assert.Equal(SocketError.ConnectionReset, await ErrorAsync(clients[2]));
        clients.ForEach(client => client.Dispose());
    }

    private static void SkipIfUnavailable(bool dropPackets) =>
        Assert.SkipWhen(dropPackets && !PacketFilter.IsAvailable(), "This process may not attach a filter to a TCP socket.");

    /// <summary>CAP_NET_ADMIN is bit 12 of the effective capabilities; see capabilities(7).</summary>
    private static bool HasNetAdmin() => OperatingSystem.IsLinux() && File.ReadLines("/proc/self/status").Any(
        line => line.Split('\t') is ["CapEff:", var mask] && (Convert.ToInt64(mask, 16) & (1 << 12)) != 0);

    /// <summary>Data, a FIN and a reset all make a socket readable.</summary>
    private static bool HearsAnything(Socket client) => client.Poll(TimeSpan.FromMilliseconds(100), SelectMode.SelectRead);

    private static async Task<SocketError> ErrorAsync(Socket client) => (await Assert.ThrowsAsync<SocketException>(
        () => client.ReceiveAsync(new byte[1], Ct).AsTask().WaitAsync(Until.Timeout, Ct))).SocketErrorCode;

    private static async Task AssertNewConnectionWorksAsync(FaultyWay way, EndPoint? from = null)
    {
        var (client, server) = await way.ConnectAsync(from);
        await FaultyWay.SendAsync(client, "PING");
        Assert.Equal("PING", await FaultyWay.ReceiveAsync(server));
        await FaultyWay.SendAsync(server, "PONG");
        Assert.Equal("PONG", await FaultyWay.ReceiveAsync(client));
    }
}
