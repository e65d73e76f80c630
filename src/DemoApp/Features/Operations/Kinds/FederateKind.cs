using System.Collections.Immutable;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Kinds;

/// <summary>Puts testdb of all clusters behind one name, with the product that the clusters have, or takes that back.</summary>
internal sealed class FederateKind(bool federated) : IOperationKind
{
    public string Name => federated ? "federate" : "unfederate";

    public string[] Fields => ["clusters"];

    public OperationSubject Subject => OperationSubject.Route;

    public OperationDraft Draft(OperationRequest request, ObservedState world)
    {
        var pages = (request.Clusters ?? []).Distinct().Select(name => world.Cluster(name).Name).ToImmutableArray();
        foreach (var page in pages.Where(page => !world.Route(page).Known.Contains(ClusterConfig.Federated)))
        {
            throw new OperationRefusedException(
                OperationRefusal.NotPossible($"The page of {page} cannot use {ClusterConfig.Federated}. Set Clusters:n:Federated."));
        }
        var away = world.Clusters.Where(cluster => !cluster.Connected).Select(BreakGuard.Unreachable).FirstOrDefault();
        if (federated && FederationProviders.Of(request, world) is null)
        {
            return new([.. world.Names], [], [], away ?? FederationProviders.Refusal(world));
        }
        var way = FederationProviders.Back(request, world);
        return new(
            [.. world.Names],
            [.. world.Clusters.SelectMany(cluster => federated ? Steps(way, cluster, pages) : StepsBack(way, cluster, pages))],
            Told(way, pages, world), away ?? (federated ? null : InUse(world, pages)))
        {
            Marks = FederationProviders.MarksOf(way),
        };
    }

    private ImmutableArray<string> Told(IFederationProvider way, ImmutableArray<string> pages, ObservedState world)
    {
        var names = string.Join(" and ", pages);
        var story = (federated, world.Clusters.Count(cluster => cluster.Federated is not null)) switch
        {
            (true, var there) when there == world.Clusters.Length => [way.Exists],
            (true, _) => [$"testdb is federated with {way.Name}.", .. way.Story],
            (false, 0) => ["testdb is not federated: there is nothing to remove."],
            _ => way.StoryBack,
        };
        return (federated, pages.IsEmpty) switch
        {
            (true, true) => [.. story, "No page uses it yet: switch the route next."],
            (true, false) => [
                .. story, $"Then pages of {names} switch to it.",
                .. ImpactSummary.Left([], world).Length == 0 ? (string[])[ImpactSummary.NobodyAnswers] : []],
            (false, true) => story,
            (false, false) => [
                $"First, pages of {names} switch back to their own testdb.",
                RouteKind.OwnWay(pages.Select(world.Cluster), world), .. story],
        };
    }

    private static IEnumerable<OperationStep> Steps(IFederationProvider way, ClusterSnapshot cluster, ImmutableArray<string> pages) =>
        pages.Contains(cluster.Name) ? way.Steps(cluster).Concat(RouteKind.Steps(cluster, ClusterConfig.Federated)) : way.Steps(cluster);

    /// <summary>A page leaves before what it goes through is taken away.</summary>
    private static IEnumerable<OperationStep> StepsBack(IFederationProvider way, ClusterSnapshot cluster, ImmutableArray<string> pages) =>
        pages.Contains(cluster.Name) ? RouteKind.Steps(cluster, ClusterConfig.Own).Concat(way.StepsBack(cluster)) : way.StepsBack(cluster);

    private static OperationRefusal? InUse(ObservedState world, ImmutableArray<string> leaving) =>
        world.Routes.FirstOrDefault(route => route.Service == ClusterConfig.Federated && !leaving.Contains(route.Site)) is { } user
            ? OperationRefusal.Conflict(
                "Still in use", $"The page of {user.Site} uses {ClusterConfig.Federated} and would fail. Switch its route to testdb first.")
            : null;
}
