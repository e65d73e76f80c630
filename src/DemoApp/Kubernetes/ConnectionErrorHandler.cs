using System.Net.Sockets;

namespace DemoApp.Kubernetes;

/// <summary>Reports every connection failure as an <see cref="HttpRequestException"/> whose message names the cause.</summary>
internal sealed class ConnectionErrorHandler : DelegatingHandler
{
    /// <exception cref="HttpRequestException">The server is unreachable, or the TLS handshake failed.</exception>
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        try
        {
            return await base.SendAsync(request, cancellationToken);
        }
        catch (SocketException e)
        {
            // SocketsHttpHandler does not wrap the error of a connection that is reset just after it was accepted.
            throw new HttpRequestException($"the connection was lost: {e.Message}", e);
        }
        catch (HttpRequestException e) when (e.InnerException is SocketException cause)
        {
            // The outer message adds the server's address, which visitors must not read. The log has it.
            throw new HttpRequestException(e.HttpRequestError, cause.Message, e);
        }
        catch (HttpRequestException e) when (e.InnerException is not null)
        {
            // The outer message only says "see inner exception" or "an error occurred".
            var what = e.HttpRequestError == HttpRequestError.SecureConnectionError ? "TLS handshake failed" : "the connection was lost";
            throw new HttpRequestException(e.HttpRequestError, $"{what}: {e.GetBaseException().Message}", e);
        }
    }
}
