using DemoApp.Platform.Assets;
using Microsoft.Extensions.Primitives;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Headers every answer has, fail pages included: scripts and styles come from our own files, except for <see cref="ReloadScript"/>.
/// Text never becomes markup, and no other origin frames or reads a page.
/// Only the shop and its fail pages can be framed, for the console and the stage.
/// </summary>
internal static class SecurityHeaders
{
    /// <summary>By this an attendee's page tells the demo's answers from those of a network that answers in its place.</summary>
    public const string Marker = "X-DemoApp";

    private const string Own =
        "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; worker-src 'self'; "
        + "manifest-src 'self'; frame-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'";

    /// <summary>Each policy names one worker's file, and nothing else (js/shop/away.js, js/shared/live-transports.js).</summary>
    private static readonly string FilePolicy = $"{Own}; require-trusted-types-for 'script'; trusted-types service-worker live-worker";

    /// <summary>A page's scripts and styles obey the page's policy. Theirs can be short, which saves a phone 7 kB.</summary>
    private static readonly StringValues PassiveFilePolicy = "default-src 'none'";

    private static readonly StringValues Policy =
        FilePolicy.Replace("script-src 'self'", $"script-src 'self' {ReloadScript.Hash}", StringComparison.Ordinal);

    private static readonly StringValues FontPolicy = $"{Policy}; font-src 'self'";

    /// <summary>The pages below these paths link css/fonts.css.</summary>
    private static readonly PathString[] FontPaths = ["/admin", "/stage", "/replay", "/report"];

    private static readonly StringValues ShopPolicy =
        Policy.ToString().Replace("frame-ancestors 'none'", "frame-ancestors 'self'", StringComparison.Ordinal);

    /// <summary>
    /// Swagger UI writes markup and knows no trusted types. Its scripts and styles are files, but for one rule that its script
    /// brings.
    /// </summary>
    private static readonly StringValues SwaggerPolicy = Own.Replace(
        "style-src 'self'", "style-src 'self' 'sha256-RL3ie0nH+Lzz2YNqQN83mnU0J1ot4QL7b99vMdIX99w='", StringComparison.Ordinal);

    private static readonly StringValues NoSniff = "nosniff";
    private static readonly StringValues SameOrigin = "same-origin";
    private static readonly StringValues Deny = "DENY";
    private static readonly StringValues Nothing = "camera=(), geolocation=(), microphone=(), payment=(), usb=()";
    private static readonly StringValues Here = "1";

    public static void UseSecurityHeaders(this WebApplication app) => app.Use((http, next) =>
    {
        var headers = http.Response.Headers;
        headers.XContentTypeOptions = NoSniff;
        headers["Referrer-Policy"] = SameOrigin;
        headers.XFrameOptions = IsShop(http.Request.Path) ? "SAMEORIGIN" : Deny;
        headers["Cross-Origin-Resource-Policy"] = SameOrigin;
        // This policy applies only to documents, and a phone would download it with each of the shop's two dozen files.
        headers["Permissions-Policy"] = http.Request.Path.StartsWithSegments("/assets") ? StringValues.Empty : Nothing;
        headers[Marker] = Here;
        headers.ContentSecurityPolicy = PolicyFor(http.Request.Path);
        return next(http);
    });

    private static StringValues PolicyFor(PathString path)
    {
        if (path.StartsWithSegments("/assets"))
        {
            return IsPassive(path.Value!) ? PassiveFilePolicy : FilePolicy;
        }
        if (path.StartsWithSegments("/swagger"))
        {
            return SwaggerPolicy;
        }
        if (IsShop(path))
        {
            return ShopPolicy;
        }
        return HasFonts(path) ? FontPolicy : Policy;
    }

    /// <summary>A worker and a drawing obey the policy of their own file.</summary>
    private static bool IsPassive(string path) =>
        Path.GetExtension(path.AsSpan()) is ".js" or ".css" && !path.EndsWith("-worker.js", StringComparison.Ordinal);

    private static bool HasFonts(PathString path) => FontPaths.Any(prefix => path.StartsWithSegments(prefix));

    private static bool IsShop(PathString path) =>
        path.Value is "" or "/" or "/away.html" || path.StartsWithSegments("/sites", StringComparison.OrdinalIgnoreCase);
}
