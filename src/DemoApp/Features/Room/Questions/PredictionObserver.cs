using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Targets;
using DemoApp.Redis.Probing;

namespace DemoApp.Features.Room.Questions;

/// <summary>Reads what <see cref="PredictionRules"/> needs from the clusters, the operations and the probes.</summary>
internal sealed class PredictionObserver(EndpointProbes probes, LabStatus? lab = null)
{
    public PredictionFacts Observe(string name, ObservedState world)
    {
        var facts = Observe(name, world, probes.Current);
        return facts with { HasRemedy = facts.HasRemedy || lab?.IsDatabaseRecovering() == true };
    }

    public static PredictionFacts Observe(string name, ObservedState world, IReadOnlyList<EndpointHealth> probed)
    {
        var (cluster, diagnosis) = (world.Cluster(name), world.Diagnose(name));
        var remedies =
            from operation in world.AllOperations
            where operation.Kind.Intent == Intent.Reset || (operation.Kind.Intent == Intent.Repair && operation.Clusters.Contains(name))
            where operation.Status != OperationStatus.Failed && operation.StartedAt >= diagnosis.Incident?.BeganAt
            select operation;
        var endpoints =
            from endpoint in cluster.Federated ?? []
            where endpoint.Ready
            select EndpointView.Of(endpoint, probed, world.Clusters, site => world.Health(site)!).Status;
        return new(world.Now, diagnosis, world.Health(name)!)
        {
            HasRemedy = remedies.Any(),
            WillFederate = diagnosis.Facts.IsDatabaseDown && WillFederate(name, world),
            HasFederatedPeer = cluster.HasFederatedPeer,
            HasFederatedBoth = cluster.HasFederatedBoth,
            Endpoints = [.. endpoints],
        };
    }

    private static bool WillFederate(string cluster, ObservedState world) =>
        FederateKind.Failovers(cluster, world).FirstOrDefault() is FederateRequest && FederationProviders.Of(world) is { IsMesh: false };
}
