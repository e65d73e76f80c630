using System.Diagnostics.Metrics;
using System.Text;
using OpenTelemetry;
using OpenTelemetry.Metrics;

namespace DemoApp.Platform.Telemetry;

/// <summary>Serves the instruments of <see cref="DemoAppMeter"/> through OpenTelemetry's Prometheus exporter.</summary>
/// <remarks>
/// It has a meter provider of its own, so that the OTLP export neither adds the framework's metrics to a scrape nor switches it off.
/// </remarks>
internal sealed class PrometheusScraper : IDisposable
{
    public const string ContentType = "text/plain; version=0.0.4; charset=utf-8";
    private const int MaxSeriesPerMetric = 2000;
    private readonly MeterProvider provider;
    private readonly RequestDelegate exporter;

    /// <param name="services">The host's services. Meters of other hosts in the same process are ignored.</param>
    public PrometheusScraper(IServiceProvider services)
    {
        var meters = services.GetRequiredService<IMeterFactory>();
        provider = Sdk.CreateMeterProviderBuilder()
            // An empty configuration hides OTEL_SDK_DISABLED and the other variables, which are meant for the OTLP export.
            .ConfigureServices(sdk => sdk.AddSingleton<IConfiguration>(new ConfigurationBuilder().Build()))
            .AddMeter(DemoAppMeter.Name)
            .AddView(instrument => instrument.Meter.Scope == meters
                ? new() { CardinalityLimit = MaxSeriesPerMetric } : MetricStreamConfiguration.Drop)
            .AddPrometheusExporter(options =>
            {
                options.ScopeInfoEnabled = false;
                options.TargetInfoEnabled = false;
                options.ScrapeResponseCacheDurationMilliseconds = 0;
            })
            .Build();
        exporter = new ApplicationBuilder(services)
            .UseOpenTelemetryPrometheusScrapingEndpoint(provider, _ => true, path: null, configureBranchedPipeline: null, optionsName: null)
            .Build();
    }

    /// <summary>Always returns text format 0.0.4, because OpenMetrics spells the buckets' <c>le</c> labels differently.</summary>
    public async Task<string> ScrapeAsync(CancellationToken ct)
    {
        using var body = new MemoryStream();
        var http = new DefaultHttpContext { RequestAborted = ct, Request = { Method = HttpMethods.Get }, Response = { Body = body } };
        await exporter(http);
        await http.Response.CompleteAsync();
        ct.ThrowIfCancellationRequested();
        // The exporter writes "name{} 1" for a series without labels. Scripts that read /metrics expect "name 1".
        return http.Response.StatusCode == StatusCodes.Status200OK
            ? Encoding.UTF8.GetString(body.ToArray()).Replace("{} ", " ", StringComparison.Ordinal)
            : throw new InvalidOperationException($"The Prometheus exporter answered {http.Response.StatusCode}.");
    }

    public void Dispose() => provider.Dispose();
}
