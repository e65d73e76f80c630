using System.Net.Sockets;

namespace DemoApp.Kubernetes;

/// <summary>
/// A connection that is cut in the moment it is made ends a request with the socket's own exception, which nobody expects of an
/// <see cref="HttpClient"/>: it is told as every other server that cannot be reached.
/// </summary>
internal sealed class CutConnections : DelegatingHandler
{
    /// <exception cref="HttpRequestException">The server cannot be reached.</exception>
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            return await base.SendAsync(request, cancellationToken);
        }
        catch (SocketException e)
        {
            throw new HttpRequestException($"the connection was cut: {e.Message}", e);
        }
    }
}
