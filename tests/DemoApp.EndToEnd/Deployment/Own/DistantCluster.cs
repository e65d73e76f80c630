using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using DemoApp.EndToEnd.Running;

namespace DemoApp.EndToEnd.Deployment.Own;

/// <summary>A TCP proxy in front of an API server. It adds 100 ms to every round trip, as a cloud does, and can go offline.</summary>
internal sealed class DistantCluster : IDisposable
{
    private static readonly TimeSpan OneWay = TimeSpan.FromMilliseconds(50);

    private readonly TcpListener listener = new(IPAddress.Loopback, 0);
    private volatile CancellationTokenSource online = new();

    /// <summary>Points the context's cluster in this kubeconfig at a new proxy.</summary>
    public static async Task<DistantCluster> StartAsync(string kubeconfig, string context)
    {
        var cluster =
            (await ConfigAsync("view", "--minify", "-o", "jsonpath={.clusters[0].name} {.clusters[0].cluster.server}")).Split(' ');
        var proxy = new DistantCluster();
        proxy.listener.Start();
        _ = proxy.AcceptAsync(new Uri(cluster[1]).Port);
        await ConfigAsync("set-cluster", cluster[0], $"--server=https://{proxy.listener.LocalEndpoint}");
        return proxy;

        async Task<string> ConfigAsync(params string[] arguments) =>
            (await Tool.RunAsync("kubectl", ["--kubeconfig", kubeconfig, "--context", context, "config", .. arguments])).Succeeded().Output;
    }

    public void GoOffline() => online.Cancel();

    public void GoOnline() => online = new();

    public void Dispose()
    {
        GoOffline();
        listener.Dispose();
    }

    private static async Task ForwardAsync(TcpClient accepted, int port, CancellationToken ct)
    {
        using var client = accepted;
        using var server = new TcpClient { NoDelay = true };
        client.NoDelay = true;
        // TCP's handshake takes a round trip too.
        await Task.Delay(2 * OneWay, TimeProvider.System, ct);
        await server.ConnectAsync(IPAddress.Loopback, port, ct);
        await Task.WhenAny(CopyAsync(client.GetStream(), server.GetStream(), ct), CopyAsync(server.GetStream(), client.GetStream(), ct));
    }

    private static async Task CopyAsync(Stream from, Stream to, CancellationToken ct)
    {
        var inFlight = Channel.CreateUnbounded<(byte[] Bytes, long SentAt)>();
        _ = ReadAsync();
        await foreach (var (bytes, sentAt) in inFlight.Reader.ReadAllAsync(ct))
        {
            if (OneWay - Stopwatch.GetElapsedTime(sentAt) is { Ticks: > 0 } rest)
            {
                await Task.Delay(rest, TimeProvider.System, ct);
            }
            await to.WriteAsync(bytes, ct);
        }

        async Task ReadAsync()
        {
            try
            {
                var buffer = new byte[16 * 1024];
                while (await from.ReadAsync(buffer, ct) is > 0 and var count)
                {
                    inFlight.Writer.TryWrite((buffer[..count], Stopwatch.GetTimestamp()));
                }
            }
            finally
            {
                inFlight.Writer.Complete();
            }
        }
    }

    /// <summary>Ends with an exception when the listener is disposed.</summary>
    private async Task AcceptAsync(int port)
    {
        while (true)
        {
            _ = ForwardAsync(await listener.AcceptTcpClientAsync(), port, online.Token);
        }
    }
}
