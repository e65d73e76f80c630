using System.Collections.Immutable;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Stories;

/// <summary>Lists how the observed state differs from the state at the start of the story.</summary>
internal static class StateDrift
{
    public static ImmutableArray<string> Of(ObservedState world) =>
    [
        .. world.Clusters.Select(cluster => Of(cluster, world)).OfType<string>(),
        .. world.Routes.Where(route => route.Service != ClusterConfig.Own).Select(route => $"The page of {route.Site} uses {route.Service}."),
        .. world.Clusters.Any(cluster => cluster.Federated is not null && !cluster.IsFederatedByOthers)
            ? (string[])["testdb is still federated."] : [],
    ];

    private static string? Of(ClusterSnapshot cluster, ObservedState world) =>
        !cluster.Connected ? $"The API server of {cluster.Name} cannot be reached."
        : !world.Serves(cluster.Name) ? $"testdb of {cluster.Name} does not answer."
        : world.Breaking.Contains(cluster.Name) || cluster.Rec is { ClusterRecovery: true } ? $"{cluster.Name} is about to go down."
        : cluster.Rec is { IsUp: false } rec ? $"The rec of {cluster.Name} is {rec.State}."
        : null;
}
