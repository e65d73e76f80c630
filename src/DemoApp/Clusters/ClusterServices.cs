using System.Collections.Immutable;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace DemoApp.Clusters;

internal static class ClusterServices
{
    /// <summary>Adds the watchers of every cluster in section <c>Clusters</c>.</summary>
    /// <param name="ownApisStarting">If the API servers are in this process: completes when they begin to start.</param>
    /// <exception cref="Microsoft.Extensions.Options.OptionsValidationException">A mistake in the section.</exception>
    public static IServiceCollection AddClusters(this IServiceCollection services, IConfiguration configuration, Task? ownApisStarting = null)
    {
        var clusters = ClusterConfig.ReadAll(configuration)
            .Select(cluster => cluster with { IsInProcess = ownApisStarting is not null }).ToImmutableArray();
        services.TryAddSingleton(TimeProvider.System);
        services.AddSingleton(s => new ClusterWatchers(
            clusters, s.GetRequiredService<TimeProvider>(), s.GetRequiredService<ILogger<ClusterWatcher>>())
        {
            ServersStarting = ownApisStarting ?? Task.CompletedTask,
        });
        services.AddHostedService(s => s.GetRequiredService<ClusterWatchers>());
        return services;
    }
}
