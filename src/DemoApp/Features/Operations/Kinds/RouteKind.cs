using System.Collections.Immutable;
using System.Text.Json;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Sends the page of one cluster, or of all, through another service.</summary>
internal sealed class RouteKind : IOperationKind
{
    public string Name => "route";

    public string[] Fields => ["cluster", "service"];

    public OperationSubject Subject => OperationSubject.Route;

    public OperationDraft Draft(OperationRequest request, ObservedState world)
    {
        if (string.IsNullOrEmpty(request.Service))
        {
            throw new OperationRefusedException(OperationRefusal.Malformed(
                "service is missing. Example: {\"kind\":\"route\",\"service\":\"testdb-federated\"}."));
        }

        var clusters = request.Cluster is null ? world.Clusters : [world.Cluster(request.Cluster)];
        foreach (var cluster in clusters)
        {
            var known = world.Route(cluster.Name).Known;
            if (!known.Contains(request.Service))
            {
                throw new OperationRefusedException(OperationRefusal.NotPossible(
                    $"The page of {cluster.Name} cannot use service '{request.Service}'. Use one of {string.Join(", ", known)}."));
            }
        }

        var refusal = clusters.Where(cluster => !cluster.Connected).Select(BreakGuard.Unreachable).FirstOrDefault();
        return new([.. clusters.Select(cluster => cluster.Name)], [.. clusters.SelectMany(cluster => Steps(cluster, request.Service))],
            Story(clusters, request.Service, world), refusal);
    }

    public static IEnumerable<OperationStep> Steps(ClusterSnapshot cluster, string service)
    {
        var (map, key) = (ClusterConfig.RouteMap, ClusterConfig.RouteKey);
        var patch = $"{{\"data\":{{\"{key}\":{JsonSerializer.Serialize(service)}}}}}";
        yield return new(
            cluster.Name, $"{cluster.Name}: patch ConfigMap {map}",
            cluster.Line("patch", "configmap", map, "--type", "merge", "--patch", patch))
        {
            Needs = AccessNeeds.Route,
            Act = async (hands, ct) =>
            {
                if (hands.World.Cluster(cluster.Name).Route == service)
                {
                    return StepProgress.Skipped($"already {service}");
                }
                await hands.Commands.SetRouteAsync(service, ct);
                return StepProgress.Done("accepted by the API server");
            },
        };
        yield return new(cluster.Name, $"{cluster.Name}: its page goes through {service}")
        {
            Look = (world, _) =>
                world.Route(cluster.Name).Service == service ? StepProgress.Done("seen")
                : world.Cluster(cluster.Name).Route == service ? StepProgress.Goes("ConfigMap read, connecting")
                : StepProgress.Waits(),
        };
    }

    private static ImmutableArray<string> Story(ImmutableArray<ClusterSnapshot> clusters, string service, ObservedState world)
    {
        var names = string.Join(" and ", clusters.Select(cluster => cluster.Name));
        var same = clusters.All(cluster => world.Route(cluster.Name).Service == service);
        return same
            ? [$"Nothing changes: pages of {names} already use {service}."]
            :
            [
                $"Pages of {names} switch to {service} within a second, without a restart.", Meaning(clusters, service, world),
                .. clusters.Where(cluster => service == ClusterConfig.Federated && cluster.Federated is null).Select(cluster =>
                    $"{cluster.Name} has no Service {service} yet: its page shows 500 until testdb is federated."),
            ];
    }

    private static string Meaning(ImmutableArray<ClusterSnapshot> clusters, string service, ObservedState world) => service switch
    {
        ClusterConfig.Own => OwnWay(clusters, world),
        _ when ImpactSummary.Left([], world).Length == 0 => ImpactSummary.NobodyAnswers,
        ClusterConfig.Federated => "Kubernetes connects them to a ready database in any cluster.",
        "group" => "The client itself knows every site's database and picks one that answers.",
        _ => $"Where {service} leads depends on its configuration.",
    };

    /// <summary>What a page meets that depends on the database of its own cluster alone.</summary>
    public static string OwnWay(IEnumerable<ClusterSnapshot> clusters, ObservedState world) =>
        clusters.Where(cluster => !world.KeepsServing(cluster.Name)).ToArray() is { Length: > 0 } down
            ? $"testdb of {ImpactSummary.Names(down)} does not answer now: attendees there see errors until it does."
            : "They depend on their own cluster's database alone: an outage there shows.";
}
