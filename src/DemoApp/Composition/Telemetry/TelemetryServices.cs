using DemoApp.Platform.Telemetry;
using DemoApp.Platform.Telemetry.Scraping;

namespace DemoApp.Composition.Telemetry;

/// <summary>What the program tells those who operate it: instruments, traces, structured logs.</summary>
internal static class TelemetryServices
{
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">A mistake in <c>Telemetry:Otlp</c>.</exception>
    public static void AddTelemetry(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddSingleton<MetricsCollector>();
        services.AddSingleton<DemoAppMeter>();
        services.AddSingleton<RequestInstruments>();
        services.AddSingleton<IMeasured>(s => s.GetRequiredService<RequestInstruments>());
        services.AddSingleton<IMeasured, TestdbMeasured>();
        services.AddSingleton<IMeasured, ReplicationMeasured>();
        services.AddSingleton<IMeasured, ClusterMeasured>();
        services.AddSingleton<IMeasured, OperationMeasured>();
        services.AddSingleton<IMeasured, LiveMeasured>();
        services.AddSingleton<IMeasured, AudienceMeasured>();
        services.AddSingleton<IMeasured, ProcessMeasured>();
        services.AddConsoleLog(builder.Configuration);
        if (OtlpEndpoint.IsNamed(builder.Configuration))
        {
            OtlpExport.AddTo(builder);
        }
    }

    /// <summary>Must be outside of the border where errors become answers.</summary>
    public static void UseTelemetry(this WebApplication app)
    {
        // In this order, and before the first request: what is measured from the start is listened to from the start.
        app.Services.GetRequiredService<MetricsCollector>();
        app.Services.GetRequiredService<DemoAppMeter>();
        app.UseMiddleware<RequestMeter>();
    }

    public static void MapMetrics(this IEndpointRouteBuilder app) => app
        .MapGet("/metrics", static (MetricsCollector metrics) => TypedResults.Text(metrics.Scrape(), MetricsText.ContentType))
        .Produces<string>(200, "text/plain").WithTags("Probes").WithSummary("Returns the metrics, in the text format of Prometheus.");
}
