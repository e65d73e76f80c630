using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Operations.Kinds.Federations;

/// <summary>Builds the steps that several providers share.</summary>
internal static class FederationSteps
{
    /// <summary>The id of <see cref="WaitForEndpoint"/>.</summary>
    public const string EndpointStep = "endpoint-ready";

    /// <summary>The products react within seconds, so one that takes this long is not running.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(1);

    /// <summary>Marks a cluster whose federated service has only its own database, because no other one served.</summary>
    public static readonly StepFact<string> LocalOnly = new("localOnly");

    /// <summary>Waits for an endpoint in another cluster, because the local one alone is no failover.</summary>
    /// <param name="product">The product's name, for messages.</param>
    /// <param name="writes">The object that the product is expected to write.</param>
    /// <param name="timeout">One minute by default.</param>
    public static OperationStep WaitForEndpoint(string cluster, string product, string writes, TimeSpan? timeout = null) =>
        new(cluster, EndpointStep, $"{cluster}: {ClusterConfig.Federated} has a ready endpoint")
        {
            Timeout = new(
                timeout ?? Timeout,
                $"{product} did not write {writes} within {Wording.Duration(timeout ?? Timeout)}. Check that it runs in {cluster}, "
                    + "and that it selects the database's Service"),
            Obstacle = world => world.Cluster(cluster) is { HasFederatedPeer: false, Federated: { } all } && all.Any(end => end.Ready)
                ? $"waiting for another cluster's database: only the local one is behind {ClusterConfig.Federated} in {cluster}. "
                    + $"Check that {product} links the clusters."
                : null,
            Check = (world, _) => CheckEndpoints(world.Cluster(cluster), world, product, writes),
        };

    public static PlanLine NoPeerWarning(ClusterSnapshot cluster) => PlanLine.Warning(
        $"no other cluster's database is behind {ClusterConfig.Federated} in {cluster.Name}, so the shop there cannot fail over.");

    /// <param name="command">The equivalent kubectl line.</param>
    public static OperationStep Label(ClusterSnapshot cluster, string label, string value, string command) =>
        new(cluster.Name, "add-label", $"{cluster.Name}: label {cluster.Service}", command)
        {
            Needs = AccessNeeds.Label(cluster.Service),
            Act = async (context, ct) => await context.Commands.Federation.LabelAsync(label, value, ct)
                ? StepProgress.Done("labelled") : StepProgress.Skipped("already labelled"),
        };

    /// <inheritdoc cref="FederationCommands.RemoveLabelAsync"/>
    public static OperationStep RemoveLabel(ClusterSnapshot cluster, string label, string value, bool isPartOfManifest) =>
        new(cluster.Name, "remove-label", $"{cluster.Name}: remove the label of {cluster.Service}",
            cluster.Line("label", "svc", cluster.Service, $"{label}-"))
        {
            Needs = AccessNeeds.Label(cluster.Service),
            Act = async (context, ct) => Removed(
                await context.Commands.Federation.RemoveLabelAsync(label, value, isPartOfManifest, context.IsDryRun, ct),
                $"the label {label} on the Service {cluster.Service}", cluster),
        };

    /// <summary>Leaves a Service that Linkerd created to Linkerd, which deletes it with its last member.</summary>
    public static OperationStep DeleteService(ClusterSnapshot cluster) => new(
        cluster.Name, "delete-service", $"{cluster.Name}: delete Service {ClusterConfig.Federated}",
        cluster.Line("delete", "svc", ClusterConfig.Federated, "--ignore-not-found"))
    {
        Needs = AccessNeeds.Unfederate,
        Act = async (context, ct) =>
            context.World.Cluster(cluster.Name) is { IsMeshed: true, OwnsFederatedService: false, IsFederatedByOthers: false }
            ? StepProgress.Skipped("left to the mesh")
            : Removed(
                await context.Commands.Federation.DeleteServiceAsync(context.IsDryRun, ct),
                $"the Service {ClusterConfig.Federated}", cluster),
    };

    public static OperationStep WaitUntilGone(ClusterSnapshot cluster, string product) =>
        new(cluster.Name, "endpoints-gone", $"{cluster.Name}: its endpoints are gone")
        {
            Timeout = new(
                Timeout,
                $"{product} did not delete the endpoints of {ClusterConfig.Federated} within {Wording.Duration(Timeout)}. "
                    + $"Check that it runs in {cluster.Name}"),
            Check = (world, _) => world.Cluster(cluster.Name) switch
            {
                { OwnsFederatedService: true, FederatedUid: var uid } when uid != (cluster.FederatedUid ?? uid) => StepProgress.Left(
                    $"the Service {ClusterConfig.Federated} in {cluster.Name} (deleted, but recreated at once, as by Argo CD or Flux)"),
                { Federated: null } => StepProgress.Seen,
                { IsFederatedByOthers: true } => StepProgress.Skipped("the Service stays"),
                _ => StepProgress.Waits($"waiting for {product}"),
            },
        };

    /// <param name="what">The object, as the result names it if it stays.</param>
    public static StepProgress Removed(Removal removal, string what, ClusterSnapshot cluster) => removal switch
    {
        Removal.Done => StepProgress.Done("removed"),
        Removal.NotThere => StepProgress.Skipped("not there"),
        _ => StepProgress.Left($"{what} in {cluster.Name} (not created by DemoApp)"),
    };

    private static StepProgress CheckEndpoints(ClusterSnapshot cluster, ObservedState world, string product, string writes)
    {
        if (cluster.Federated?.Where(endpoint => endpoint.Ready).ToArray() is not { } ready)
        {
            return StepProgress.Waits($"waiting for {product} to write {writes}");
        }

        // While a database serves, its absence means that the product does not select it, so the timeout applies.
        if (ready.Length == 0)
        {
            return ImpactSummary.Left([], world).Length > 0
                ? StepProgress.Waits($"waiting for {product} to add an endpoint") : StepProgress.Goes("waiting for a ready database");
        }

        var done = StepProgress.Done(string.Join(", ", ready.Select(endpoint => endpoint.Target ?? endpoint.Address)));
        if (cluster.HasFederatedPeer)
        {
            return done;
        }

        return ImpactSummary.Left([cluster.Name], world).FirstOrDefault(other => !other.Endpoints.IsEmpty) is { } peer
            ? StepProgress.Waits($"waiting for {product} to add another cluster's database") with { BlockedBy = peer.Name }
            : done with { Facts = LocalOnly.Of(cluster.Name) };
    }
}
