using System.IO.Compression;
using Microsoft.AspNetCore.ResponseCompression;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Pages and data go compressed to who takes it; files are compressed when the program is built. Also over https: no answer holds a
/// secret beside what a caller sent, so its length tells nothing.
/// </summary>
internal static class Compression
{
    private static readonly string[] Kinds =
        ["text/html", "text/plain", "text/css", "text/javascript", "application/json", "application/problem+json", "image/svg+xml"];

    public static void AddCompression(this IServiceCollection services)
    {
        services.AddResponseCompression(o =>
        {
            o.EnableForHttps = true;
            o.MimeTypes = Kinds;
            o.Providers.Add<BrotliCompressionProvider>();
            o.Providers.Add<GzipCompressionProvider>();
        });
        // A page is made anew for each attendee: the quick levels save nearly as much as the slow ones.
        services.Configure<BrotliCompressionProviderOptions>(o => o.Level = CompressionLevel.Fastest);
        services.Configure<GzipCompressionProviderOptions>(o => o.Level = CompressionLevel.Fastest);
    }
}
