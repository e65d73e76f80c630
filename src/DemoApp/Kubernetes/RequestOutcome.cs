using System.Net;
using k8s.Autorest;

namespace DemoApp.Kubernetes;

/// <summary>Decides whether a request that has failed may still have taken effect.</summary>
internal static class RequestOutcome
{
    public static bool IsUnknownAfter(Exception error) => error switch
    {
        _ when error.GetBaseException() is UnprocessedRequestException => false,
        HttpOperationException refusal => IsUnknownAfter(refusal.Response.StatusCode, refusal.Response.Content),
        ApiAnswerException { StatusCode: { } status } => IsUnknownAfter(status, error.Message),
        HttpRequestException failure => WasSent(failure),
        _ => true,
    };

    public static bool WasSent(HttpRequestException failure) => failure.HttpRequestError is not (
        HttpRequestError.NameResolutionError or HttpRequestError.ConnectionError or HttpRequestError.SecureConnectionError
        or HttpRequestError.ProxyTunnelError or HttpRequestError.UserAuthenticationError);

    /// <summary>
    /// The API server also answers 5xx if it stops waiting for etcd, which may still commit the write, even one beyond its quota. Admission
    /// comes before the write, but only the message tells a failed webhook from the other internal errors.
    /// </summary>
    private static bool IsUnknownAfter(HttpStatusCode status, string? text)
    {
        if (status is < HttpStatusCode.InternalServerError or HttpStatusCode.InsufficientStorage)
        {
            return false;
        }

        return text?.Contains("failed calling webhook", StringComparison.Ordinal) != true;
    }
}

/// <summary>A request was cancelled while it waited to be sent, so the server has not processed it.</summary>
/// <param name="reason">What it waited for.</param>
internal sealed class UnprocessedRequestException(string reason, CancellationToken ct) : OperationCanceledException(reason, ct);
