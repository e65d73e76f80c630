using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Features.Operations.Limits;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>What a time limit needs, and what the room is told of it.</summary>
internal static class LimitGuard
{
    /// <summary>Null: it could heal what is asked for.</summary>
    public static OperationRefusal? Refusal(TimeLimit? limit, ImmutableArray<ClusterSnapshot> asked, ObservedState world)
    {
        if (limit is not { Then: TimeLimit.Federate })
        {
            return null;
        }
        var names = asked.Select(cluster => cluster.Name).ToArray();
        return asked.FirstOrDefault(cluster => !world.Route(cluster.Name).Known.Contains(ClusterConfig.Federated)) is { } homeless
                ? OperationRefusal.NotPossible(
                    $"The page of {homeless.Name} cannot use {ClusterConfig.Federated}. Use \"then\":\"repair\".")
            : FederationProviders.Of(world) is null
                ? OperationRefusal.NotPossible("The clusters have nothing to federate testdb with. Use \"then\":\"repair\".")
            : !world.Clusters.Any(cluster => !names.Contains(cluster.Name) && world.IsHealthy(cluster))
                ? OperationRefusal.NotPossible("No healthy cluster would be left to serve the pages. Use \"then\":\"repair\".")
            : null;
    }

    public static IEnumerable<string> Story(TimeLimit? limit, ImmutableArray<ClusterSnapshot> asked)
    {
        if (limit is null)
        {
            return [];
        }
        var (names, after) = (string.Join(" and ", asked.Select(cluster => cluster.Name)), Words(limit.After));
        return limit.Then == TimeLimit.Federate
            ? [$"If pages of {names} still fail after {after}, they switch to another cluster automatically."]
            : [$"If testdb of {names} is still down after {after}, it is repaired automatically as soon as the rec is Running."];
    }

    private static string Words(TimeSpan after) => after.TotalMinutes >= 1 && after.Seconds == 0
        ? string.Create(CultureInfo.InvariantCulture, $"{after.TotalMinutes:0} min")
        : string.Create(CultureInfo.InvariantCulture, $"{after.TotalSeconds:0.#} s");
}
