using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Describes which clusters keep serving after a break, taking other accepted operations into account.</summary>
internal static class ImpactSummary
{
    public const string NobodyAnswers = "No database is serving now: attendees will see errors until one is.";

    /// <summary>Returns the clusters whose database still serves once the given ones are broken.</summary>
    public static ClusterSnapshot[] Left(IEnumerable<string> broken, ObservedState world) =>
        [.. world.Clusters.Where(cluster => !IsHit(cluster, broken, world) && world.KeepsServing(cluster.Name))];

    public static bool AnyKeepsServing(ObservedState world) => Left([], world).Length > 0;

    /// <summary>Returns whether the cluster is one of the broken ones, or shares its database with one of them.</summary>
    public static bool IsHit(ClusterSnapshot cluster, IEnumerable<string> broken, ObservedState world) =>
        broken.Contains(cluster.Name)
        || world.Routes.Any(route => broken.Contains(route.Site) && route.SameServerAs.Contains(cluster.Name));

    public static PlanLine Of(IEnumerable<string> broken, ObservedState world)
    {
        var left = Left(broken, world);
        var healthy = left.Where(world.IsAvailable).ToArray();
        return (left, healthy) switch
        {
            ([], _) => PlanLine.Warning("no cluster will be left. Everyone will see errors."),
            (_, []) => $"Only {Names(left)} still {(left.Length == 1 ? "serves, but it is" : "serve, but they are")} not healthy.",
            _ => $"{Names(healthy)} {(healthy.Length == 1 ? "keeps" : "keep")} serving.",
        };
    }

    public static string Names(IEnumerable<ClusterSnapshot> clusters) => Wording.List(clusters.Select(cluster => cluster.Name));
}
