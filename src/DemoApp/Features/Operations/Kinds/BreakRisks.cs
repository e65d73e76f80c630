using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>A reason to ask for a cluster's name before an operation starts.</summary>
/// <param name="Action">Completes "To …, confirm with its name".</param>
internal sealed record BreakRisk(string Title, string Cluster, string Text, string Action = "go ahead")
{
    /// <summary>A plan shows the impact beside the risk, so only the refusal's own text repeats it.</summary>
    public string? Impact { get; init; }
}

/// <summary>
/// Finds the risks of a failure or a cluster recovery. A request carries only one confirmation, so one refusal names all of them.
/// </summary>
internal static class BreakRisks
{
    /// <summary>The risks of taking these clusters down.</summary>
    public static IEnumerable<BreakRisk?> OfOutage(ImmutableArray<ClusterSnapshot> asked, ObservedState world) =>
    [
        .. asked.Select(cluster => DataLoss(cluster, DataSource.LostInOutage(cluster, asked, world), world)),
        .. asked.Select(cluster => NeverAnswered(cluster, world)),
        .. asked.Select(cluster => NeedlessRecovery(cluster, world)),
        LastCluster([.. asked.Select(cluster => cluster.Name)], world),
    ];

    /// <summary>The risks of deleting pods while the cluster keeps its quorum.</summary>
    public static IEnumerable<BreakRisk?> OfPodLoss(ClusterSnapshot cluster, ObservedState world) =>
        [DataLoss(cluster, DataSource.LostWithTheirPod(cluster), world), NeverAnswered(cluster, world)];

    /// <summary>The risks of recovering clusters that have no quorum. They are down already, so only their data is at stake.</summary>
    public static BreakRisk[] OfRecovery(ClusterSnapshot[] recovered, ObservedState world)
    {
        var losses = recovered.Select(cluster => DataLoss(cluster, DataSource.LostInOutage(cluster, recovered, world), world));
        return [.. losses.OfType<BreakRisk>().Select(Explain)];

        static BreakRisk Explain(BreakRisk loss) =>
            loss with { Text = $"{loss.Cluster} has no quorum, and a reset recovers it by deleting its pods. {loss.Text}" };
    }

    /// <returns>Null if there is no risk, or if <paramref name="typed"/> is the name that the last risk asks for.</returns>
    public static OperationRefusal? Unconfirmed(IEnumerable<BreakRisk?> candidates, string? typed)
    {
        var risks = candidates.OfType<BreakRisk>().ToArray();
        if (risks is not [.., var last])
        {
            return null;
        }

        var text = string.Join(' ', risks.Select(risk => risk.Text));
        var refusal = OperationRefusal.Unconfirmed(risks[0].Title, $"{text} {last.Impact}".TrimEnd(), last.Cluster, typed, last.Action);
        return refusal is null ? null : refusal with { Risk = text };
    }

    /// <summary>Finds the last healthy cluster among those that go down. Without a healthy one, the last that serves counts.</summary>
    public static BreakRisk? LastCluster(string[] asked, ObservedState world)
    {
        var healthy = world.Clusters.Where(world.IsAvailable).ToArray();
        var (left, what) = healthy.Length > 0 ? (healthy, "healthy cluster") : (ImpactSummary.Left([], world), "cluster that serves");
        if (left.LastOrDefault(cluster => asked.Contains(cluster.Name)) is not { } last
            || left.Any(cluster => !ImpactSummary.IsHit(cluster, asked, world)))
        {
            return null;
        }

        return new("Last healthy cluster", last.Name, $"{last.Name} is the last {what}.", "break it anyway")
        {
            Impact = ImpactSummary.Of(asked, world).Text,
        };
    }

    private static BreakRisk? DataLoss(ClusterSnapshot cluster, DatabaseSnapshot[] lost, ObservedState world)
    {
        if (world.IsLab || lost.Length == 0)
        {
            return null;
        }

        var have = lost.Length == 1 ? "has" : "have";
        return new(
            "Data loss", cluster.Name,
            $"{DataSource.Names(lost)} in {cluster.Name} {have} no persistence, so deleting the pods can lose data for good.");
    }

    /// <summary>An outage that DemoApp has seen explains the silence, and the break may be its cure.</summary>
    private static BreakRisk? NeverAnswered(ClusterSnapshot cluster, ObservedState world)
    {
        if (world.IsLab || world.Health(cluster.Name) is not { NeverAnswered: true } || world.Diagnose(cluster.Name).HasLostNodes)
        {
            return null;
        }

        return new(
            "Never reached", cluster.Name,
            $"{Wording.Database(cluster)} has never answered, so DemoApp cannot tell whether this is the right cluster, "
                + "and may not see it come back. demoapp check says what to correct.");
    }

    private static BreakRisk? NeedlessRecovery(ClusterSnapshot cluster, ObservedState world)
    {
        if (!NodeLoss.IsInError(cluster) || NodeLoss.IsLost(cluster, world))
        {
            return null;
        }

        return new(
            "Majority not lost", cluster.Name, $"{NodeLoss.DescribeError(cluster, world)}. It may need no recovery.",
            "delete its pods anyway");
    }
}
