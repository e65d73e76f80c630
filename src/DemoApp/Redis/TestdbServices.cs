using DemoApp.Platform;
using DemoApp.Platform.Html;
using DemoApp.Platform.Settings;
using DemoApp.Platform.Targets;
using DemoApp.Redis.Probing;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace DemoApp.Redis;

internal static class TestdbServices
{
    /// <summary>
    /// The way to testdb: a route one can switch, a connection, a prober and a breaker per site of the section <c>Clusters</c>.
    /// </summary>
    public static IServiceCollection AddTestdb(this IServiceCollection services, IConfiguration configuration)
    {
        services.TryAddSingleton(TimeProvider.System);
        services.TryAddTarget(configuration);
        services.AddOptions<TestdbOptions>()
            .BindAndValidate(configuration.GetSection("Testdb"))
            .Configure<Target>((options, target) => options.Sites = [.. target.Clusters.Select(SiteSettings.ToSite)])
            .Configure<Target>((options, target) => options.UsesPortForward = target.Clusters.Any(cluster => cluster.UsesPortForward))
            .Validate(options => SiteSettings.FindErrors(options.Sites))
            .Validate(
                options => options.FallbackRoute is TestdbRoute.Own or TestdbRoute.Federated or TestdbRoute.Group,
                "Testdb:FallbackRoute must be testdb, testdb-federated or group.")
            .ValidateOnStart();
        services.AddSingleton(provider => new RequestDeadline(provider.GetRequiredService<TestdbOptions>().Deadline));
        services.AddSingleton<TestdbMonitor>();
        services.AddSingletonWithRunningClock<WriteCheck>();
        services.AddSingletonWithRunningClock<TestdbSites>();
        services.AddHostedService(provider => provider.GetRequiredService<TestdbSites>());
        services.AddSingletonWithRunningClock<EndpointProbes>();
        services.AddHostedService(provider => provider.GetRequiredService<EndpointProbes>());
        services.AddSingletonWithRunningClock<ReplicationWatch>();
        services.AddHostedService(provider => provider.GetRequiredService<ReplicationWatch>());
        return services;
    }
}
