using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using static DemoApp.Features.Talk.Stories.StoryState;

namespace DemoApp.Features.Talk.Stories;

/// <summary>
/// Keeps a story at the act that the clusters show, whoever changed them: a presenter may use kubectl or a button instead of the clicker.
/// It is pure, starts no operation, and also moves a paused story.
/// </summary>
internal static class StoryPosition
{
    /// <summary>Follows the clusters, and lets <see cref="StoryMachine"/> take one step in the act that this leads to.</summary>
    /// <param name="refusal">Returns why an operation cannot start now, or null if it can.</param>
    public static (OperationView View, OperationRequest? Start) Step(
        OperationView view, StoryRequest request, ObservedState world, Func<OperationRequest, string?> refusal, TimeSpan timeout,
        DateTimeOffset now)
    {
        var story = Story.From(view);
        var settings = StorySettings.From(request with { Cluster = ChooseCluster(story, world) }, world);
        story = PauseIfUnattended(Follow(story with { Cluster = settings.Cluster }, settings, world, now));

        var started = world.AllOperations.FirstOrDefault(operation => operation.Id == story.StartedOperation);
        var context = StoryScript.Look(story.Next, settings, world, started, now);
        (story, var start) = StoryMachine.Step(story, context, started, context.Request is { } next ? refusal(next) : null, timeout, now);

        story = Follow(story, settings, world, now);
        return ((story with { Position = Locate(story.Reached, settings.Cluster, world).Act }).ToView(), start);
    }

    /// <summary>The room is where the cluster's outage is. A story adds only that it is yet to begin, or is over.</summary>
    public static OutageState Locate(Act reached, string cluster, ObservedState world)
    {
        var diagnosis = world.Diagnose(cluster);
        var observed = OutageState.Find([diagnosis], world.Interventions, world.Now);
        return reached switch
        {
            _ when observed.Phase == OutagePhase.Resetting => observed,
            Act.Healthy => new(OutagePhase.Healthy, cluster, HasFailover: false),
            Act.Repair when diagnosis.OpenIncident is null => observed with { Phase = OutagePhase.Repaired },
            Act.Reset => observed with { Phase = OutagePhase.Closed },
            _ => observed,
        };
    }

    /// <summary>If the presenter of a talk breaks another cluster than the planned one, the talk is about that cluster.</summary>
    private static string ChooseCluster(Story story, ObservedState world)
    {
        var planned = story.Operation.Clusters[0];
        if (story is { IsTalk: true, Next: Act.Break, State: not Begun })
        {
            return world.Names.Prepend(planned).FirstOrDefault(name => world.Diagnose(name).InRecovery) ?? planned;
        }
        return world.Names.FirstOrDefault(name => name == story.Cluster) ?? planned;
    }

    /// <summary>Applies <see cref="Unattended"/>. A story on a loop first finishes the round that it is in.</summary>
    private static Story PauseIfUnattended(Story story)
    {
        const string Why = "DemoApp was interrupted, and breaks a real cluster only when you say so.";
        return story is { WasInterrupted: true, Next: Act.Healthy or Act.Break, StartedOperation: null }
            ? story with { IsPaused = true, State = new AwaitingPress(), Hurry = false, WaitsFor = Why } : story;
    }

    private static Story Follow(Story story, StorySettings settings, ObservedState world, DateTimeOffset now)
    {
        var isRecovering = world.Diagnose(settings.Cluster).InRecovery;
        if (story.StartedOperation is not null || isRecovering)
        {
            story = story with { IsTentative = false };
        }
        if (FindUndoneAct(story, settings, world, now) is { } undone)
        {
            story = StoryMachine.Rewind(story, undone, now);
        }
        while (story is { State: AwaitingPress or Scheduled, Next: not (Act.Healthy or Act.Reset) }
            && StoryScript.Look(story.Next, settings, world, null, now) is { IsOver: true } context)
        {
            if (story.Next == Act.Break)
            {
                story = story with { IsTentative = !isRecovering };
            }
            story = StoryMachine.CompleteAct(story, context, now);
        }
        return story;
    }

    /// <summary>Returns the act to go back to because an earlier outcome no longer holds, or null.</summary>
    private static Act? FindUndoneAct(Story story, StorySettings settings, ObservedState world, DateTimeOffset now)
    {
        if (story.State is Begun { Operation: not null } or Ended)
        {
            return null;
        }
        if (story.IsTentative && world.Serves(settings.Cluster))
        {
            return Act.Break;
        }

        var isRecoveringAgain = world.Diagnose(settings.Cluster).InRecovery && !IsOver(Act.Watch);
        var isUndone = story.Next switch
        {
            Act.Federate => isRecoveringAgain,
            Act.Repair =>
                isRecoveringAgain || (world.Route(settings.Cluster).Service == ClusterConfig.Own && !IsOver(Act.Federate)),
            Act.Reset => story is { Reached: Act.Repair, State: not Begun } && IsOver(Act.Break),
            _ => false,
        };
        // From Watch, the story skips forward over whatever still holds.
        return isUndone ? Act.Watch : null;

        bool IsOver(Act act) => StoryScript.Look(act, settings, world, null, now).IsOver;
    }
}
