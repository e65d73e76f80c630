using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;

namespace DemoApp.Features.Operations.Kinds.Federations;

/// <summary>Builds the steps that several providers share.</summary>
internal static class FederationSteps
{
    private const string NotOurs = "not made by DemoApp: it stays";

    /// <summary>The products react within seconds, so one that takes this long is not running.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);

    /// <param name="product">The product's name, for messages.</param>
    /// <param name="writes">The object that the product is expected to write.</param>
    /// <param name="limit">The step's timeout; one minute by default.</param>
    public static OperationStep Behind(string cluster, string product, string writes, TimeSpan? limit = null) => new(
        cluster, $"{cluster}: a ready database is behind it")
    {
        Patience = new(
            limit ?? Limit, $"{product} did not write {writes} within {(limit ?? Limit).TotalMinutes:0} min. Check that it runs in {cluster}"),
        Look = (world, _) => world.Cluster(cluster).Federated is not { } endpoints ? StepProgress.Waits($"waiting for {product} to write {writes}")
            : endpoints.Where(endpoint => endpoint.Ready).ToArray() is { Length: > 0 } ready
                ? StepProgress.Done(string.Join(", ", ready.Select(endpoint => endpoint.Target ?? endpoint.Address)))
            : StepProgress.Goes("waiting for a ready database"),
    };

    public static OperationStep DeleteService(ClusterSnapshot cluster, string notOurs = NotOurs) => new(
        cluster.Name, $"{cluster.Name}: delete Service {ClusterConfig.Federated}",
        cluster.Line("delete", "svc", ClusterConfig.Federated, "--ignore-not-found"))
    {
        Needs = AccessNeeds.Unfederate,
        Act = async (hands, ct) => Seen(await hands.Commands.Federation.DeleteServiceAsync(ct), "deleted", "does not exist", notOurs),
    };

    public static OperationStep Gone(string cluster, string product) => new(cluster, $"{cluster}: its endpoints are gone")
    {
        Patience = new(Limit, $"{product} has not deleted the endpoints of {ClusterConfig.Federated} within a minute. Check that it runs in {cluster}"),
        Look = (world, _) => world.Cluster(cluster) switch
        {
            { Federated: null } => StepProgress.Done("seen"),
            { IsFederatedByOthers: true } => StepProgress.Skipped("the service was not made by DemoApp and stays"),
            _ => StepProgress.Waits($"waiting for {product}"),
        },
    };

    public static StepProgress Seen(Removal removal, string done, string notThere, string notOurs = NotOurs) => removal switch
    {
        Removal.Done => StepProgress.Done(done),
        Removal.NotThere => StepProgress.Skipped(notThere),
        _ => StepProgress.Skipped(notOurs),
    };
}
