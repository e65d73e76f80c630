using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;

namespace DemoApp.Features.Live;

/// <summary>
/// Removes the negotiated connection id from WebSocket requests. Only the replica that issued the id knows it, and a proxy may route the
/// WebSocket to another one. Without an id, SignalR opens a new connection.
/// </summary>
internal static class ReplicaNegotiation
{
    private const string Negotiated = "id";

    public static void Accept(EndpointBuilder endpoint)
    {
        var next = endpoint.RequestDelegate!;
        endpoint.RequestDelegate = http =>
        {
            if (OpensWebSocket(http) && http.Request.Query.ContainsKey(Negotiated))
            {
                http.Request.QueryString = new QueryBuilder(http.Request.Query.Where(one => one.Key != Negotiated)).ToQueryString();
            }
            return next(http);
        };
    }

    /// <summary>Checks the header, or the method for HTTP/2, because the WebSocket middleware has not run yet.</summary>
    private static bool OpensWebSocket(HttpContext http) => HttpMethods.IsConnect(http.Request.Method)
        || http.Request.Headers.Upgrade.ToString().Equals("websocket", StringComparison.OrdinalIgnoreCase);
}
