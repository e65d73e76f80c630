using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Tunnels;
using DemoApp.Redis.Connections;
using Xunit;

namespace DemoApp.Tests.Kubernetes.Tunnels;

/// <summary>The test is the node's end of the WebSocket, so that it sees when the tunnel closes that.</summary>
public sealed class ServiceTunnelTests
{
    private const string Containerd = "error forwarding port 11069 to pod 22b8, uid : failed to execute portforward in network namespace "
        + "\"/var/run/netns/cni-0770\": failed to connect to localhost:11069 inside namespace \"22b8\", "
        + "IPv4: dial tcp4 127.0.0.1:11069: connect: connection refused IPv6 dial tcp6";

    private readonly TestClock clock = new();

    [Theory(Timeout = 60_000)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Connection_CarriesOnlyData_AndIsClosedWithItsClientOrOnceItsPodHasTerminated(bool podLeaves)
    {
        var ct = TestContext.Current.CancellationToken;
        using var node = new TcpListener(IPAddress.Loopback, 0);
        node.Start();
        using var toNode = new TcpClient();
        await toNode.ConnectAsync((IPEndPoint)node.LocalEndpoint, ct);
        using var accepted = await node.AcceptTcpClientAsync(ct);
        using var pod = WebSocket.CreateFromStream(accepted.GetStream(), new() { IsServer = true });
        var isOpen = false;
        using var tunnel = new ServiceTunnel(
            (_, _) =>
            {
                isOpen = true;
                return Task.FromResult(WebSocket.CreateFromStream(toNode.GetStream(), new()));
            },
            clock);
        tunnel.SetPods([], terminating: [new("rec-0", 11069)]);
        _ = tunnel.RunAsync(ct);
        await using var client = await OpenAsync(tunnel, ct);

        var (sent, received) = (new byte[50_000], new byte[50_000]);
        new Random(1).NextBytes(sent);
        await Until.TrueAsync("the port-forward", () => isOpen);
        tunnel.SetPods([new("rec-1", 11069)], terminating: [new("rec-0", 11069)]);
        foreach (var message in (byte[][])[[0, 0x3d, 0x2b], [1, 0x3d, 0x2b], [0], [0, .. sent]])
        {
            await pod.SendAsync(message, WebSocketMessageType.Binary, endOfMessage: true, ct);
        }
        await client.ReadExactlyAsync(received, ct);
        if (podLeaves)
        {
            tunnel.SetPods([new("rec-1", 11069)]);
        }
        else
        {
            client.Close();
        }

        Assert.Equal(sent, received);
        await Assert.ThrowsAsync<WebSocketException>(() => pod.ReceiveAsync(received, ct));
    }

    [Theory(Timeout = 60_000)]
    [InlineData("error forwarding port 11069 to pod 3f2a: connect: connection refused")]
    [InlineData($"{Containerd}: address localhost: no suitable address found ")]
    [InlineData($"{Containerd} [::1]:11069: connect: connection refused ")]
    public async Task Failure_PassesOnToTheNextPod_WhoseRefusalIsNoBrokenTunnel(string answer)
    {
        var ct = TestContext.Current.CancellationToken;
        using var frames = new MemoryStream();
        using var node = WebSocket.CreateFromStream(frames, new() { IsServer = true });
        byte[] error = [1, 0x3d, 0x2b, .. Encoding.UTF8.GetBytes(answer)];
        await node.SendAsync(error, WebSocketMessageType.Binary, endOfMessage: true, ct);
        using var tunnel = new ServiceTunnel(
            (target, _) => target.Pod == "rec-0"
                ? throw new ApiAnswerException("no route to the node")
                : Task.FromResult(WebSocket.CreateFromStream(new MemoryStream(frames.ToArray()), new())),
            clock);
        tunnel.SetPods([new("rec-0", 11069), new("rec-1", 11069)], terminating: [new("rec-2", 11069)]);
        _ = tunnel.RunAsync(ct);

        Assert.Equal(("no route to the node", null), await ConnectAsync(tunnel, ct));
        const string Refusal = "the node reports for rec-1:11069: a refused or reset connection [quoted: connection refused]";
        Assert.Equal((null, Refusal), await ConnectAsync(tunnel, ct));
    }

    [Fact(Timeout = 60_000)]
    public async Task Pod_ThatTheKubeletHasForgotten_IsNoBrokenTunnel()
    {
        var ct = TestContext.Current.CancellationToken;
        using var tunnel = new ServiceTunnel((_, _) => throw new ApiAnswerException("pod not found") { NotFound = true }, clock);
        tunnel.SetPods([], terminating: [new("rec-0", 11069)]);
        _ = tunnel.RunAsync(ct);

        Assert.Equal((null, "the node reports for rec-0:11069: pod not found"), await ConnectAsync(tunnel, ct));
    }

    [Theory(Timeout = 60_000)]
    [InlineData(true, null)]
    [InlineData(false, "it did not open")]
    public async Task PortForward_ThatIsSlowToOpen_BreaksTheTunnelOnlyIfNoOtherOneOpens(bool anotherOpens, string? error)
    {
        var ct = TestContext.Current.CancellationToken;
        var (slow, asked) = (new TaskCompletionSource<WebSocket>(), new ConcurrentQueue<string>());
        using var tunnel = new ServiceTunnel(
            (target, _) =>
            {
                asked.Enqueue(target.Pod);
                return target.Pod == "rec-0" ? slow.Task : Task.FromResult(WebSocket.CreateFromStream(new MemoryStream(), new()));
            },
            clock);
        tunnel.SetPods([new("rec-0", 11069), new("rec-1", 11069)]);
        _ = tunnel.RunAsync(ct);

        var first = ConnectAsync(tunnel, ct);
        await Until.TrueAsync("the first port-forward", () => !asked.IsEmpty);
        clock.Advance(TimeSpan.FromSeconds(2));
        await Until.SeenAsync("the delay", () => tunnel.Delay, delay => delay == "the port-forward to rec-0 is slow to open");
        Assert.Equal((null, null), (tunnel.Error, tunnel.Refusal));
        tunnel.SetPods([new("rec-0", 11069), new("rec-1", 11069)]);
        Assert.Equal("the port-forward to rec-0 is slow to open", tunnel.Delay);
        if (anotherOpens)
        {
            await ConnectAsync(tunnel, ct);
            Assert.Equal(("rec-1", null), (asked.Last(), tunnel.Delay));
        }
        slow.SetException(new ApiAnswerException("it did not open"));

        Assert.Equal((error, null), await first);
    }

    [Theory(Timeout = 60_000)]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Problem_StaysWithItsPod_AndIsNotInheritedByTheNextOfThatName(bool isRefusal)
    {
        var ct = TestContext.Current.CancellationToken;
        using var tunnel = new ServiceTunnel((_, _) => throw new ApiAnswerException("no") { NotFound = isRefusal }, clock);
        tunnel.SetPods([new("rec-0", 11069)]);
        _ = tunnel.RunAsync(ct);
        await ConnectAsync(tunnel, ct);

        tunnel.SetPods([new("rec-0", 11069), new("rec-1", 11069)]);
        Assert.NotNull(isRefusal ? tunnel.Refusal : tunnel.Error);

        tunnel.SetPods([new("rec-1", 11069)]);
        tunnel.SetPods([new("rec-0", 11069), new("rec-1", 11069)]);
        Assert.Null(tunnel.Refusal);
        Assert.Null(tunnel.Error);
    }

    [Fact]
    public void Socket_IsClosedToOtherAccounts_AndIsRemovedWithItsTunnel()
    {
        var tunnel = new ServiceTunnel((_, _) => throw new ApiAnswerException("no"), clock);
        var folder = Path.GetDirectoryName($"{tunnel.Endpoint}")!;

        // On Windows, the temporary folder is inside the user's profile.
        if (!OperatingSystem.IsWindows())
        {
            Assert.Equal(UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute, File.GetUnixFileMode(folder));
        }
        tunnel.Dispose();

        Assert.False(Directory.Exists(folder));
    }

    private static async Task<NetworkStream> OpenAsync(ServiceTunnel tunnel, CancellationToken ct)
    {
        var socket = RawSockets.Create(tunnel.Endpoint);
        await socket.ConnectAsync(tunnel.Endpoint, ct);
        return new(socket, ownsSocket: true);
    }

    /// <returns>What the tunnel says once it has closed the connection.</returns>
    private static async Task<(string? Error, string? Refusal)> ConnectAsync(ServiceTunnel tunnel, CancellationToken ct)
    {
        await using var client = await OpenAsync(tunnel, ct);
        await client.CopyToAsync(Stream.Null, ct).ConfigureAwait(
            ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        return (tunnel.Error, tunnel.Refusal);
    }
}
