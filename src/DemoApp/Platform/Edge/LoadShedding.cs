using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Turns visitors away while the process is near its limit of open files, so that those who are in, the presenter, the feed and the probes
/// of the databases keep what they need. Their connections are closed with the answer, and those that ask nothing soon after.
/// </summary>
internal static class LoadShedding
{
    /// <summary>From this share of the limit on, new connections are not for visitors.</summary>
    public const double Full = 0.75;

    private static readonly TimeSpan FirstRequest = TimeSpan.FromSeconds(2);
    private static readonly object Mark = new();
    private static int marked;

    /// <summary>Looks at each connection as it comes.</summary>
    public static void WatchConnections(this KestrelServerOptions options) => options.ConfigureEndpointDefaults(
        endpoint => endpoint.Use(next => connection =>
            connection.Features.Get<IConnectionSocketFeature>() is { } accepted && OpenFiles.ShareAt(accepted.Socket) >= Full
                ? RunAsync(connection, next) : next(connection)));

    /// <summary>Before the routing, which answers the shop's visitors by itself. Presenters are always let in.</summary>
    public static void UseFullHouse(this WebApplication app) => app.Use((http, next) =>
        Volatile.Read(ref marked) > 0 && http.Features.Get<IConnectionItemsFeature>()?.Items is { } items && items.TryGetValue(Mark, out var wait)
            ? AnswerAsync(http, next, (CancellationTokenSource)wait!) : next(http));

    private static async Task AnswerAsync(HttpContext http, RequestDelegate next, CancellationTokenSource wait)
    {
        wait.CancelAfter(Timeout.InfiniteTimeSpan);
        if (!IsForVisitors(http.Request.Path) || (await http.AuthenticateAsync()).Succeeded)
        {
            await next(http);
            return;
        }
        http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        http.Response.Headers.RetryAfter = "10";
        http.Response.Headers.CacheControl = "no-store";
        http.Response.Headers.Connection = "close";
    }

    private static bool IsForVisitors(PathString path) =>
        path == "/" || path.StartsWithSegments("/sites") || path.StartsWithSegments("/api/v1/sites");

    private static async Task RunAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        Interlocked.Increment(ref marked);
        using var wait = new CancellationTokenSource(FirstRequest);
        await using var ending = wait.Token.Register(() => connection.Abort(new("No request came in time on a busy server.")));
        try
        {
            connection.Items[Mark] = wait;
            await next(connection);
        }
        finally
        {
            Interlocked.Decrement(ref marked);
        }
    }
}
