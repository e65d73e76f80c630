using System.Collections.Immutable;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Lists how the observed state differs from the state at the start.</summary>
internal static class StateDrift
{
    public static ImmutableArray<string> Of(ObservedState world) =>
        world.Clusters.Any(cluster => cluster.Federated is not null && !cluster.IsFederatedByOthers)
            ? [.. Obstacles(world), "testdb is still federated."] : Obstacles(world);

    /// <summary>
    /// Returns the differences that keep a scenario from starting. A federation that no shop uses is none, because a GitOps controller may
    /// recreate it after every reset.
    /// </summary>
    public static ImmutableArray<string> Obstacles(ObservedState world) =>
    [
        .. world.Clusters.Select(cluster => Of(cluster, world)).OfType<string>(),
        .. world.Clusters.SelectMany(DescribeFaults),
        .. world.Routes.Where(route => route.Service != ClusterConfig.Own)
            .Select(route => $"The shop in {route.Site} uses {route.Service}."),
    ];

    /// <summary>Says what to do about the first obstacle. A reset cannot reach a lost API server, or end an upgrade.</summary>
    public static string Advise(ObservedState world)
    {
        if (world.Clusters.FirstOrDefault(cluster => Of(cluster, world) is not null) is not { } first)
        {
            return "Reset first.";
        }
        if (!first.Connected)
        {
            return "Try again once it is back.";
        }

        var isHeldByOperator = world.Diagnose(first.Name) is { Phase: ClusterPhase.Degraded, Facts.IsDatabaseServing: true };
        return isHeldByOperator && !world.Breaking.Contains(first.Name) ? "Try again once it is in state Running." : "Reset first.";
    }

    private static IEnumerable<string> DescribeFaults(ClusterSnapshot cluster) =>
        from chaos in cluster.Chaos.Faults
        where chaos.IsInjected || chaos.IsOwn
        where FaultTypes.Classify(chaos) is not null
        select $"The fault {chaos.Name} {(chaos.IsInjected ? "is active" : "still exists")} in {cluster.Name}.";

    private static string? Of(ClusterSnapshot cluster, ObservedState world) => world.Diagnose(cluster.Name) switch
    {
        _ when !cluster.Connected => $"The API server in {cluster.Name} is unreachable.",
        { Facts.IsDatabaseServing: false } => $"The database in {cluster.Name} is down.",
        { Phase: var phase } when phase == ClusterPhase.Recovering || world.Breaking.Contains(cluster.Name) =>
            $"{cluster.Name} is about to go down.",
        { Phase: ClusterPhase.Degraded, Facts.Rec: { IsUp: false } rec } => $"{cluster.Name} is in state {rec.State}.",
        _ => null,
    };
}
