using System.Collections.Immutable;

namespace DemoApp.Features.Operations.Kinds.Federations;

/// <summary>Chooses the product by which testdb is federated: one that every cluster has. Pure.</summary>
internal static class FederationProviders
{
    private const string Mark = "federation";

    /// <summary>The preferred first.</summary>
    private static readonly ImmutableArray<IFederationProvider> All = [new CalicoProvider(), new ServiceExportProvider(), new LinkerdProvider(), new CiliumProvider()];

    /// <summary>What a cluster has that did not say so: before, all were taken for Calico's.</summary>
    private static IFederationProvider Default => All[0];

    /// <returns>Null: the clusters have none in common.</returns>
    public static IFederationProvider? Of(ObservedState world) => All.FirstOrDefault(
        way => world.Clusters.All(cluster => cluster.Federations is not { } found || found.Any(api => api.Product == way.Product)));

    /// <summary>The same as before the restart, for an operation that goes on after one.</summary>
    public static IFederationProvider? Of(OperationRequest request, ObservedState world) => request.Marks is not { } marks ? Of(world)
        : All.FirstOrDefault(way => $"{way.Product}" == marks.GetValueOrDefault(Mark)) ?? Default;

    /// <summary>The one to take back with. Where there is none now, one may have been there before.</summary>
    public static IFederationProvider Back(OperationRequest request, ObservedState world) => Of(request, world) ?? Default;

    public static ImmutableDictionary<string, string> MarksOf(IFederationProvider? way) => way is null
        ? ImmutableDictionary<string, string>.Empty : ImmutableDictionary<string, string>.Empty.Add(Mark, $"{way.Product}");

    /// <summary>Null: testdb can be federated.</summary>
    public static OperationRefusal? Refusal(ObservedState world)
    {
        if (Of(world) is not null)
        {
            return null;
        }
        var products = string.Join(", ", All.SkipLast(1).Select(way => way.Name));
        var instead = world.Routes.All(route => route.Known.Contains("group"))
            ? " Use the route group instead. It needs none of them: the shop itself picks a database that answers." : "";
        return OperationRefusal.NotPossible(
            $"testdb cannot be federated: {ImpactSummary.Names(world.Clusters)} do not all have {products} or {All[^1].Name}.{instead}");
    }
}
