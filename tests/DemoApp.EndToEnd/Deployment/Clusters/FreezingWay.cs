using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace DemoApp.EndToEnd.Deployment.Clusters;

/// <summary>A way over TCP on which connections can fall silent: they stay open, and no byte passes any more. New ones are well.</summary>
internal sealed class FreezingWay : IAsyncDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly CancellationTokenSource end = new();
    private readonly ConcurrentBag<Connection> connections = [];
    private readonly int target;
    private readonly Task accepting;

    public FreezingWay(int target)
    {
        this.target = target;
        listener.Start();
        accepting = AcceptAsync();
    }

    public int Port => ((IPEndPoint)listener.LocalEndpoint).Port;

    /// <summary>Freezes every connection on which the client has sent nothing for a while.</summary>
    /// <returns>How many are frozen now.</returns>
    public int FreezeQuiet(TimeSpan quiet)
    {
        foreach (var connection in connections.Where(connection => Stopwatch.GetElapsedTime(connection.Sent) > quiet))
        {
            connection.Frozen = true;
        }
        return connections.Count(connection => connection is { Frozen: true, Ended: false });
    }

    public async ValueTask DisposeAsync()
    {
        await end.CancelAsync();
        await accepting;
        listener.Stop();
        end.Dispose();
    }

    private async Task AcceptAsync()
    {
        var open = new List<Task>();
        try
        {
            while (true)
            {
                open.Add(CarryAsync(await listener.AcceptTcpClientAsync(end.Token)));
            }
        }
        catch (Exception e) when (e is OperationCanceledException or SocketException)
        {
            await Task.WhenAll(open);
        }
    }

    private async Task CarryAsync(TcpClient client)
    {
        var connection = new Connection();
        connections.Add(connection);
        using (client)
        using (var server = new TcpClient())
        {
            try
            {
                await server.ConnectAsync(IPAddress.Loopback, target, end.Token);
                var (near, far) = (client.GetStream(), server.GetStream());
                await Task.WhenAny(PassAsync(near, far, true), PassAsync(far, near, false));
            }
            catch (Exception e) when (e is IOException or SocketException or OperationCanceledException)
            {
                // One side has left.
            }
        }
        connection.Ended = true;

        async Task PassAsync(NetworkStream from, NetworkStream to, bool asks)
        {
            var buffer = new byte[16 * 1024];
            while (await from.ReadAsync(buffer, end.Token) is > 0 and var count)
            {
                connection.Sent = asks ? Stopwatch.GetTimestamp() : connection.Sent;
                if (!connection.Frozen)
                {
                    await to.WriteAsync(buffer.AsMemory(0, count), end.Token);
                }
            }
        }
    }

    private sealed class Connection
    {
        public long Sent { get; set; } = Stopwatch.GetTimestamp();

        public bool Frozen { get; set; }

        public bool Ended { get; set; }
    }
}
