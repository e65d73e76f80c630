using System.Net.WebSockets;
using System.Security.Cryptography.X509Certificates;
using k8s;

namespace DemoApp.Kubernetes;

/// <summary>A WebSocket over the same way as every request: its proxy, its certificates, its name of the server.</summary>
/// <param name="connections">Ends with the socket.</param>
/// <param name="serverName">Null: that of the address.</param>
internal sealed class ClusterSocket(SocketsHttpHandler connections, string? serverName) : WebSocketBuilder
{
    /// <summary>The connections have it.</summary>
    public override WebSocketBuilder AddClientCertificate(X509Certificate2 certificate) => this;

    public override async Task<WebSocket> BuildAndConnectAsync(Uri uri, CancellationToken cancellationToken)
    {
        if (!string.IsNullOrEmpty(serverName))
        {
            Options.SetRequestHeader("Host", serverName);
        }
        await WebSocket.ConnectAsync(uri, new HttpMessageInvoker(connections), cancellationToken);
        return WebSocket;
    }
}
