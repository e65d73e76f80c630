using DemoApp.Auth;
using DemoApp.Features.LabAdmin.Kubectl;
using DemoApp.Features.Mcp;
using DemoApp.Features.Monitoring.Telemetry;
using DemoApp.Features.Operations.Api;
using DemoApp.Features.Reports;
using DemoApp.Platform.Assets;
using DemoApp.Platform.Draining;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Platform.OpenApi;

namespace DemoApp.Composition;

/// <summary>The middleware that every request passes, outermost first. The benchmark's page without Redis runs behind the same.</summary>
internal static class RequestPipeline
{
    public static void UseRequestPipeline(this WebApplication app)
    {
        app.UseDrain();
        app.UseTrustedProxies();
        app.UsePathPrefix();
        app.UseTelemetry();
        app.UseTimeline();
        app.UseSecurityHeaders();
        app.UseHostCheck();
        app.UseKubectlProxy();
        app.UseVersionedAssets();
        app.UseResponseCompression();
        app.UseMiddleware<ContextMaskMiddleware>();
        app.UseFailures();
        // The shop's endpoints short-circuit in routing, so whatever must apply to them comes before it.
        app.UseClientRateLimiter();
        app.UseMiddleware<LoadSheddingMiddleware>();
        app.UseMiddleware<RequestBodyMiddleware>();
        app.UseMiddleware<DryRunMiddleware>();
        app.UseHeadRequests();
        app.UseRouting();
        // OpenID Connect reads a form here, which RequestBodyMiddleware has validated.
        app.UseAuthentication();
        app.UseAuthorization();
        app.UseMiddleware<ApiValidationMiddleware>();
        app.UseMiddleware<StartupGateMiddleware>();
        app.UseOpenApiDocument();
        app.UseMiddleware<HiddenStoryMiddleware>();
        app.UseMcpMethodCheck();
    }
}
