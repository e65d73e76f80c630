namespace DemoApp.Kubernetes;

/// <summary>
/// Reads the whole body of a response under the call's cancellation token. KubernetesClient reads it without one, so a reply that stops
/// halfway would outlast every timeout. A watch never ends, and must not pass through this handler.
/// </summary>
internal sealed class BufferedResponseHandler : DelegatingHandler
{
    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var response = await base.SendAsync(request, cancellationToken);
        try
        {
            await response.Content.LoadIntoBufferAsync(cancellationToken);
            return response;
        }
        catch
        {
            response.Dispose();
            throw;
        }
    }
}
