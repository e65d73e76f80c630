using System.Text.RegularExpressions;
using Microsoft.Extensions.Options;

namespace DemoApp.Platform.Edge;

/// <summary>
/// Setting <c>Hosting:PathBase</c>: the path below which a proxy offers the program, such as <c>/demo</c>, whether the proxy passes it on or
/// not. Pages and scripts name everything from the root of the host; here their addresses get the prefix on the way out, and without the
/// setting nobody pays for it.
/// </summary>
internal static partial class PathPrefix
{
    private const string Setting = "Hosting:PathBase";

    /// <summary>Where answers are streams or data, which hold no addresses to follow.</summary>
    private static readonly string[] Data = ["/api", "/hubs", "/mcp", "/metrics"];

    /// <summary>Before whatever looks at the path.</summary>
    /// <exception cref="OptionsValidationException">It is no path.</exception>
    public static void UsePathPrefix(this WebApplication app)
    {
        if (Read(app.Configuration) is not { } prefix)
        {
            return;
        }
        app.Use((http, next) =>
        {
            if (http.Request.Path.StartsWithSegments(prefix, out var rest))
            {
                http.Request.Path = rest.HasValue ? rest : "/";
            }
            http.Request.PathBase = prefix;
            return next(http);
        });
    }

    /// <summary>Within the compression, which gets the changed text.</summary>
    public static void UsePrefixedLinks(this WebApplication app)
    {
        if (Read(app.Configuration) is not { } prefix)
        {
            return;
        }
        app.Use((http, next) =>
        {
            http.Response.OnStarting(() =>
            {
                if (http.Response.Headers.Location.ToString() is ['/', not '/', ..] or "/")
                {
                    http.Response.Headers.Location = prefix + http.Response.Headers.Location;
                }
                return Task.CompletedTask;
            });
            return Array.Exists(Data, path => http.Request.Path.StartsWithSegments(path)) ? next(http) : RewriteAsync(http, next, prefix);
        });
    }

    private static async Task RewriteAsync(HttpContext http, RequestDelegate next, string prefix)
    {
        var (body, encodings) = (http.Response.Body, http.Request.Headers.AcceptEncoding);
        using var whole = new MemoryStream();
        http.Response.Body = whole;
        // A file that was compressed when the program was built could not be changed.
        http.Request.Headers.AcceptEncoding = default;
        try
        {
            await next(http);
        }
        finally
        {
            (http.Response.Body, http.Request.Headers.AcceptEncoding) = (body, encodings);
        }
        var written = whole.GetBuffer().AsMemory(0, (int)whole.Length);
        if (written.Length > 0 && http.Response.ContentType is { } type
            && (type.StartsWith("text/html", StringComparison.Ordinal) || type.StartsWith("text/javascript", StringComparison.Ordinal)))
        {
            written = System.Text.Encoding.UTF8.GetBytes(Rooted().Replace(System.Text.Encoding.UTF8.GetString(written.Span), prefix));
            http.Response.ContentLength = written.Length;
        }
        // An answer such as 304 may have no body, and refuses even an empty one.
        if (written.Length > 0)
        {
            await body.WriteAsync(written, http.RequestAborted);
        }
    }

    private static string? Read(IConfiguration configuration) => configuration[Setting]?.Trim().TrimEnd('/') switch
    {
        null or "" => null,
        var path when Path().IsMatch(path) => path,
        var path => throw new OptionsValidationException(
            Setting, typeof(string), [$"{Setting} is '{path}'. Use the path at which a proxy offers the program, such as /demo."]),
    };

    [GeneratedRegex("^(/[A-Za-z0-9._~-]+)+$")]
    private static partial Regex Path();

    /// <summary>
    /// The places before an address that begins at the root of the host: with one of the program's own folders, or the shop itself.
    /// </summary>
    [GeneratedRegex("""
        (?<=["'`=])(?=/(?:(?:admin|api|css|hubs|images|js|lib|replay|report|sites|stage|swagger)[/"'`?]|away\.html|service-worker\.js))
        |(?<=href=["']|replace\(["'])(?=/["'])
        """, RegexOptions.IgnorePatternWhitespace)]
    private static partial Regex Rooted();
}
