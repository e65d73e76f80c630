using System.Net;

namespace DemoApp.Kubernetes;

/// <summary>
/// Retries a request that the API server rejects with 429 or 503 and a Retry-After header, as kubectl does. The server has not processed
/// such a request, so a retry is safe. The caller's cancellation token ends the wait.
/// </summary>
internal sealed class RetryAfterHandler(TimeProvider time) : DelegatingHandler
{
    private const int MaxAttempts = 10;
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(30);

    /// <returns>The delay that the server asks for, capped; null if the response asks for no retry.</returns>
    public static TimeSpan? WaitOf(HttpResponseMessage response)
    {
        var isBusy = response.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable;
        if (!isBusy || response.Headers.RetryAfter?.Delta is not { } wait)
        {
            return null;
        }

        return wait < MaxDelay ? wait : MaxDelay;
    }

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        // Buffers the content, because a stream can be sent only once.
        await (request.Content?.LoadIntoBufferAsync(cancellationToken) ?? Task.CompletedTask);
        for (var attempt = 1; ; attempt++)
        {
            var response = await base.SendAsync(request, cancellationToken);
            if (attempt == MaxAttempts || WaitOf(response) is not { } wait)
            {
                return response;
            }
            response.Dispose();
            await Task.Delay(wait, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (cancellationToken.IsCancellationRequested)
            {
                throw new UnprocessedRequestException($"its API server is busy ({(int)response.StatusCode})", cancellationToken);
            }
        }
    }
}
