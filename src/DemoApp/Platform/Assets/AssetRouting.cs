using DemoApp.Platform.Edge;
using Microsoft.Net.Http.Headers;

namespace DemoApp.Platform.Assets;

/// <summary>
/// Serves each file of wwwroot at its own path, and as immutable below /assets/{version}. A prefix also versions the relative imports of
/// a module. The framework's fingerprints would need an inline import map for that, which iOS 15 and workers do not support.
/// </summary>
internal static class AssetRouting
{
    private const string Immutable = "public, max-age=31536000, immutable";

    public static void AddWebAssets(this IServiceCollection services) =>
        services.AddSingleton(provider => new WebAssets(provider.GetRequiredService<IWebHostEnvironment>().WebRootFileProvider));

    /// <summary>Must come before routing. Another version gets a 404, so no page mixes the files of two versions.</summary>
    public static void UseVersionedAssets(this WebApplication app)
    {
        var assets = app.Services.GetRequiredService<WebAssets>();
        var isCached = !app.IsBeingEdited();
        app.Use((http, next) =>
        {
            http.Features.Set(assets);
            if (http.Request.Path.StartsWithSegments(assets.Prefix, out var file) && assets.Contains(file.Value ?? ""))
            {
                http.Request.Path = file;
                if (isCached)
                {
                    http.Response.OnStarting(() => MarkImmutable(http.Response));
                }
            }
            return next(http);
        });
    }

    /// <summary>
    /// Serves wwwroot as the build compressed it. Unless the program is published, ASP.NET Core by default sends each file anew from its
    /// source, as gzip without compression (StaticAssetDevelopmentRuntimeHandler): three times the bytes for every phone in the room.
    /// </summary>
    public static void MapCompressedAssets(this WebApplication app)
    {
        app.Configuration["ReloadStaticAssetsAtRuntime"] ??= app.IsBeingEdited().ToString();
        app.MapStaticAssets().HasNoPrivateText();
    }

    private static bool IsBeingEdited(this WebApplication app) =>
        app.Environment.IsDevelopment() || app.Configuration["DOTNET_WATCH"] == "1";

    private static Task MarkImmutable(HttpResponse response)
    {
        if (response.StatusCode is StatusCodes.Status200OK or StatusCodes.Status304NotModified)
        {
            response.Headers.CacheControl = Immutable;
            // A first visit would download these with each of two dozen small files. The ETag is enough to validate one.
            response.Headers.Remove(HeaderNames.LastModified);
            response.Headers.Remove(HeaderNames.AcceptRanges);
        }
        return Task.CompletedTask;
    }
}
