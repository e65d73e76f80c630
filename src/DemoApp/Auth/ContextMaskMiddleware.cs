using Microsoft.AspNetCore.Http.Features;

namespace DemoApp.Auth;

/// <summary>Applies <see cref="ContextMask"/> to all responses with data about the clusters, so that no endpoint can forget it.</summary>
internal sealed class ContextMaskMiddleware(RequestDelegate next, ContextMask mask)
{
    /// <summary>The live feed never ends, so it cannot be buffered. It masks its own messages.</summary>
    private const string FeedPath = "/api/v1/live/stream";

    private static readonly PathString[] MaskedPaths = ["/api", "/mcp", "/report", "/replay"];

    public Task InvokeAsync(HttpContext http) => mask.AppliesTo(http.User) && IsMasked(http.Request.Path) ? MaskAsync(http) : next(http);

    private static bool IsMasked(PathString path) => MaskedPaths.Any(path.StartsWithSegments) && !path.StartsWithSegments(FeedPath);

    private async Task MaskAsync(HttpContext http)
    {
        var original = http.Features.GetRequiredFeature<IHttpResponseBodyFeature>();
        using var buffer = new MemoryStream();
        var buffered = new StreamResponseBodyFeature(buffer);
        http.Features.Set<IHttpResponseBodyFeature>(buffered);
        try
        {
            await next(http);
            await buffered.CompleteAsync();
        }
        finally
        {
            http.Features.Set(original);
        }

        // A bare status code must stay without a body, so that it gets its error page.
        if (buffer.Length > 0)
        {
            var body = mask.Apply(buffer.ToArray());
            http.Response.ContentLength = body.Length;
            await http.Response.Body.WriteAsync(body, http.RequestAborted);
        }
    }
}
