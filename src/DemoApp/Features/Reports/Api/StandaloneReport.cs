using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Pages;
using DemoApp.Platform.Assets;
using DemoApp.Platform.Html;

namespace DemoApp.Features.Reports.Api;

/// <summary>Sends a report as one HTML file that has its own styles and no links, so that it can be read without DemoApp.</summary>
internal sealed class StandaloneReport(Report report) : IResult
{
    public Task ExecuteAsync(HttpContext httpContext)
    {
        var styles = InlineStyles.Allow(httpContext, "/css/report.css");
        return new HtmlResult(ReportDocument.Create(new(report, []) { InlineStyles = styles })).ExecuteAsync(httpContext);
    }
}
