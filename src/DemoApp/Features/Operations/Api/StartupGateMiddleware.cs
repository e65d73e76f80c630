using DemoApp.Features.Operations.Storage;

namespace DemoApp.Features.Operations.Api;

/// <summary>
/// Holds requests for operations and clusters until the first sync after a start. Before that, a stored operation and a talk's questions
/// would be missing, and the emergency stop would look lifted.
/// </summary>
internal sealed class StartupGateMiddleware(RequestDelegate next, OperationRegistry registry)
{
    private static readonly PathString[] Paths =
    [
        "/api/v1/operations", "/api/v1/lessons", "/api/v1/clusters", "/api/v1/live", "/api/v1/audience", "/api/v1/predictions",
        "/hubs/live", "/mcp",
    ];

    public Task InvokeAsync(HttpContext http) => registry.FirstSync.IsCompleted || !MustWait(http.Request) ? next(http) : WaitAsync(http);

    /// <summary>Pressing the emergency stop never waits.</summary>
    private static bool MustWait(HttpRequest request) =>
        Paths.Any(request.Path.StartsWithSegments) && !(HttpMethods.IsPost(request.Method) && request.Path == "/api/v1/operations/stop");

    private async Task WaitAsync(HttpContext http)
    {
        await registry.FirstSync.WaitAsync(http.RequestAborted);
        await next(http);
    }
}
