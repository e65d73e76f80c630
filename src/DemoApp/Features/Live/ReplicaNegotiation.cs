using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;

namespace DemoApp.Features.Live;

/// <summary>
/// SignalR's clients negotiate first unless they are told not to, and bring the id they got there. Only the replica that gave it knows it,
/// and a proxy may choose another one. A WebSocket needs none: without an id it is a new connection.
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

    /// <summary>By its headers, or in HTTP/2 by its method: ASP.NET Core's own word for it comes further in.</summary>
    private static bool OpensWebSocket(HttpContext http) => HttpMethods.IsConnect(http.Request.Method)
        || http.Request.Headers.Upgrade.ToString().Equals("websocket", StringComparison.OrdinalIgnoreCase);
}
