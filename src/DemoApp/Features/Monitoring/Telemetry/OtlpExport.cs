using DemoApp.Features.Operations.Model;
using DemoApp.Platform;
using DemoApp.Platform.Telemetry;
using DemoApp.Redis.Tracing;
using OpenTelemetry;
using OpenTelemetry.Logs;
using OpenTelemetry.Metrics;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>
/// Traces, metrics and logs by OTLP. Only called where somebody named an endpoint. All its other
/// settings are OpenTelemetry's own, <c>OTEL_…</c>.
/// </summary>
internal static class OtlpExport
{
    /// <summary>Asked all day by machines, or open all day: a trace of them tells nothing.</summary>
    private static readonly string[] Untold =
        ["/livez", "/readyz", "/health", "/metrics", "/hubs", "/api/v1/live", "/assets", "/css", "/js", "/images"];

    public static void AddTo(WebApplicationBuilder builder)
    {
        builder.Services.Configure<OpenTelemetryLoggerOptions>(o => (o.IncludeScopes, o.IncludeFormattedMessage) = (true, true));
        builder.Services.AddSingleton<OtlpFailureLog>();
        builder.Services.AddOpenTelemetry()
            .ConfigureResource(resource => resource.AddService(
                "demoapp", serviceVersion: VersionInfo.Own.Version, serviceInstanceId: Environment.MachineName)
                .AddEnvironmentVariableDetector())
            .WithTracing(traces => Traces(traces, builder.Configuration))
            .WithMetrics(metrics => metrics
                .AddMeter(DemoAppMeter.Name, "Microsoft.AspNetCore.Hosting", "Microsoft.AspNetCore.Server.Kestrel", "System.Runtime"))
            .WithLogging()
            .UseOtlpExporter();
    }

    private static void Traces(TracerProviderBuilder traces, IConfiguration configuration)
    {
        traces
            .AddAspNetCoreInstrumentation(o => o.Filter = http => !Array.Exists(Untold, path => http.Request.Path.StartsWithSegments(path)))
            // What the runtime's own HTTP client asks of the API servers.
            .AddSource(TestdbTrace.Name, OperationTrace.Name, "System.Net.Http");
        if (configuration["OTEL_TRACES_SAMPLER"] is null)
        {
            traces.SetSampler(new ParentBasedSampler(new AskedForSampler()));
        }
    }
}
