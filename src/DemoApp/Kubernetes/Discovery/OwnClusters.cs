using DemoApp.Platform.Targets;
using Microsoft.Extensions.Options;

namespace DemoApp.Kubernetes.Discovery;

/// <summary>Fills in what <c>--context</c> leaves open.</summary>
internal static class OwnClusters
{
    /// <exception cref="OptionsValidationException">The settings contradict each other, or the discovery failed.</exception>
    public static Target FindTarget(this IConfiguration configuration)
    {
        var target = Target.Bind(configuration);
        if (target.Kind != TargetKind.Clusters)
        {
            return target;
        }

        List<string> errors = [];
        // The host reads its configuration synchronously.
        var clusters = ClusterDiscovery.CompleteAsync(target.Clusters, errors, CancellationToken.None).GetAwaiter().GetResult();
        if (errors.Count > 0)
        {
            throw new OptionsValidationException(Options.DefaultName, typeof(OwnClusters), errors);
        }

        return target with { Clusters = clusters };
    }
}
