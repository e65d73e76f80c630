using System.Collections.Immutable;
using DemoApp.Platform;
using DemoApp.Platform.Settings;
using k8s.Exceptions;
using Microsoft.Extensions.Options;

namespace DemoApp.Kubernetes;

internal static class ClusterServices
{
    /// <summary>Adds the clients and a watcher for each cluster of section <c>Clusters</c>.</summary>
    public static IServiceCollection AddClusters(this IServiceCollection services, IConfiguration configuration)
    {
        var section = configuration.GetSection("Clusters");
        services.AddOptions<ClusterOptions>()
            .Configure(options => options.Clusters = [.. section.GetChildren().Select(ClusterConfig.From)])
            .Validate(options => section.GetChildren().Zip(options.Clusters, FindError).OfType<string>())
            .ValidateOnStart();
        return services.AddClusters(provider => provider.GetRequiredService<IOptions<ClusterOptions>>().Value.Clusters);
    }

    public static IServiceCollection AddClusters(
        this IServiceCollection services, Func<IServiceProvider, ImmutableArray<ClusterConfig>> getClusters)
    {
        services.AddSingletonWithRunningClock<ClusterApis>(provider => [getClusters(provider)]);
        services.AddSingletonWithRunningClock<ClusterWatchers>();
        services.AddHostedService(provider => provider.GetRequiredService<ClusterWatchers>());
        services.AddSingletonWithRunningClock<ClusterRecords>();
        services.AddHostedService(provider => provider.GetRequiredService<ClusterRecords>());
        return services;
    }

    private static string? FindError(IConfigurationSection entry, ClusterConfig cluster)
    {
        if (cluster.Kubeconfig is { } file && !File.Exists(file))
        {
            return $"{entry.Path}:Kubeconfig is '{file}', but there is no such file.";
        }
        try
        {
            // Creating a client reads the kubeconfig and its certificates. It does not connect.
            new ClusterClient(cluster).Dispose();
            return null;
        }
        catch (KubeConfigException e)
        {
            return $"{entry.Path} ({cluster.Name}) cannot be reached: {e.Message}.";
        }
    }

    private sealed class ClusterOptions
    {
        public ImmutableArray<ClusterConfig> Clusters { get; set; } = [];
    }
}
