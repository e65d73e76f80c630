using System.Collections.Immutable;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;

[assembly: RegisterKind<DemoApp.Features.Talk.Stories.StoryKind>(Order = 9)]

namespace DemoApp.Features.Talk.Stories;

/// <summary>Runs the whole demo. Each act starts an operation of another kind once the previous act's outcome is observed.</summary>
internal sealed record StoryKind() : OperationKind<StoryRequest>("story")
{
    public override string Description => "plays the whole demo, from the break to the reset. Takes a few minutes.";

    public override OperationSubject Subject => OperationSubject.Story;

    public override Intent Intent => Intent.Present;

    public override bool IsScenario => true;

    public override bool IsBackground => true;

    public override bool CanUndo => true;

    public override OperationDriver Driver => (id, services, ct) => services.GetRequiredService<StoryRunner>().RunAsync(id, ct);

    public override OperationVerbs Verbs(string clusters) =>
        new($"Story ({clusters})", $"Story ({clusters})", $"Story ({clusters}) finished");

    public override Task<Inventory> InspectAsync(ObservedStates states, CancellationToken ct) => states.RediscoverAsync(ct);

    public override OperationRequest Example(IReadOnlyList<string> clusters) => new StoryRequest(clusters[0], Pause: "10");

    public override OperationDraft Draft(StoryRequest request, ObservedState world)
    {
        var story = StorySettings.From(request, world);
        var cluster = world.Cluster(story.Cluster);
        var breakDraft = story.Break.Draft(world);
        OperationRequest?[] laterRequests = [story.Away(world), new RepairRequest(story.Cluster), ResetKind.Request];
        var laterSteps = laterRequests.OfType<OperationRequest>().SelectMany(later => later.Draft(world).Steps);
        var acts = StoryActs.All.Select(act => new OperationStep(cluster.Name, act.Name(), StoryActs.Title(act)));
        return new([cluster.Name], [.. acts], StoryPlan.Of(story, cluster, world), StartRefusal(world) ?? breakDraft.Refusal)
        {
            Starts = [.. breakDraft.Steps, .. laterSteps],
            Initialize = view => view with { Status = OperationStatus.Playing, Story = StoryMachine.Begin(story, view.StartedAt) },
        };
    }

    public override bool IsValid(OperationView view) =>
        view is { Story: not null, Lesson: null, Clusters: [_, ..] } && view.Steps.Length == StoryActs.All.Length;

    public override OperationView MarkInterrupted(OperationView view) => (Story.From(view) with { WasInterrupted = true }).ToView();

    /// <summary>A running story also remembers a break with kubectl.</summary>
    public override DateTimeOffset? FindUnhealedBreak(ImmutableArray<OperationView> operations, string cluster) => operations
        .Where(operation => operation.IsRunning).Select(operation => operation.Story)
        .FirstOrDefault(story => story is { IsTentative: false, Next: Act.Federate or Act.Repair } && story.Cluster == cluster)?.BrokenAt;

    /// <summary>Lists what a story that ended early has left behind.</summary>
    public override OperationView Observe(OperationView view, bool isLatest, ObservedState world)
    {
        var left = isLatest ? StateDrift.Of(world) : [];
        // Records compare arrays by reference, so an equal copy would be published as a change.
        if (view.Story is not { } story || story.Left.SequenceEqual(left))
        {
            return view;
        }
        return view with { Story = story with { Left = left } };
    }

    public override bool IsInEffect(OperationView view, OperationOrigin origin, ObservedState world) => !StateDrift.Of(world).IsEmpty;

    public override OperationRequest Undo(OperationView view, OperationOrigin origin, ObservedState world) => ResetKind.Request;

    /// <summary>Includes what the story left behind, for as long as that drift lasts.</summary>
    public override string Result(OperationView view, string time)
    {
        if (view.Story is not { } story)
        {
            return base.Result(view, time);
        }

        if (view.Status == OperationStatus.Succeeded && !story.Rehearsal)
        {
            return $"Finished in {time}.";
        }

        var driftNote = story.Left.IsEmpty ? "" : $" {string.Join(" ", story.Left)} Reset to bring everything back.";
        if (view.Status == OperationStatus.Cancelled)
        {
            return $"Stopped after {time}, in the act {StoryActs.Title(story.Act)}.{driftNote}";
        }

        var openChecks = story.Verdict.Where(check => check.Ok != true).Select(check => check.Name).ToArray();
        if (openChecks.Length > 0)
        {
            return $"Rehearsed in {time}. Not ready for the stage: {string.Join(", ", openChecks)}.{driftNote}";
        }
        if (view.Status == OperationStatus.Succeeded)
        {
            return $"Rehearsed in {time}: ready for the stage.";
        }
        return $"Failed: {view.FailureReason}.{driftNote}";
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
        if (StateDrift.Obstacles(world) is [var obstacle, ..])
        {
            return OperationRefusal.Conflict(
                "Not at the start", $"The story needs a healthy start. {obstacle.Description} {obstacle.Advice}");
        }
        if (world.FindUnsettled() is { } why)
        {
            return OperationRefusal.Conflict("Not at the start", $"The story needs a healthy start. {why}");
        }
        return null;
    }
}
