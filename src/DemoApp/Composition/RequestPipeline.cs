using DemoApp.Composition.Telemetry;
using DemoApp.Features.Reports;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;

namespace DemoApp.Composition;

/// <summary>The middleware that every request passes, outermost first. The benchmark's page without Redis runs behind the same.</summary>
internal static class RequestPipeline
{
    public static void UseRequestPipeline(this WebApplication app)
    {
        app.UseTrustedProxies();
        app.UsePathPrefix();
        app.UseTelemetry();
        app.UseTimeline();
        app.UseSecurityHeaders();
        app.UseResponseCompression();
        app.UsePrefixedLinks();
        app.UseFailures();
        app.UseClientLimits();
        app.UseFullHouse();
        app.UseReadableBodies();
        app.UseHeadRequests();
        app.UseRouting();
        app.UseAuthentication();
        app.UseAuthorization();
    }
}
