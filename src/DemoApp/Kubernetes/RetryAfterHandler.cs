using System.Net;

namespace DemoApp.Kubernetes;

/// <summary>
/// An API server under load answers 429, or 503, and says when to ask again: nothing was done yet, so the request is sent again then, as
/// kubectl does it. The caller's own limit ends the waiting.
/// </summary>
internal sealed class RetryAfterHandler(TimeProvider time) : DelegatingHandler
{
    private const int Tries = 10;
    private static readonly TimeSpan Longest = TimeSpan.FromSeconds(30);

    /// <returns>How long the server asks to wait; null: this answer does not ask for that.</returns>
    public static TimeSpan? WaitOf(HttpResponseMessage answer) =>
        answer.StatusCode is HttpStatusCode.TooManyRequests or HttpStatusCode.ServiceUnavailable && answer.Headers.RetryAfter?.Delta is { } wait
            ? wait < Longest ? wait : Longest : null;

    protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
    {
        // What is sent once only, as a stream is, cannot be sent again.
        await (request.Content?.LoadIntoBufferAsync(cancellationToken) ?? Task.CompletedTask);
        for (var attempt = 1; ; attempt++)
        {
            var answer = await base.SendAsync(request, cancellationToken);
            if (attempt == Tries || WaitOf(answer) is not { } wait)
            {
                return answer;
            }
            answer.Dispose();
            await Task.Delay(wait, time, cancellationToken);
        }
    }
}
