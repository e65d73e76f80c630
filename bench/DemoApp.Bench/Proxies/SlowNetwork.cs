using System.Net;
using System.Net.Sockets;

namespace DemoApp.Bench.Proxies;

/// <summary>
/// A crowded Wi-Fi between one phone and an HTTP server. A round trip takes 150 ms, a new connection takes one more, and all downloads
/// share 1.6 Mbit/s. It counts the requests, which includes those of workers.
/// </summary>
internal sealed class SlowNetwork : IDisposable
{
    private const double BytesPerSecond = 200_000;
    private static readonly TimeSpan RoundTrip = TimeSpan.FromMilliseconds(150);
    private static readonly TimeProvider Time = TimeProvider.System;

    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private readonly Lock gate = new();
    private DateTimeOffset downloadsEndAt;
    private int requests;

    public SlowNetwork(int serverPort)
    {
        listener.Start();
        _ = AcceptAsync(serverPort);
    }

    public int Port => ((IPEndPoint)listener.LocalEndpoint).Port;

    /// <summary>Returns the number of requests since the last call.</summary>
    public int TakeRequests() => Interlocked.Exchange(ref requests, 0);

    public void Dispose() => listener.Dispose();

    private static DateTimeOffset Later(DateTimeOffset one, DateTimeOffset other) => one > other ? one : other;

    private async Task AcceptAsync(int serverPort)
    {
        while (true)
        {
            _ = ForwardAsync(await listener.AcceptTcpClientAsync(), serverPort);
        }
    }

    private async Task ForwardAsync(TcpClient accepted, int serverPort)
    {
        var connectedAt = Time.GetUtcNow() + RoundTrip;
        using var phone = accepted;
        using var server = new TcpClient("127.0.0.1", serverPort);
        phone.NoDelay = server.NoDelay = true;
        await Task.WhenAny(
            DelayedCopy.RunAsync(phone.GetStream(), server.GetStream(), Upload),
            DelayedCopy.RunAsync(server.GetStream(), phone.GetStream(), Download));

        DateTimeOffset Upload(byte[] bytes)
        {
            if (bytes.AsSpan().StartsWith("GET "u8) || bytes.AsSpan().StartsWith("POST "u8))
            {
                Interlocked.Increment(ref requests);
            }
            return Later(connectedAt, Time.GetUtcNow()) + (RoundTrip / 2);
        }
    }

    private DateTimeOffset Download(byte[] bytes)
    {
        lock (gate)
        {
            downloadsEndAt = Later(downloadsEndAt, Time.GetUtcNow()) + TimeSpan.FromSeconds(bytes.Length / BytesPerSecond);
            return downloadsEndAt + (RoundTrip / 2);
        }
    }
}
