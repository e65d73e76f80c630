using DemoApp.Features.Operations.Kinds;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Operations.Stories;

/// <summary>
/// What each act is about: what must be seen before it is over, and what brings that about. It judges by what is observed, so it does not
/// matter who broke or healed something. Pure.
/// </summary>
internal static class StoryScript
{
    /// <summary>A database that the story did not break counts as down only after this long: one late answer is no outage.</summary>
    private static readonly TimeSpan Sure = TimeSpan.FromSeconds(2);

    /// <param name="started">The operation that the act has started; null: none yet.</param>
    public static StoryContext Look(string act, StoryRequest order, ObservedState world, OperationView? started, DateTimeOffset now) => act switch
    {
        StoryActs.Healthy => Healthy(world),
        StoryActs.Break => Break(order, world, started, now),
        StoryActs.Watch => Watch(order.Cluster, world),
        StoryActs.Federate => Federate(order, world),
        StoryActs.Repair => Repair(order.Cluster, world),
        // Also where all is well: somebody may have injected faults.
        _ => started is { Status: "succeeded" } ? StoryContext.Seen(started.Result ?? "Everything is as it was.")
            : StoryContext.Wants(new("reset"), "Everything goes back to the start."),
    };

    private static StoryContext Healthy(ObservedState world) => StateDrift.Of(world) is [var first, ..]
        ? StoryContext.Wants(new("reset"), first) : StoryContext.Seen("Every page is served by its own testdb.");

    private static StoryContext Break(StoryRequest order, ObservedState world, OperationView? started, DateTimeOffset now) =>
        world.Testdb.FirstOrDefault(health => health.Site == order.Cluster) is { Status: TestdbStatus.Refused or TestdbStatus.Silent } health
            && (started is not null || now - health.Since >= Sure)
            ? StoryContext.Seen(started is null ? $"testdb of {order.Cluster} was down already." : $"testdb of {order.Cluster} does not answer.")
            : StoryContext.Wants(order.Break, $"testdb of {order.Cluster} still answers.");

    private static StoryContext Watch(string cluster, ObservedState world) =>
        world.Testdb.FirstOrDefault(health => health.Site == cluster)?.Status switch
        {
            TestdbStatus.Serving => StoryContext.Needless($"testdb of {cluster} answers again."),
            TestdbStatus.Silent => StoryContext.Seen($"testdb of {cluster} accepts connections, but does not answer."),
            _ => StoryContext.Waits($"The rec of {cluster} is {world.Cluster(cluster).Rec?.State ?? "missing"}; no pod accepts connections yet."),
        };

    private static StoryContext Federate(StoryRequest order, ObservedState world) => world.Route(order.Cluster) switch
    {
        { Service: not ClusterConfig.Own, Answers: true } away => StoryContext.Seen($"The page of {order.Cluster} is served through {away.Service}."),
        _ when world.Serves(order.Cluster) => StoryContext.Needless($"testdb of {order.Cluster} answers again."),
        _ when ImpactSummary.Left([order.Cluster], world).Length == 0 => StoryContext.Needless("No other cluster has a database that answers."),
        _ when order.Away(world) is { } away => StoryContext.Wants(away, $"The page of {order.Cluster} waits for another database."),
        _ => StoryContext.Needless("The clusters have nothing to federate testdb with."),
    };

    private static StoryContext Repair(string cluster, ObservedState world) =>
        world.Serves(cluster) ? StoryContext.Seen($"testdb of {cluster} answers.")
        : NodeLoss.IsLost(world.Cluster(cluster), world) ? StoryContext.Needless($"{cluster} has lost its majority: only the reset brings it back.")
        : StoryContext.Wants(new("repair", Cluster: cluster), $"testdb of {cluster} does not answer yet.");
}

/// <param name="IsOver">Its outcome is there, or it has become needless.</param>
/// <param name="HasOutcome">There is something for the room to see.</param>
/// <param name="Request">What brings the outcome about; null: it comes by itself.</param>
internal sealed record StoryContext(bool IsOver, bool HasOutcome, string Detail, OperationRequest? Request = null)
{
    public static StoryContext Seen(string detail) => new(true, true, detail);

    public static StoryContext Needless(string detail) => new(true, false, detail);

    public static StoryContext Waits(string detail) => new(false, false, detail);

    public static StoryContext Wants(OperationRequest request, string detail) => new(false, false, detail, request);
}
