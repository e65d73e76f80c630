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
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Http.Features;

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
        services.Configure<FormOptions>(RequestBodies.Limit);
        services.AddProblemDetails();
        services.AddCompression();
        services.AddProbes();
        services.AddHostedService<ClusterFollower>();
        services.AddHostedService<DatabaseFollower>();
        services.AddHostedService<StopFollower>();
        services.AddDrain();
        services.AddDataProtection();
        services.AddSingleton(s => Sessions(s, mode));
        services.AddSingleton(s => SharedKey.ProviderOf(s.GetRequiredService<IConfiguration>()) ?? OwnKey(s));
        // Its only work is to make a key ring in the user's folder at the start, which nothing here would ever read.
        services.RemoveWhere(s => s.ServiceType == typeof(IHostedService) && s.ImplementationType?.Name == "DataProtectionHostedService");
        services.AddSingleton(new ApiDescription(services));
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

    /// <summary>A new passcode signs everyone out: it is set to be rid of somebody.</summary>
    private static IDataProtectionProvider OwnKey(IServiceProvider services)
    {
        var passcode = services.GetRequiredService<IConfiguration>()["Presenter:Passcode"]?.Trim();
        return SharedKey.Of($"{services.GetRequiredService<SessionFile>().Secret} {passcode}");
    }

    private static void RemoveWhere(this IServiceCollection services, Func<ServiceDescriptor, bool> condition)
    {
        foreach (var service in services.Where(condition).ToList())
        {
            services.Remove(service);
        }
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
        services.GetRequiredService<IDataProtectionProvider>();
        services.GetServices<IStartupFilter>();
    }

    public static void MapHosting(this WebApplication app)
    {
        ApiDescription.Map(app);
        app.MapProbes();
        app.MapMetrics();
    }
}
