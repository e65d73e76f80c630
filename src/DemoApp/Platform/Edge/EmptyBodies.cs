using Microsoft.AspNetCore.Http.Features;

namespace DemoApp.Platform.Edge;

internal static class EmptyBodies
{
    /// <summary>PowerShell and <c>curl -d ''</c> call an empty body a form, for which routing would answer 415.</summary>
    public static void IgnoreContentTypeOfEmptyBodies(this IApplicationBuilder app) => app.Use((http, next) =>
    {
        if (http.Request.Path.StartsWithSegments("/api") && http.Features.Get<IHttpRequestBodyDetectionFeature>() is { CanHaveBody: false })
        {
            http.Request.ContentType = null;
        }
        return next(http);
    });
}
