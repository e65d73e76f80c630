using System.Text.Json.Serialization;
using DemoApp.Auth.Keys;
using DemoApp.Features.Audience;
using DemoApp.Features.Drill;
using DemoApp.Features.LabAdmin.Kubectl;
using DemoApp.Features.LabAdmin.NewLab;
using DemoApp.Features.Live;
using DemoApp.Features.Monitoring.Probes;
using DemoApp.Features.Monitoring.Telemetry;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Room.Phones;
using DemoApp.Features.Shop;
using DemoApp.Features.Sites;
using DemoApp.Features.Stage;
using DemoApp.Kubernetes;
using DemoApp.Platform;
using DemoApp.Platform.Edge;
using DemoApp.Platform.Errors;
using DemoApp.Platform.Files;
using DemoApp.Platform.OpenApi;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Redis.Connections;

namespace DemoApp.Composition;

/// <summary>What every web application has: OpenAPI, probes, metrics, problems, a quick end.</summary>
internal static class HostingServices
{
    private static readonly TimeSpan StopPatience = TimeSpan.FromSeconds(5);

    public static void AddClock(this IServiceCollection services)
    {
        var clock = new MonotonicClock(TimeProvider.System);
        services.AddSingleton(clock).AddSingleton<TimeProvider>(clock).AddHostedService<ClockSynchronizer>();
    }

    public static IServiceCollection AddHosting(this IServiceCollection services)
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
        services.AddHostedService<NoticeFollower>();
        services.AddSingleton<IDrillLab, DrillLab>();
        services.AddSingleton<FreeMemory>(s => s.GetRequiredService<ShopCleanup>().FreeMemoryAsync);
        // The lab's database has been the shop's from its first start, so there a reset repairs a key that somebody has overwritten.
        services.AddOptions<TestdbOptions>().Configure<Target>((options, target) => options.FixedKeys = target.IsLab ? [] : ShopKeys.Fixed);
        services.AddHostedService<RefreshFollower>();
        services.AddSingleton(Room);
        services.AddSingleton(Sessions);
        services.AddCookieProtection();
        services.AddSingleton(ShopCookieKeys.Create);
        services.AddOpenApiDocument();
        services.ConfigureSwaggerGen(options => options.OperationFilter<RequestExamplesFilter>());
        return services;
    }

    private static RoomStatus Room(IServiceProvider services)
    {
        var (target, clusters) = (services.GetRequiredService<Target>(), services.GetRequiredService<ClusterWatchers>());
        var (sites, refresh) = (services.GetRequiredService<TestdbSites>(), services.GetRequiredService<RefreshRate>());
        var (cards, hidden) = (services.GetRequiredService<RoomCards>(), services.GetRequiredService<HiddenStory>());
        // Its constructor reads the clusters, and the shop needs this record as soon as it is mapped.
        var observed = new Lazy<ObservationStream>(services.GetRequiredService<ObservationStream>);
        return new(site => sites.Find(site)?.IsDown == true, () => refresh.Seconds)
        {
            HasPods = target.HasKubernetes,
            Card = (http, site) => cards.Create(http, site, HasTakeaways()),
            CardVersion = () => cards.FindVersion(HasTakeaways()),
            IsCauseHidden = () => hidden.IsOn,
            IsStarting = site => observed.Value.Clusters.Any(cluster => cluster.Name == site && cluster.Diagnosis.IsStarting),
            IsCutOff = site => clusters.Find(site)?.Error is not null || sites.Find(site)?.Health.TunnelError is not null,
            IsMisconfigured = site =>
                sites.Find(site) is { Health: { Talks: true, Remedy: null } } or { Config.Access.Keys: KeyOwnership.Foreign },
            FailPage = site => observed.Value.Clusters.FirstOrDefault(cluster => cluster.Name == site)?.FailPage ?? FailPageStatus.Unknown,
        };

        // The takeaways would give a hidden cause away.
        bool HasTakeaways() => observed.Value.Outage.HasTakeaways && !hidden.IsOn;
    }

    private static SessionFile Sessions(IServiceProvider services)
    {
        var configuration = services.GetRequiredService<IConfiguration>();
        var folder = LabFolder.Of(configuration, services.GetRequiredService<IHostEnvironment>().ContentRootPath);
        return new(
            services.GetRequiredService<Target>().IsLab ? Path.Combine(folder, SessionFile.Name) : null,
            configuration.GetValue("Lab:Reset", false),
            services.GetService<TimeProvider>() ?? TimeProvider.System, services.GetRequiredService<ILogger<SessionFile>>());
    }

    public static void MapHosting(this WebApplication app)
    {
        app.MapProbes();
        app.MapMetrics();
        app.MapKubeconfig();
        app.MapNewLab();
    }
}
