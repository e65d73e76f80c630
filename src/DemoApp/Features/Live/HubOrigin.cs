using DemoApp.Platform.Edge;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace DemoApp.Features.Live;

/// <summary>
/// The hub is for this site's own pages and for callers that are no browser. A browser asks nobody before it opens a WebSocket to
/// another site; so it is told here.
/// </summary>
internal static class HubOrigin
{
    public static void Demand(EndpointBuilder endpoint)
    {
        var next = endpoint.RequestDelegate!;
        endpoint.RequestDelegate = http =>
        {
            if (OwnPages.Sent(http.Request))
            {
                return next(http);
            }
            http.Response.StatusCode = StatusCodes.Status403Forbidden;
            return Task.CompletedTask;
        };
    }
}
