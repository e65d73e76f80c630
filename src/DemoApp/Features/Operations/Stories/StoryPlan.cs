using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Limits;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Stories;

/// <summary>Describes what each act will do and how long it will take.</summary>
internal static class StoryPlan
{
    /// <summary>These times were measured in the lab with <c>Lab:Pace</c> 1.</summary>
    private static readonly ImmutableArray<StoryTime> DefaultTimes =
    [
        new(StoryActs.Healthy, 0), new(StoryActs.Break, 1), new(StoryActs.Watch, 15), new(StoryActs.Federate, 1), new(StoryActs.Repair, 21),
        new(StoryActs.Reset, 1),
    ];

    public static ImmutableArray<string> Of(StoryRequest request, ClusterSnapshot cluster, ObservedState world)
    {
        var name = cluster.Name;
        var away = request.Away(world) switch
        {
            null => "there is no other way to a database, so this act is left out.",
            { Kind: "route" } => $"the page of {name} finds another cluster's database by itself (group).{Time(StoryActs.Federate, world)}",
            _ => $"the page of {name} switches to {ClusterConfig.Federated}, and another cluster's database serves it.{Time(StoryActs.Federate, world)}",
        };
        return
        [
            "Healthy: every page is served by its own testdb.",
            $"Break: the pods of {name} are deleted, and its page shows 500. {ImpactSummary.Of([name], world)}{Time(StoryActs.Break, world)}",
            $"Watch: the pods return, but testdb does not answer yet: 504.{Time(StoryActs.Watch, world)}",
            $"Federate: {away}",
            $"Repair: once the rec is Running, testdb of {name} is recovered.{Time(StoryActs.Repair, world)}",
            $"Reset: every page goes back to its own testdb.{Time(StoryActs.Reset, world)}",
            .. DataSource.Warnings([cluster], world),
            .. LimitGuard.Story(TimeLimit.Of(request.Break), [cluster]),
            .. Length(request, world),
            .. request.Repeat ? ["Then it begins again, until you stop it."] : (string[])[],
            .. request.Rehearsal ? ["At the end it says what will work on stage, and what will not."] : (string[])[],
        ];
    }

    /// <summary>Rounds up to whole seconds, which is precise enough for planning a talk.</summary>
    private static string Time(string act, ObservedState world) => string.Create(
        CultureInfo.InvariantCulture,
        $" {(IsMeasured(act, world) ? "Last time it took" : "It takes about")} {Math.Max(1, Math.Ceiling(Seconds(act, world))):0} s.");

    private static IEnumerable<string> Length(StoryRequest request, ObservedState world)
    {
        // Watch follows Break without a pause, and the last act has one only if the story repeats.
        var pauses = request.Repeat ? 5 : 4;
        var acts = StoryActs.All.Sum(act => Seconds(act, world));
        yield return request.Pause is not { } pause ? "Each act begins when you say so; Watch follows Break by itself."
            : pause == TimeSpan.Zero ? string.Create(CultureInfo.InvariantCulture, $"In all about {acts:0} s, without pauses.")
            : string.Create(CultureInfo.InvariantCulture, $"In all about {acts + (pauses * pause.TotalSeconds):0} s, with {pauses} pauses of {pause.TotalSeconds:0.#} s.");
        if (!StoryActs.All.Any(act => IsMeasured(act, world)))
        {
            yield return "These are times of the lab at its usual pace. Real clusters take minutes; a rehearsal measures yours.";
        }
    }

    private static bool IsMeasured(string act, ObservedState world) => world.StoryTimes.Any(time => time.Act == act);

    private static double Seconds(string act, ObservedState world) =>
        (world.StoryTimes.FirstOrDefault(time => time.Act == act) ?? DefaultTimes.First(time => time.Act == act)).Seconds;
}
