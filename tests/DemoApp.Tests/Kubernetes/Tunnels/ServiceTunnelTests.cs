using System.Net;
using System.Net.Sockets;
using System.Net.WebSockets;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Tunnels;
using Xunit;

namespace DemoApp.Tests.Kubernetes.Tunnels;

/// <summary>The test is the node's end of the WebSocket, so that it sees when the tunnel closes that.</summary>
public sealed class ServiceTunnelTests
{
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
        using var tunnel = new ServiceTunnel((_, _) =>
        {
            isOpen = true;
            return Task.FromResult(WebSocket.CreateFromStream(toNode.GetStream(), new()));
        });
        tunnel.SetPods([], terminating: [new("rec-0", 11069)]);
        _ = tunnel.RunAsync(ct);
        using var client = new TcpClient();
        await client.ConnectAsync(tunnel.Endpoint, ct);

        var (sent, received) = (new byte[50_000], new byte[50_000]);
        new Random(1).NextBytes(sent);
        await Until.TrueAsync("the port-forward", () => isOpen);
        tunnel.SetPods([new("rec-1", 11069)], terminating: [new("rec-0", 11069)]);
        foreach (var message in (byte[][])[[0, 0x3d, 0x2b], [1, 0x3d, 0x2b], [0], [0, .. sent]])
        {
            await pod.SendAsync(message, WebSocketMessageType.Binary, endOfMessage: true, ct);
        }
        await client.GetStream().ReadExactlyAsync(received, ct);
        if (podLeaves)
        {
            tunnel.SetPods([new("rec-1", 11069)]);
        }
        else
        {
            client.Close();
        }

        Assert.Equal(sent, received);
        Assert.Equal(IPAddress.Loopback, tunnel.Endpoint.Address);
        await Assert.ThrowsAsync<WebSocketException>(() => pod.ReceiveAsync(received, ct));
    }

    [Fact(Timeout = 60_000)]
    public async Task Failure_PassesOnToTheNextPod_WhoseRefusalIsNoBrokenTunnel()
    {
        var ct = TestContext.Current.CancellationToken;
        using var frames = new MemoryStream();
        using var node = WebSocket.CreateFromStream(frames, new() { IsServer = true });
        byte[] error = [1, 0x3d, 0x2b, .. "error forwarding port 11069 to pod 3f2a: connect: connection refused"u8];
        await node.SendAsync(error, WebSocketMessageType.Binary, endOfMessage: true, ct);
        using var tunnel = new ServiceTunnel((target, _) => target.Pod == "rec-0"
            ? throw new ApiAnswerException("no route to the node")
            : Task.FromResult(WebSocket.CreateFromStream(new MemoryStream(frames.ToArray()), new())));
        tunnel.SetPods([new("rec-0", 11069), new("rec-1", 11069)], terminating: [new("rec-2", 11069)]);
        _ = tunnel.RunAsync(ct);

        Assert.Equal(("no route to the node", null), await ConnectAsync());
        Assert.Equal((null, "the node reports for rec-1:11069: connection refused"), await ConnectAsync());

        async Task<(string?, string?)> ConnectAsync()
        {
            using var client = new TcpClient();
            await client.ConnectAsync(tunnel.Endpoint, ct);
            await client.GetStream().CopyToAsync(Stream.Null, ct).ConfigureAwait(
                ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
            return (tunnel.Error, tunnel.Refusal);
        }
    }
}
