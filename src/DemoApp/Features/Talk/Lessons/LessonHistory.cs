using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Talk.Lessons;

/// <summary>Tells from the stored operations and the incidents which lessons were played, and what is none of their doing.</summary>
internal static class LessonHistory
{
    /// <summary>A failure that was accepted just before its lesson stopped shows its first sign within this time.</summary>
    private static readonly TimeSpan Lag = TimeSpan.FromSeconds(10);

    /// <summary>Returns the lesson that plays, or that has ended with nothing but its healing since; otherwise null.</summary>
    public static OperationView? FindCurrent(ObservedState world) =>
        OperationOrder.Requested(world.AllOperations).FirstOrDefault() is { Lesson: not null } latest
        && (latest.FinishedAt is not { } end || (Ending.Holds(end, [], [], world.Now) && FindOtherFailure(latest, world) is null))
            ? latest : null;

    /// <summary>Also returns a lesson that another failure has stopped, for as long as that failure lasts.</summary>
    public static OperationView? FindLatest(ObservedState world) =>
        OperationOrder.Requested(world.AllOperations).FirstOrDefault() is { Lesson: not null, Status: OperationStatus.Failed } stopped
        && FindOtherFailure(stopped, world) is { } cluster && world.Diagnose(cluster).OpenIncident?.BeganAt <= stopped.FinishedAt
            ? stopped : FindCurrent(world);

    /// <summary>Returns the latest lesson, or once that is closed, the one that the presenter has opened again.</summary>
    public static OperationView? FindShown(ObservedState world)
    {
        var latest = FindLatest(world);
        return latest is { IsClosed: true } ? Played(world).FirstOrDefault(played => played.Id == latest.Reopened) : latest;
    }

    /// <summary>Returns the lessons that were played to their end since the current ending began.</summary>
    public static IEnumerable<OperationView> Played(ObservedState world) => FindCurrent(world) is { Lesson: { } current }
        ? from operation in OperationOrder.Requested(world.AllOperations).TakeWhile(operation => operation.Lesson is not null)
          where operation.Status == OperationStatus.Succeeded && operation.Lesson!.Ending?.BeganAt == current.Ending?.BeganAt
          select operation
        : [];

    /// <summary>Says what has happened during a lesson that would enter its figures, or returns null.</summary>
    public static string? FindInterference(OperationView lesson, ObservedState world)
    {
        if (world.AllOperations.FirstOrDefault(other => other.Order > lesson.Order && other.Parent != lesson.Id) is { } other)
        {
            return $"Somebody started another operation: {other.Verbs.Title}";
        }

        if (FindOtherFailure(lesson, world) is { } cluster)
        {
            return $"Another failure began in {cluster}, so the lesson's figures would be wrong";
        }

        return !HasCausedItsFailure(lesson) || LessonScript.Find(lesson.Lesson!.Id)!.HasItsRoutes(lesson.Lesson.Cluster, world)
            ? null : "Somebody changed a shop's route, so the lesson's figures would be wrong";
    }

    /// <summary>Returns a cluster that has failed since the lesson started, in a way that the lesson does not explain.</summary>
    private static string? FindOtherFailure(OperationView lesson, ObservedState world)
    {
        return world.Names.FirstOrDefault(name => world.Diagnose(name).Incident is { } incident
            && !(incident.EndedAt < lesson.StartedAt) && incident.IsFailure(world.Now) && !IsOwn(name, incident));

        bool IsOwn(string cluster, ClusterIncident incident) =>
            LessonScript.Find(lesson.Lesson!.Id) is { } script
            && script.Targets(lesson.Lesson.Cluster, world).Contains(cluster) && script.Explains(incident)
            && !(incident.BeganAt > lesson.FinishedAt + Lag) && HasCausedItsFailure(lesson);
    }

    private static bool HasCausedItsFailure(OperationView lesson) =>
        lesson.Steps.Any(step => step.Id == $"{lesson.Lesson!.Cluster}/{LessonScript.FailureStep}" && step.Status != StepStatus.Pending);
}
