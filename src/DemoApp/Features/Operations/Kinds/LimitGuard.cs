using System.Collections.Immutable;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Features.Operations.Limits;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Checks that a break's time limit can end the outage, and describes it in the plan.</summary>
internal static class LimitGuard
{
    /// <returns>Null if the limit can end the outage.</returns>
    public static OperationRefusal? Refusal(TimeLimit? limit, ImmutableArray<ClusterSnapshot> asked, ObservedState world)
    {
        if (limit is not { Then: FederateKind })
        {
            return null;
        }
        var names = asked.Select(cluster => cluster.Name).ToArray();
        return asked.FirstOrDefault(cluster => !world.Route(cluster.Name).Known.Contains(ClusterConfig.Federated)) is { } routeless
                ? OperationRefusal.NotPossible(
                    $"The shop in {routeless.Name} has no address for {ClusterConfig.Federated}. Use \"then\":\"repair\".")
            : FederationProviders.Of(world) is null
                ? OperationRefusal.NotPossible("The clusters have no federation product in common. Use \"then\":\"repair\".")
            : !world.Clusters.Any(cluster => !ImpactSummary.IsHit(cluster, names, world) && world.IsAvailable(cluster))
                ? OperationRefusal.NotPossible("No healthy cluster would be left to fail over to. Use \"then\":\"repair\".")
            : null;
    }

    /// <summary>Returns the steps that the limit would start, so that a missing permission refuses the break and not its remedy.</summary>
    public static IEnumerable<OperationStep> LaterSteps(TimeLimit? limit, ImmutableArray<ClusterSnapshot> asked, ObservedState world) =>
        limit?.Then switch
        {
            RepairKind => asked.Select(cluster => RepairKind.Recover(cluster, world)),
            FederateKind when Refusal(limit, asked, world) is null =>
                new FederateRequest([.. asked.Select(cluster => cluster.Name)]).Draft(world).Steps,
            _ => [],
        };

    public static IEnumerable<string> Story(TimeLimit? limit, ImmutableArray<ClusterSnapshot> asked)
    {
        if (limit is null)
        {
            return [];
        }
        var (names, after) = (ImpactSummary.Names(asked), Wording.Duration(limit.After));
        return limit.Then is FederateKind
            ? [$"If {names} {(asked.Length == 1 ? "is" : "are")} still down after {after}, DemoApp federates and fails over automatically."]
            : [$"If {Wording.DatabaseName(asked)} in {names} is still down after {after}, it is repaired once the cluster is back."];
    }
}
