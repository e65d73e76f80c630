using System.Collections.Immutable;
using DemoApp.Features.Operations.Kinds.Faults;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Operations.Diagnosis;

/// <summary>One observation of a cluster. The watches and a stored report both provide it, so both get the same diagnosis.</summary>
/// <param name="Database">The status of the cluster's own database.</param>
/// <param name="Route">The service that its shop uses.</param>
/// <param name="Shop">The status of that service.</param>
internal sealed record ClusterFacts(string Name, RecSnapshot? Rec, Quorum Quorum, TestdbStatus Database, string Route, TestdbStatus Shop)
{
    public bool ArePodsVisible { get; init; }

    public bool IsFederated { get; init; }

    /// <summary>The kinds of the active network faults.</summary>
    public ImmutableArray<string> Faults { get; init; } = [];

    /// <summary>Whether a network fault keeps the database's responses from reaching the shop.</summary>
    public bool IsBlocked { get; init; }

    /// <summary>Whether the database replies with errors, or the port-forward to it is broken. A repair fixes neither.</summary>
    public bool HasAccessProblem { get; init; }

    /// <summary>Whether a stored operation or report shows a recovery that no repair has followed.</summary>
    public bool WasLeftBroken { get; init; }

    public bool IsDatabaseDown => Database is TestdbStatus.Refused or TestdbStatus.Silent;

    public bool IsShopDown => Shop is TestdbStatus.Refused or TestdbStatus.Silent;

    public bool IsRerouted => Route != TestdbRoute.Own;

    public static ClusterFacts From(ClusterSnapshot cluster, TestdbHealth? database, string route, TestdbStatus shop) =>
        new(cluster.Name, cluster.Rec, Quorum.Of(cluster), database?.Status ?? TestdbStatus.Unknown, route, shop)
        {
            ArePodsVisible = cluster.Connected && cluster.Stale.All(stale => stale.Resource != "pods") && Quorum.IsKnown(cluster),
            IsFederated = cluster.Federated is not null,
            Faults = [.. cluster.Chaos.Faults.Where(chaos => chaos is { IsShown: true, IsInjected: true }).Select(FaultTypes.KindOf)],
            IsBlocked = FaultAdvice.Blocking(cluster) is not null,
            HasAccessProblem = database is { Talks: true } or { TunnelError: not null },
        };
}
