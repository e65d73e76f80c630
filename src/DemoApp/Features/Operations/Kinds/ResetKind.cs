using System.Collections.Immutable;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Brings every cluster back to the start, from whatever state: each step does nothing where there is nothing to do.</summary>
internal sealed class ResetKind : IOperationKind
{
    public string Name => "reset";

    public string[] Fields => [];

    public OperationSubject Subject => OperationSubject.Everything;

    public OperationDraft Draft(OperationRequest request, ObservedState world)
    {
        var way = FederationProviders.Back(request, world);
        return new(
            [.. world.Names],
            [.. world.Clusters.SelectMany(cluster => Steps(cluster, way, world))],
            Story(world),
            world.Clusters.Where(cluster => !cluster.Connected).Select(BreakGuard.Unreachable).FirstOrDefault())
        {
            Marks = FederationProviders.MarksOf(way),
        };
    }

    private static ImmutableArray<string> Story(ObservedState world)
    {
        var away = world.Routes.Where(route => route.Service != ClusterConfig.Own).Select(route => route.Site).ToArray();
        var down = world.Clusters.Where(cluster => !world.IsHealthy(cluster) && !(NodeLoss.IsInError(cluster) && world.Serves(cluster.Name)))
            .ToArray();
        string[] known =
        [
            .. away.Length == 0 ? (string[])[] : [$"Pages of {string.Join(" and ", away)} switch back to their own testdb."],
            .. world.Clusters.All(cluster => cluster.Federated is null || cluster.IsFederatedByOthers) ? (string[])[]
                : ["The federation of testdb is removed in every cluster."],
            .. down.Length == 0 ? (string[])[] : [$"testdb of {ImpactSummary.Names(down)} is recovered.{Kept(down, world)}"],
        ];
        return
        [
            .. world.Clusters.Where(cluster => NodeLoss.IsLost(cluster, world)).Select(cluster =>
                $"The majority of {cluster.Name} is lost: the cluster is recovered, which deletes its pods and brings them back from their volumes."),
            .. world.Clusters.Where(cluster => NodeLoss.IsInError(cluster) && !NodeLoss.IsLost(cluster, world)).Select(cluster =>
                $"{NodeLoss.Found(cluster, world)}. Its pods stay; to recover it anyway, break it."),
            .. known.Length == 0 ? ["Every cluster is healthy and every page uses its own testdb: nothing changes there."] : known,
            "Running operations are cancelled and injected faults are deleted, if there are any.",
        ];
    }

    /// <summary>Only what is seen to be kept is promised.</summary>
    private static string Kept(ClusterSnapshot[] down, ObservedState world)
    {
        var silent = down.Where(cluster => !world.Serves(cluster.Name)).ToArray();
        return silent.Any(cluster => DataSource.Of(cluster, world).Length == 0 && DataSource.Database(cluster) is { IsPersistent: false })
                ? " A testdb without persistence comes back empty."
            : silent.SelectMany(cluster => DataSource.Of(cluster, world)).DistinctBy(cluster => cluster.Name).ToArray() is { Length: > 0 } sources
                ? $" The data comes from {ImpactSummary.Names(sources)}; writes that were not sent there yet are lost."
            : " No data is deleted.";
    }

    private static IEnumerable<OperationStep> Steps(ClusterSnapshot cluster, IFederationProvider way, ObservedState world) =>
    [
        .. RouteKind.Steps(cluster, ClusterConfig.Own),
        .. way.StepsBack(cluster),
        .. Faults(cluster),
        .. Recovery(cluster),
        .. RepairKind.Steps(cluster, world),
    ];

    /// <summary>What Chaos Mesh's objects do to this cluster ends with them.</summary>
    private static IEnumerable<OperationStep> Faults(ClusterSnapshot cluster)
    {
        yield return new(
            cluster.Name, $"{cluster.Name}: delete faults", cluster.Line("delete", "networkchaos,podchaos", "--all"))
        {
            Needs = AccessNeeds.DeleteFaults,
            Act = async (hands, ct) => await hands.Commands.DeleteFaultsAsync(ct) is var deleted and > 0
                ? StepProgress.Done($"{deleted} deleted") : StepProgress.Skipped("none found"),
        };
    }

    private static IEnumerable<OperationStep> Recovery(ClusterSnapshot cluster)
    {
        var name = cluster.Name;
        yield return new(name, $"{name}: patch spec.clusterRecovery if the majority is lost")
        {
            Needs = AccessNeeds.PatchRec(cluster.Rec?.Name ?? name),
            Act = async (hands, ct) =>
            {
                var now = hands.World.Cluster(name);
                if (!NodeLoss.IsLost(now, hands.World))
                {
                    return StepProgress.Skipped("not lost");
                }
                if (BreakGuard.OfRecovery(now) is { } never)
                {
                    throw new ApiAnswerException(never.Detail);
                }
                await hands.Commands.RecoverAsync(ct);
                return StepProgress.Done("accepted by the API server");
            },
            // Once it recovers it is not lost any more, however long the watch took to see it.
            Look = (world, acted) => !acted || !NodeLoss.IsLost(world.Cluster(name), world) ? new(acted, true, null) : StepProgress.Goes(
                "waiting for the operator"),
        };
        yield return new(name, $"{name}: rec Running")
        {
            Look = (world, _) => world.Cluster(name) is var now && now.Rec is { IsUp: true, ClusterRecovery: false } ? StepProgress.Done("seen")
                : NodeLoss.IsInError(now) && !NodeLoss.IsLost(now, world) ? StepProgress.Skipped(NodeLoss.Found(now, world))
                : StepProgress.Goes(now.Rec?.State ?? "waiting for the operator"),
        };
        yield return new(name, $"{name}: all pods are ready")
        {
            Look = (world, _) => world.Cluster(name).Pods.Count(pod => pod.IsNode && !pod.IsReady) is var missing and > 0
                ? StepProgress.Goes($"{missing} not ready yet")
                : DataSource.WaitsFor(world.Cluster(name), world) is { } source ? StepProgress.Goes($"waiting for testdb of {source}, which has the data")
                : StepProgress.Done("seen"),
        };
    }
}
