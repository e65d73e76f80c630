using DemoApp.Features.Live;
using DemoApp.Platform.Telemetry.Scraping;

namespace DemoApp.Features.Mcp;

/// <summary>
/// Calls by which one would learn what was done while that is hidden: the operations, and the comparison that each break starts. Of the metrics the
/// same families are left out. The feed, the timeline and the reports have versions of their own for those who are to find out.
/// </summary>
internal static class HiddenStoryFilter
{
    private const string Why = "What was done is hidden (Story:Hidden). Find the cause by what can be observed, and hand it in: POST /api/v1/findings.";

    private const string Operations = "/api/v1/operations";
    private const string Measured = "demoapp_operations_";

    public static void Use(WebApplication app) => app.Use((http, next) =>
    {
        if (!HttpMethods.IsGet(http.Request.Method) || !http.RequestServices.GetRequiredService<HiddenStory>().IsFrom(http.User))
        {
            return next(http);
        }
        var path = http.Request.Path;
        if (path.StartsWithSegments("/metrics"))
        {
            var metrics = http.RequestServices.GetRequiredService<MetricsCollector>().Scrape();
            var left = metrics.Split('\n').Where(line => !line.Contains(Measured, StringComparison.Ordinal));
            return TypedResults.Text(string.Join('\n', left), MetricsText.ContentType).ExecuteAsync(http);
        }
        // The emergency stop is for everyone to know.
        return (path.StartsWithSegments(Operations, out var one) && one != "/stop") || path.StartsWithSegments("/api/v1/strategies")
            ? TypedResults.Problem(Why, statusCode: 403, title: "Hidden").ExecuteAsync(http) : next(http);
    });
}
