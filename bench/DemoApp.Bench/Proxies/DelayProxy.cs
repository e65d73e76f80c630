using System.Net;
using System.Net.Sockets;

namespace DemoApp.Bench.Proxies;

/// <summary>
/// Holds each read from a client for 1 ms, as the network to a database does. Loopback would hide the cost of a round trip.
/// </summary>
internal sealed class DelayProxy : IDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);

    public DelayProxy(int serverPort)
    {
        listener.Start();
        _ = AcceptAsync(serverPort);
    }

    public int Port => ((IPEndPoint)listener.LocalEndpoint).Port;

    public void Dispose() => listener.Dispose();

    private async Task AcceptAsync(int serverPort)
    {
        while (true)
        {
            var client = await listener.AcceptTcpClientAsync();
            _ = Task.Factory.StartNew(() => Forward(client, serverPort), TaskCreationOptions.LongRunning);
        }
    }

    private static void Forward(TcpClient accepted, int serverPort)
    {
        using var client = accepted;
        using var server = new TcpClient("127.0.0.1", serverPort);
        client.NoDelay = server.NoDelay = true;
        _ = server.GetStream().CopyToAsync(client.GetStream());
        var buffer = new byte[256 * 1024];
        while (client.GetStream().Read(buffer) is > 0 and var length)
        {
#pragma warning disable RS0030 // Timers are too coarse for one millisecond.
            Thread.Sleep(1);
#pragma warning restore RS0030
            server.GetStream().Write(buffer, 0, length);
        }
    }
}
