using System.Net;
using System.Net.Sockets;

namespace DemoApp.Bench.Proxies;

/// <summary>Adds a round trip to each request, as the network to another region does.</summary>
internal sealed class DelayProxy : IDisposable
{
    private readonly TcpListener listener = new(IPAddress.Loopback, 0);

    public DelayProxy(int serverPort, TimeSpan roundTrip)
    {
        listener.Start();
        _ = AcceptAsync(serverPort, roundTrip);
    }

    public int Port => ((IPEndPoint)listener.LocalEndpoint).Port;

    public void Dispose() => listener.Dispose();

    private async Task AcceptAsync(int serverPort, TimeSpan roundTrip)
    {
        while (true)
        {
            _ = ForwardAsync(await listener.AcceptTcpClientAsync(), serverPort, roundTrip);
        }
    }

    private static async Task ForwardAsync(TcpClient accepted, int serverPort, TimeSpan roundTrip)
    {
        using var client = accepted;
        using var server = new TcpClient("127.0.0.1", serverPort);
        client.NoDelay = server.NoDelay = true;
        await Task.WhenAny(
            DelayedCopy.RunAsync(client.GetStream(), server.GetStream(), _ => TimeProvider.System.GetUtcNow() + roundTrip),
            server.GetStream().CopyToAsync(client.GetStream()));
    }
}
