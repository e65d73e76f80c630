using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Telemetry;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>Sets up metrics, traces and the console log.</summary>
internal static class TelemetryServices
{
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">A mistake in <c>Telemetry:Otlp</c>.</exception>
    public static void AddTelemetry(this WebApplicationBuilder builder)
    {
        var services = builder.Services;
        services.AddSingleton<PrometheusScraper>();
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

    /// <summary>Must run before the error handling, so that it measures the final response.</summary>
    public static void UseTelemetry(this WebApplication app)
    {
        // The exporter must listen before the instruments are created, or it misses the initial zeros of the counters.
        app.Services.GetRequiredService<PrometheusScraper>();
        app.Services.GetRequiredService<DemoAppMeter>();
        // This listener is registered only with a collector, and listens from its creation.
        app.Services.GetService<OtlpFailureLog>();
        app.UseMiddleware<RequestMeter>();
    }

    public static void MapMetrics(this IEndpointRouteBuilder app) => app
        .MapGet("/metrics", ScrapeAsync)
        .Produces<string>(200, "text/plain").WithTags("Probes").WithSummary("Returns the metrics, in the text format of Prometheus.");

    private static async Task<IResult> ScrapeAsync(HttpContext http, PrometheusScraper scraper, HiddenStory story)
    {
        var text = await scraper.ScrapeAsync(http.RequestAborted);
        // In a hidden story only presenters get the operations' metrics, because they name the cause.
        if (story.IsHiddenFrom(http.User))
        {
            text = string.Join('\n', text.Split('\n').Where(line => !line.Contains("demoapp_operations_", StringComparison.Ordinal)));
        }
        return TypedResults.Text(text, PrometheusScraper.ContentType);
    }
}
