using System.Text.Json.Serialization;
using DemoApp.Auth;
using DemoApp.Auth.Keys;
using DemoApp.Composition.Probes;
using DemoApp.Composition.Telemetry;
using DemoApp.Features.Audience;
using DemoApp.Features.Shop;
using DemoApp.Kubernetes;
using DemoApp.Platform.Draining;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Files;
using DemoApp.Platform.OpenApi;
using DemoApp.Redis;
using Microsoft.Extensions.Options;

namespace DemoApp.Composition;

/// <summary>What every web application has: OpenAPI, probes, metrics, problems, a quick end.</summary>
internal static class HostingServices
{
    private static readonly TimeSpan StopPatience = TimeSpan.FromSeconds(5);

    /// <param name="mode">lab or real: with the lab, sign-ins are kept in its data directory.</param>
    public static IServiceCollection AddHosting(this IServiceCollection services, string mode)
    {
        services.Configure<HostOptions>(o =>
        {
            o.ShutdownTimeout = StopPatience;
            o.ServicesStopConcurrently = true;
        });
        services.ConfigureHttpJsonOptions(o => o.SerializerOptions.Converters.Add(new JsonStringEnumConverter()));
        services.AddProblemDetails();
        services.AddCompression();
        services.AddProbes();
        services.AddHostedService<ClusterFollower>();
        services.AddHostedService<DatabaseFollower>();
        services.AddHostedService<StopFollower>();
        services.AddDrain();
        services.AddSingleton(s => Sessions(s, mode));
        services.AddCookieProtection();
        services.AddOpenApiDocument();
        return services;
    }

    private static SessionFile Sessions(IServiceProvider services, string mode)
    {
        var configuration = services.GetRequiredService<IConfiguration>();
        var folder = LabFolder.Of(configuration, services.GetRequiredService<IHostEnvironment>().ContentRootPath);
        return new(
            mode == "lab" ? Path.Combine(folder, SessionFile.Name) : null, configuration.GetValue("Lab:Reset", false),
            services.GetService<TimeProvider>() ?? TimeProvider.System, services.GetRequiredService<ILogger<SessionFile>>());
    }

    /// <summary>Reads what is otherwise read when first used, so that a mistake ends the start and not a request.</summary>
    public static void CheckOptions(this IServiceProvider services)
    {
        services.GetRequiredService<TestdbOptions>();
        services.GetRequiredService<ShopOptions>();
        services.GetRequiredService<AudienceOptions>();
        services.GetRequiredService<ClusterWatchers>();
        services.GetRequiredService<ClusterTokens>();
        services.GetRequiredService<Drain>();
        services.GetRequiredService<IStartupValidator>().Validate();
        services.GetServices<IStartupFilter>();
    }

    public static void MapHosting(this WebApplication app)
    {
        app.MapProbes();
        app.MapMetrics();
    }
}
