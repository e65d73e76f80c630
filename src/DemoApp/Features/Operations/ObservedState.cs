using System.Collections.Immutable;
using DemoApp.Features.Operations.Stories;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Operations;

/// <summary>What is observed at one moment: all a plan, a guard or a step may judge by.</summary>
internal sealed record ObservedState(
    ImmutableArray<ClusterSnapshot> Clusters, ImmutableArray<TestdbHealth> Testdb, ImmutableArray<SiteRoute> Routes)
{
    /// <summary>
    /// The clusters whose database an accepted operation takes away: what is observed of them may not show it yet.
    /// </summary>
    public ImmutableArray<string> Breaking { get; init; } = [];

    /// <summary>Whether nodes of a cluster may be removed; see <see cref="OperationOptions"/>.</summary>
    public bool CanRemoveNodes { get; init; }

    /// <summary>The clusters whose database had writes that no other one has, when it was last asked.</summary>
    public ImmutableArray<string> Unsent { get; init; } = [];

    /// <summary>How long the acts of the story took when it was told last; empty: it was not.</summary>
    public ImmutableArray<StoryTime> StoryTimes { get; init; } = [];

    public IEnumerable<string> Names => Clusters.Select(cluster => cluster.Name);

    /// <exception cref="OperationRefusedException">There is no such cluster.</exception>
    public ClusterSnapshot Cluster(string name) => Clusters.FirstOrDefault(cluster => cluster.Name == name)
        ?? throw new OperationRefusedException(
            OperationRefusal.NotPossible($"There is no cluster '{name}'. Use one of {string.Join(", ", Names)}."));

    public SiteRoute Route(string cluster) => Routes.First(route => route.Site == cluster);

    /// <summary>Its API server and its database were asked, and the first answered: what is known of it is not left from before.</summary>
    public bool IsSeen(string cluster) =>
        Cluster(cluster) is { Connected: true, IsListed: true, Route: not null }
        && Testdb.FirstOrDefault(health => health.Site == cluster) is { Status: not TestdbStatus.Unknown };

    /// <summary>Its own database answers.</summary>
    public bool Serves(string cluster) => Testdb.FirstOrDefault(health => health.Site == cluster)?.Status == TestdbStatus.Serving;

    /// <summary>Something answers there, if only that this program may not use it: others may.</summary>
    public bool Answers(string cluster) =>
        Testdb.FirstOrDefault(health => health.Site == cluster) is { Status: TestdbStatus.Serving } or { Talks: true };

    /// <summary>Its own database answers, and nothing that was accepted takes it away.</summary>
    public bool KeepsServing(string cluster) => Serves(cluster) && !Breaking.Contains(cluster);

    /// <summary>Its rec runs, and its own database keeps serving.</summary>
    public bool IsHealthy(ClusterSnapshot cluster) =>
        cluster is { Connected: true, Rec: { IsUp: true, ClusterRecovery: false } }
        && KeepsServing(cluster.Name);
}

/// <param name="Service">The one its requests take now.</param>
/// <param name="Known">Those it has an address of.</param>
/// <param name="Answers">Whether that one answers, whichever cluster's database is behind it.</param>
internal sealed record SiteRoute(string Site, string Service, ImmutableArray<string> Known, bool Answers = true);
