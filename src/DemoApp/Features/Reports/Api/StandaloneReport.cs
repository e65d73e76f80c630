using System.Security.Cryptography;
using System.Text;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Pages;
using DemoApp.Platform.Assets;
using DemoApp.Platform.Html;

namespace DemoApp.Features.Reports.Api;

/// <summary>Sends a report as one HTML file that has its own styles and no links, so that it can be read without DemoApp.</summary>
internal sealed class StandaloneReport(Report report) : IResult
{
    private static readonly string[] StyleSheets = ["/css/tokens.css", "/css/base.css", "/css/report.css"];

    public Task ExecuteAsync(HttpContext httpContext)
    {
        var assets = httpContext.RequestServices.GetRequiredService<WebAssets>();
        // A browser normalizes line endings before it hashes a style element.
        var styles = string.Concat(StyleSheets.Select(assets.ReadText)).ReplaceLineEndings("\n");
        var hash = Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(styles)));
        httpContext.Response.Headers.ContentSecurityPolicy =
            $"default-src 'none'; style-src 'sha256-{hash}'; form-action 'none'; base-uri 'none'; frame-ancestors 'none'";
        return new HtmlResult(ReportDocument.Create(new(report, []) { InlineStyles = styles })).ExecuteAsync(httpContext);
    }
}
