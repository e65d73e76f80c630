using DemoApp.Common;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Answers new visitors of the shop with 503 while the process is near its limit of open files. That leaves file descriptors for
/// existing connections, the presenter, the live feed and the database probes.
/// </summary>
/// <remarks>It must run before routing, because the shop's endpoints short-circuit there.</remarks>
internal sealed class LoadSheddingMiddleware(RequestDelegate next)
{
    /// <summary>The share of the open-file limit from which new connections count as excess.</summary>
    public const double Threshold = 0.75;

    private static readonly TimeSpan FirstRequestTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Kestrel connection middleware that marks excess connections, and aborts those that send no request in time.</summary>
    public static ConnectionDelegate MarkExcessConnections(ConnectionDelegate next) => connection =>
        connection.Features.Get<IConnectionSocketFeature>() is { } accepted && OpenFiles.UsageAt(accepted.Socket) >= Threshold
            ? RunExcessConnectionAsync(connection, next)
            : next(connection);

    public Task InvokeAsync(HttpContext http) => http.Features.Get<ExcessConnection>() is { } excess ? ShedAsync(http, excess) : next(http);

    private static async Task RunExcessConnectionAsync(ConnectionContext connection, ConnectionDelegate next)
    {
        using var timeout = new CancellationTokenSource(FirstRequestTimeout);
        await using var abort = timeout.Token.Register(() => connection.Abort(new("No request came in time on a busy server.")));
        connection.Features.Set(new ExcessConnection(timeout));
        await next(connection);
    }

    private static bool IsShop(PathString path) =>
        path == "/" || path.StartsWithSegments("/sites") || path.StartsWithSegments("/api/v1/sites")
        || path.StartsWithSegments("/api/v1/experiment");

    private async Task ShedAsync(HttpContext http, ExcessConnection connection)
    {
        connection.Timeout.CancelAfter(Timeout.InfiniteTimeSpan);
        if (!IsShop(http.Request.Path) || (await http.AuthenticateAsync()).Succeeded)
        {
            await next(http);
            return;
        }
        http.Response.StatusCode = StatusCodes.Status503ServiceUnavailable;
        http.Response.Headers.RetryAfter = "10";
        http.Response.Headers.CacheControl = "no-store";
        http.Response.Headers.Connection = "close";
    }

    /// <summary>A connection feature. Kestrel also exposes it among the features of the connection's requests.</summary>
    private sealed record ExcessConnection(CancellationTokenSource Timeout);
}
