using DemoApp.Features.Operations.Kinds;
using DemoApp.Kubernetes;
using DemoApp.Redis;

namespace DemoApp.Features.Operations.Stories;

/// <summary>
/// Defines each act's expected outcome and the operation that causes it. It decides from the observed state, so it does not matter who
/// broke or repaired a cluster.
/// </summary>
internal static class StoryScript
{
    /// <summary>A database that the story did not break counts as down only after this time, so one slow reply is not an outage.</summary>
    private static readonly TimeSpan MinOutage = TimeSpan.FromSeconds(2);

    /// <param name="started">The operation that the act has started, or null.</param>
    public static StoryContext Look(string act, StoryRequest story, ObservedState world, OperationView? started, DateTimeOffset now) => act switch
    {
        StoryActs.Healthy => Healthy(world),
        StoryActs.Break => Break(story, world, started, now),
        StoryActs.Watch => Watch(story.Cluster, world),
        StoryActs.Federate => Federate(story, world),
        StoryActs.Repair => Repair(story.Cluster, world),
        // The reset runs even if everything looks healthy, because faults may have been injected.
        _ => started is { Status: "succeeded" } ? StoryContext.Seen(started.Result ?? "Everything is as it was.")
            : StoryContext.Wants(new("reset"), "Everything goes back to the start."),
    };

    private static StoryContext Healthy(ObservedState world) => StateDrift.Of(world) is [var first, ..]
        ? StoryContext.Wants(new("reset"), first) : StoryContext.Seen("Every page is served by its own testdb.");

    private static StoryContext Break(StoryRequest story, ObservedState world, OperationView? started, DateTimeOffset now) =>
        world.Testdb.FirstOrDefault(health => health.Site == story.Cluster) is { Status: TestdbStatus.Refused or TestdbStatus.Silent } health
            && (started is not null || now - health.Since >= MinOutage)
            ? StoryContext.Seen(started is null ? $"testdb of {story.Cluster} was down already." : $"testdb of {story.Cluster} does not answer.")
            : StoryContext.Wants(story.Break, $"testdb of {story.Cluster} still answers.");

    private static StoryContext Watch(string cluster, ObservedState world) =>
        world.Testdb.FirstOrDefault(health => health.Site == cluster)?.Status switch
        {
            TestdbStatus.Serving => StoryContext.Needless($"testdb of {cluster} answers again."),
            TestdbStatus.Silent => StoryContext.Seen($"testdb of {cluster} accepts connections, but does not answer."),
            _ => StoryContext.Waits($"The rec of {cluster} is {world.Cluster(cluster).Rec?.State ?? "missing"}; no pod accepts connections yet."),
        };

    private static StoryContext Federate(StoryRequest story, ObservedState world) => world.Route(story.Cluster) switch
    {
        { Service: not ClusterConfig.Own, Answers: true } away => StoryContext.Seen($"The page of {story.Cluster} is served through {away.Service}."),
        _ when world.Serves(story.Cluster) => StoryContext.Needless($"testdb of {story.Cluster} answers again."),
        _ when ImpactSummary.Left([story.Cluster], world).Length == 0 => StoryContext.Needless("No other cluster has a database that answers."),
        _ when story.Away(world) is { } away => StoryContext.Wants(away, $"The page of {story.Cluster} waits for another database."),
        _ => StoryContext.Needless("The clusters have nothing to federate testdb with."),
    };

    private static StoryContext Repair(string cluster, ObservedState world) =>
        world.Serves(cluster) ? StoryContext.Seen($"testdb of {cluster} answers.")
        : NodeLoss.IsLost(world.Cluster(cluster), world) ? StoryContext.Needless($"{cluster} has lost its majority: only the reset brings it back.")
        : StoryContext.Wants(new("repair", Cluster: cluster), $"testdb of {cluster} does not answer yet.");
}

/// <param name="IsOver">Whether the outcome was observed or the act is no longer needed.</param>
/// <param name="HasOutcome">Whether the act has a visible result; false if it was skipped.</param>
/// <param name="Request">The operation that causes the outcome; null if the act only waits.</param>
internal sealed record StoryContext(bool IsOver, bool HasOutcome, string Detail, OperationRequest? Request = null)
{
    public static StoryContext Seen(string detail) => new(true, true, detail);

    public static StoryContext Needless(string detail) => new(true, false, detail);

    public static StoryContext Waits(string detail) => new(false, false, detail);

    public static StoryContext Wants(OperationRequest request, string detail) => new(false, false, detail, request);
}
