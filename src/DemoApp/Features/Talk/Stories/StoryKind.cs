using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Talk.Stories;

/// <summary>Runs the whole demo. Each act starts an operation of another kind once the previous act's outcome is observed.</summary>
internal sealed record StoryKind() : OperationKind<StoryRequest>("story")
{
    public override string Description => "plays the whole demo, from the break to the reset. Takes a few minutes.";

    public override OperationSubject Subject => OperationSubject.Story;

    public override string Act => Name;

    public override bool CanUndo => true;

    public override bool HasDeadline => false;

    public override OperationDriver Driver => (id, services, ct) => services.GetRequiredService<StoryRunner>().RunAsync(id, ct);

    public override OperationVerbs Verbs(string clusters) =>
        new($"Story ({clusters})", $"Story ({clusters})", $"Story ({clusters}) finished");

    public override Task<Inventory> InspectAsync(ObservedStates states, CancellationToken ct) => states.RediscoverAsync(ct);

    public override OperationRequest Example(IReadOnlyList<string> clusters) => new StoryRequest(clusters[0], Pause: "10");

    public override OperationDraft Draft(StoryRequest request, ObservedState world)
    {
        var story = StorySettings.From(request, world);
        var cluster = world.Cluster(story.Cluster);
        var first = story.Break.Draft(world);
        OperationRequest?[] later = [story.Away(world), new RepairRequest(story.Cluster), ResetKind.Request];
        return new(
            [cluster.Name], [.. StoryActs.All.Select(act => new OperationStep(cluster.Name, act, StoryActs.Title(act)))],
            StoryPlan.Of(story, cluster, world),
            StartRefusal(world) ?? first.Refusal)
        {
            Starts =
            [
                .. first.Steps,
                .. later.OfType<OperationRequest>().SelectMany(next => next.Draft(world).Steps),
            ],
            Initialize = view => view with { Status = OperationStatus.Playing, Story = StoryMachine.Begin(story, view.StartedAt) },
        };
    }

    public override bool IsValid(OperationView view) => view.Story is { IsSound: true } && view.Steps.Length == StoryActs.All.Length;

    public override bool IsInEffect(OperationView view, OperationOrigin origin, ObservedState world) => !StateDrift.Of(world).IsEmpty;

    public override OperationRequest Undo(OperationView view, OperationOrigin origin, ObservedState world) => ResetKind.Request;

    /// <summary>Includes what the story left behind, for as long as that drift lasts.</summary>
    public override string Result(OperationView view, string time)
    {
        if (view.Story is not { } story)
        {
            return base.Result(view, time);
        }

        var left = story.Left.IsEmpty ? "" : $" {string.Join(" ", story.Left)} Reset to bring everything back.";
        var act = $"{StoryActs.Title(story.Act)}, act {StoryActs.All.IndexOf(story.Act) + 1} of {StoryActs.All.Length}";
        return (view.Status, story.Verdict.Where(check => check.Ok != true).Select(check => check.Name).ToArray()) switch
        {
            (OperationStatus.Succeeded, _) when !story.Rehearsal => $"Finished in {time}.",
            (OperationStatus.Succeeded, []) => $"Rehearsed in {time}: ready for the stage.",
            (OperationStatus.Cancelled, _) => $"Stopped after {time}, in {act}.{left}",
            (_, [_, ..] open) => $"Rehearsed in {time}. Not ready for the stage: {string.Join(", ", open)}.{left}",
            _ => $"Failed: {view.FailureReason}.{left}",
        };
    }

    /// <summary>Mistakes in the settings come first, because a reset does not fix them.</summary>
    private static OperationRefusal? StartRefusal(ObservedState world)
    {
        if (AddressGuard.SharedDatabase(world) is { } shared)
        {
            return OperationRefusal.Conflict("Same database", shared);
        }
        foreach (var cluster in world.Clusters)
        {
            if (AddressGuard.TunnelRefusal(cluster, world) is { } refusal)
            {
                return refusal;
            }
            if (AddressGuard.NeverAnswered(cluster, world) is { } problem)
            {
                return OperationRefusal.Conflict("Never reached", $"{problem} If it was broken before DemoApp started, reset instead.");
            }
        }
        if (StateDrift.Obstacles(world) is [var left, ..])
        {
            return OperationRefusal.Conflict("Not at the start", $"The story needs a healthy start. {left} Reset first.");
        }
        return world.FindUnsettled() is { } why
            ? OperationRefusal.Conflict("Not at the start", $"The story needs a healthy start. {why}") : null;
    }
}
