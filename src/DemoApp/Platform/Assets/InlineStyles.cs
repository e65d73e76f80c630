using System.Security.Cryptography;
using System.Text;

namespace DemoApp.Platform.Assets;

/// <summary>The styles of a page that is one file, so that it can be read without DemoApp.</summary>
internal static class InlineStyles
{
    /// <summary>Returns the text for the page's style element, and sets a policy under which the page may load nothing else.</summary>
    /// <param name="styleSheet">The page's own file in wwwroot, which follows those of every page.</param>
    public static string Allow(HttpContext http, string styleSheet)
    {
        var assets = http.RequestServices.GetRequiredService<WebAssets>();
        string[] files = ["/css/tokens.css", "/css/base.css", styleSheet];
        // A browser normalizes line endings before it hashes a style element.
        var styles = string.Concat(files.Select(assets.ReadText)).ReplaceLineEndings("\n");
        var hash = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(styles)));
        http.Response.Headers.ContentSecurityPolicy =
            $"default-src 'none'; style-src 'sha256-{hash}'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";
        return styles;
    }
}
