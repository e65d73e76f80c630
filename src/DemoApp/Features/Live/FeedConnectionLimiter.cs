using System.Net;
using System.Threading.RateLimiting;
using DemoApp.Platform;
using DemoApp.Platform.Edge;

namespace DemoApp.Features.Live;

/// <summary>Limits the open connections to the feed: in total, and from one address, behind which a whole room may be.</summary>
internal sealed class FeedConnectionLimiter : IDisposable
{
    private readonly ConcurrencyLimiter total = new(new() { PermitLimit = 10_000 });
    private readonly KeyedLimiter<IPAddress> perClient = new(_ => new ConcurrencyLimiter(new() { PermitLimit = 4_000 }));

    /// <summary>Wraps the endpoint, because the rate limiting middleware runs before routing and so sees no endpoint's policy.</summary>
    public static void Apply(EndpointBuilder endpoint)
    {
        var next = endpoint.RequestDelegate!;
        endpoint.RequestDelegate = http => http.RequestServices.GetRequiredService<FeedConnectionLimiter>().InvokeAsync(http, next);
    }

    public async Task InvokeAsync(HttpContext http, RequestDelegate next)
    {
        using var clientLease = ClientAddress.Counted(http) is { } client ? perClient.AttemptAcquire(client) : null;
        using var totalLease = total.AttemptAcquire();
        if (clientLease is { IsAcquired: false } || !totalLease.IsAcquired)
        {
            http.Response.StatusCode = StatusCodes.Status429TooManyRequests;
            http.Response.Headers.RetryAfter = "10";
            return;
        }

        await next(http);
    }

    public void Dispose() => total.Dispose();
}
