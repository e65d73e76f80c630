using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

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
        var settings = StorySettings.From(request with { Cluster = ChooseCluster(view, world) }, world);
        view = Follow(view with { Story = view.Story! with { Cluster = settings.Cluster } }, settings, world, now);

        view = Unattended.PauseBeforeBreak(view);
        var started = world.AllOperations.FirstOrDefault(operation => operation.Id == view.Story!.Operation);
        var context = StoryScript.Look(view.Story!.Next!, settings, world, started, now);
        (view, var start) = StoryMachine.Step(view, context, started, context.Request is { } next ? refusal(next) : null, timeout, now);

        view = Follow(view, settings, world, now);
        return (view with { Story = view.Story! with { Position = StoryActs.Of(Locate(view.Story, settings.Cluster, world)) } }, start);
    }

    /// <summary>The room is where the cluster's outage is. A story adds only that it is yet to begin, or is over.</summary>
    public static OutageState Locate(StoryView story, string cluster, ObservedState world)
    {
        var diagnosis = world.Diagnose(cluster);
        var observed = OutageState.Find([diagnosis], world.Interventions, world.Now);
        return story.Act switch
        {
            _ when observed.Phase == OutagePhase.Resetting => observed,
            StoryActs.Healthy => new(OutagePhase.Healthy, cluster, HasFailover: false),
            StoryActs.Repair when diagnosis.OpenIncident is null => observed with { Phase = OutagePhase.Repaired },
            StoryActs.Reset => observed with { Phase = OutagePhase.Closed },
            _ => observed,
        };
    }

    /// <summary>If the presenter of a talk breaks another cluster than the planned one, the talk is about that cluster.</summary>
    private static string ChooseCluster(OperationView view, ObservedState world)
    {
        var planned = view.Clusters[0];
        if (view.Story is { Pause: null, Next: StoryActs.Break, BegunAt: null })
        {
            return world.Names.Prepend(planned).FirstOrDefault(name => world.Diagnose(name).InRecovery) ?? planned;
        }
        return world.Names.FirstOrDefault(name => name == view.Story!.Cluster) ?? planned;
    }

    private static OperationView Follow(OperationView view, StorySettings settings, ObservedState world, DateTimeOffset now)
    {
        if (view.Story!.Operation is not null || world.Diagnose(settings.Cluster).InRecovery)
        {
            view = view with { Story = view.Story with { IsTentative = false } };
        }
        if (FindUndoneAct(view.Story, settings, world, now) is { } undone)
        {
            view = StoryMachine.Rewind(view, undone, now);
        }
        while (view.Story is { BegunAt: null, Next: { } act and not (StoryActs.Healthy or StoryActs.Reset) }
            && StoryScript.Look(act, settings, world, null, now) is { IsOver: true } context)
        {
            if (act == StoryActs.Break)
            {
                view = view with { Story = view.Story with { IsTentative = !world.Diagnose(settings.Cluster).InRecovery } };
            }
            view = StoryMachine.CompleteAct(view, context, now);
        }
        return view;
    }

    /// <summary>Returns the act to go back to because an earlier outcome no longer holds, or null.</summary>
    private static string? FindUndoneAct(StoryView story, StorySettings settings, ObservedState world, DateTimeOffset now)
    {
        if (story.Operation is not null || story.Next is null)
        {
            return null;
        }
        if (story.IsTentative && world.Serves(settings.Cluster))
        {
            return StoryActs.Break;
        }

        var isRecoveringAgain = world.Diagnose(settings.Cluster).InRecovery && !IsOver(StoryActs.Watch);
        var isUndone = story.Next switch
        {
            StoryActs.Federate => isRecoveringAgain,
            StoryActs.Repair =>
                isRecoveringAgain || (world.Route(settings.Cluster).Service == ClusterConfig.Own && !IsOver(StoryActs.Federate)),
            StoryActs.Reset => story is { Act: StoryActs.Repair, BegunAt: null } && IsOver(StoryActs.Break),
            _ => false,
        };
        // From Watch, the story skips forward over whatever still holds.
        return isUndone ? StoryActs.Watch : null;

        bool IsOver(string act) => StoryScript.Look(act, settings, world, null, now).IsOver;
    }
}
