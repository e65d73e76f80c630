using System.Text.Json.Serialization;
using DemoApp.Auth.Keys;
using DemoApp.Composition.Probes;
using DemoApp.Composition.Telemetry;
using DemoApp.Features.Audience;
using DemoApp.Features.Drill;
using DemoApp.Features.Operations;
using DemoApp.Features.Shop;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Files;
using DemoApp.Platform.OpenApi;
using DemoApp.Redis;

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
        services.AddCompression();
        services.AddProbes();
        services.AddSingleton<ClusterFollower>().AddHostedService(s => s.GetRequiredService<ClusterFollower>());
        services.AddSingleton<DatabaseFollower>().AddHostedService(s => s.GetRequiredService<DatabaseFollower>());
        services.AddSingleton<DatabaseTunnels>().AddHostedService(s => s.GetRequiredService<DatabaseTunnels>());
        services.AddHostedService<StopFollower>();
        services.AddSingleton<IDrillLab, DrillLab>();
        services.AddSingleton<FreeMemory>(s => s.GetRequiredService<ShopCleanup>().FreeMemoryAsync);
        services.AddHostedService<RefreshFollower>();
        services.AddSingleton(s => Room(s.GetRequiredService<TestdbSites>(), s.GetRequiredService<RefreshRate>()));
        services.AddSingleton(s => Sessions(s, mode));
        services.AddCookieProtection();
        services.AddOpenApiDocument();
        return services;
    }

    private static RoomStatus Room(TestdbSites sites, RefreshRate refresh) =>
        new(site => sites.Find(site)?.IsDown == true, () => refresh.Seconds);

    private static SessionFile Sessions(IServiceProvider services, string mode)
    {
        var configuration = services.GetRequiredService<IConfiguration>();
        var folder = LabFolder.Of(configuration, services.GetRequiredService<IHostEnvironment>().ContentRootPath);
        return new(
            mode == "lab" ? Path.Combine(folder, SessionFile.Name) : null, configuration.GetValue("Lab:Reset", false),
            services.GetService<TimeProvider>() ?? TimeProvider.System, services.GetRequiredService<ILogger<SessionFile>>());
    }

    public static void MapHosting(this WebApplication app)
    {
        app.MapProbes();
        app.MapMetrics();
    }
}
