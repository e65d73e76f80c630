using System.Collections.Immutable;
using System.ComponentModel;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;

[assembly: RegisterKind<DemoApp.Features.Operations.Kinds.FederateKind>(Order = 3)]

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Puts the databases of all clusters behind one name, using the product that the clusters have.</summary>
internal sealed record FederateKind() : OperationKind<FederateRequest>(Id)
{
    public const string Id = "federate";
    public const string ShopsField = "the clusters whose shops are rerouted.";
    public const string GroupTakesOver = $"The route group takes over, because {FailedReason}.";

    private const string FailedReason = "the federation has failed in this outage";
    private const string UseGroup = "To fail over now, switch the shop to the route group.";

    public override string Description =>
        "puts all databases behind the service testdb-federated, and fails the shops in these clusters over to it.";

    public override OperationSubject Subject => OperationSubject.Route;

    public override Intent Intent => Intent.Reroute;

    public override string Remedy => "fail over";

    public override bool CanUndo => true;

    /// <summary>Returns the clusters whose shops the request reroutes.</summary>
    /// <exception cref="OperationRefusedException">One of them has no address for the federated service.</exception>
    public static ClusterSnapshot[] Shops(IReadOnlyList<string>? clusters, ObservedState world)
    {
        var shops = (clusters ?? []).Distinct().Select(world.Cluster).ToArray();
        var routes = shops.Select(shop => world.Route(shop.Name));
        if (routes.FirstOrDefault(route => !route.Known.Contains(ClusterConfig.Federated)) is { } routeless)
        {
            throw OperationRefusedException.NotPossible(
                $"The shop in {routeless.Site} has no address for {ClusterConfig.Federated}, because {WhyNot(routeless.Site, world)}. "
                + UseGroup);
        }
        return shops;
    }

    /// <summary>
    /// Lists the requests that can fail a shop over now, the preferred one first. That is the federation, unless it has failed in this
    /// outage: it would most likely fail again, and attendees would wait for its timeout once more.
    /// </summary>
    public static IEnumerable<OperationRequest> Failovers(string shop, ObservedState world)
    {
        var known = world.Clusters.Length > 1 ? world.Route(shop).Known : [];
        List<OperationRequest> failovers = [];
        if (known.Contains(ClusterConfig.Federated) && new FederateRequest([shop]) is var federate && federate.Draft(world).Refusal is null)
        {
            failovers.Add(federate);
        }
        if (known.Contains(TestdbRoute.Group))
        {
            failovers.Add(new RouteRequest(TestdbRoute.Group, shop));
        }
        if (FindFailure(shop, world) is not null)
        {
            failovers.Reverse();
        }
        return failovers;
    }

    /// <summary>Returns the failed federation whose place the request takes, or null. <see cref="GroupTakesOver"/> says so.</summary>
    public static OperationView? FindReplaced(OperationRequest request, ObservedState world) =>
        request is RouteRequest { Service: TestdbRoute.Group, Cluster: { } shop } ? FindFailure(shop, world) : null;

    /// <summary>
    /// Returns the preferred failover of each shop. One request covers all that federate, because it locks every cluster.
    /// </summary>
    public static OperationRequest[] PreferredFailovers(IEnumerable<string> shops, ObservedState world)
    {
        // A shop without a way right now gets a request all the same, because its refusal says why.
        var preferred = shops.Select(shop => Failovers(shop, world).FirstOrDefault(new FederateRequest([shop]))).ToArray();
        var federating = preferred.OfType<FederateRequest>().SelectMany(request => request.Clusters!).ToArray();
        return federating.Length == 0 ? preferred : [new FederateRequest(federating), .. preferred.OfType<RouteRequest>()];
    }

    /// <summary>Says why a shop does not fail over via the federated service. It completes "because …".</summary>
    public static string WhyNot(string shop, ObservedState world)
    {
        if (FederationProviders.Of(world) is null)
        {
            return "the clusters have no federation product in common";
        }

        var route = world.Route(shop);
        if (!route.Known.Contains(ClusterConfig.Federated))
        {
            return route.UsesPortForward
                ? "a port-forward cannot pass through a federated Service" : $"{route.Section}:Federated is not set";
        }

        if (FindFailure(shop, world) is not null)
        {
            return FailedReason;
        }

        return world.Clusters.FirstOrDefault(cluster => !cluster.Connected) is { } unreachable
            ? $"the API server of {unreachable.Name} is unreachable" : "the clusters' federation products are not known yet";
    }

    public override OperationVerbs Verbs(string clusters) =>
        new(StepNames.FailOver, $"Setting up the failover between {clusters}", $"Set up the failover between {clusters}");

    public override Task<Inventory> InspectAsync(ObservedStates states, CancellationToken ct) => states.RediscoverAsync(ct);

    public override OperationRequest Example(IReadOnlyList<string> clusters) => new FederateRequest([clusters[0]]);

    public override OperationDraft Draft(FederateRequest request, ObservedState world)
    {
        var (shops, unreachable) = (Shops(request.Clusters, world), BreakGuard.AnyUnreachable(world.Clusters));
        if (unreachable is not null)
        {
            unreachable = unreachable with { Detail = $"{unreachable.Detail} {UseGroup}" };
        }
        if (request.Marks is null && FederationProviders.Refusal(world) is { } refusal)
        {
            return new([.. world.Names], [], [], unreachable ?? refusal);
        }

        var provider = FederationProviders.Back(request, world);
        var steps = world.Clusters.SelectMany(cluster => provider.Steps(cluster).Concat(
            shops.Contains(cluster) ? RouteKind.Steps(cluster, ClusterConfig.Federated) : []));
        return new([.. world.Names], [.. steps], Plan(provider, shops, world), unreachable)
        {
            Marks = FederationProviders.MarksOf(provider),
        };
    }

    public override bool IsInEffect(OperationView view, OperationOrigin origin, ObservedState world) =>
        world.Clusters.Any(cluster => cluster.Federated is not null);

    public override OperationRequest Undo(OperationView view, OperationOrigin origin, ObservedState world) =>
        new UnfederateRequest(((FederateRequest)origin.Request).Clusters);

    /// <summary>A cluster whose peers are down has only its own database, which matters if its shop was rerouted.</summary>
    protected override string Success(OperationView view, string time)
    {
        var alone = FederationSteps.LocalOnly.In(view)
            .Where(cluster => view.Steps.Any(step => step.Id == $"{cluster}/patch-route")).ToArray();
        return alone.Length == 0 ? $"Failover set up in {time}."
            : $"Failover set up in {time}. The shop in {Wording.List(alone)} has only its own database, until another one serves.";
    }

    /// <summary>Returns the federation that has failed during the shop's current outage; null if none has, or a later one worked.</summary>
    private static OperationView? FindFailure(string shop, ObservedState world)
    {
        var last = world.AllOperations.FirstOrDefault(view =>
            view is { Kind: FederateKind, Status: OperationStatus.Succeeded or OperationStatus.Failed });
        if (last is not { Status: OperationStatus.Failed })
        {
            return null;
        }

        var diagnosis = world.Diagnose(shop);
        if (diagnosis.OpenIncident is { } incident)
        {
            return last.FinishedAt >= incident.BeganAt ? last : null;
        }

        // A database that has been down since DemoApp started may have no incident.
        return diagnosis.Facts.IsDatabaseDown && last.FinishedAt >= diagnosis.Facts.DatabaseSince ? last : null;
    }

    private static ImmutableArray<PlanLine> Plan(IFederationProvider provider, ClusterSnapshot[] shops, ObservedState world)
    {
        var database = Wording.DatabaseName(world.Clusters);
        var foreign = world.Clusters.Where(cluster => cluster.IsFederatedByOthers).ToArray();
        return
        [
            .. world.Clusters.All(cluster => cluster.Federated is not null)
                ? [$"{database} is already federated."]
                : (string[])[$"Federates {database} using {provider.Name}.", .. provider.Plan(world.Clusters[0])],
            .. PlanLine.If(foreign.Length > 0, PlanLine.Warning(
                $"DemoApp did not create the Service {ClusterConfig.Federated} in {Wording.Clusters(foreign, world)}, and uses it as it "
                    + $"is. {database} may become one of its endpoints.")),
            shops.Length == 0 ? "No shop uses it until you switch the route."
                : $"{Wording.Shops(shops, world, "then switches", "then switch")} to {ClusterConfig.Federated}.",
            .. PlanLine.If(shops.Length > 0 && ImpactSummary.Left([], world).Length == 0, ImpactSummary.NobodyAnswers),
        ];
    }
}

internal sealed record FederateRequest(
    [Description(FederateKind.ShopsField)] IReadOnlyList<string>? Clusters = null) : OperationRequest;
