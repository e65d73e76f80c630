using System.Text.Json.Serialization;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Features.Talk.Stories;

namespace DemoApp.Features.Talk.Guidance;

/// <summary>Where the whole outage stands, whoever has caused it, with the story or lesson that the screens show.</summary>
/// <param name="Act">healthy, break, watch, federate, repair or reset. During a story it is the story's position.</param>
/// <param name="Cluster">The cluster that the outage is or was in. Without an outage, it is the first cluster.</param>
/// <param name="Ended">Whether everything serves again after an outage. It holds for an hour, or until a reset, story or failure.</param>
internal sealed record OutageStatus(OutagePhase Phase, string Act, string? Cluster, bool Ended = false)
{
    /// <summary>A story that has played by itself has nobody to dismiss its closing screen.</summary>
    private static readonly TimeSpan TimedClosing = TimeSpan.FromSeconds(30);

    /// <summary>The outage whose ending the screens show, or return to after a lesson. Reports leave it out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Ending? Ending { get; init; }

    /// <summary>The id of the operation of the lesson that is playing, or whose result the screens show.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Lesson { get; init; }

    /// <summary>The lessons that can follow. It is present at an ending and at a lesson's result, while no operation runs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LessonMenu? Lessons { get; init; }

    public static OutageStatus From(OutageState outage) =>
        new(outage.Phase, StoryActs.Of(outage), outage.Cluster, Ended: outage.Ending is not null) { Ending = outage.Ending };

    public static OutageStatus Find(ObservedState world)
    {
        var observed = From(OutageState.Find(world.DiagnoseAll(), world.Interventions, world.Now));
        if (world.Running.Select(operation => operation.Story).OfType<StoryView>().FirstOrDefault() is { } story)
        {
            var own = StoryPosition.Locate(story, world.Names.FirstOrDefault(name => name == story.Cluster) ?? observed.Cluster!, world);
            var hasIncident = world.Diagnose(observed.Cluster!).OpenIncident is not null;
            return new(own.Phase, StoryActs.Of(own), hasIncident ? observed.Cluster : own.Cluster) { Ending = FindClosing(world) };
        }

        var shown = LessonHistory.FindLatest(world) is { Lesson.IsClosed: false } latest ? latest : null;
        var status = observed with { Lesson = shown?.Id, Ending = FindClosing(world) ?? observed.Ending };
        if (LessonHistory.FindCurrent(world) is { Lesson: { } lesson } operation)
        {
            if (operation.IsRunning)
            {
                return status with { Cluster = lesson.Cluster, Ending = lesson.Ending };
            }
            // The failure of a lesson that has stopped early may not be healed yet.
            var isFailing = world.DiagnoseAll().Any(cluster => cluster.OpenIncident?.IsFailure(world.Now) == true);
            status = isFailing ? status : status with { Ending = lesson.Ending ?? observed.Ending };
        }
        // A lesson that has stopped early has no result, so the closing screen returns.
        var showsResult = shown?.Status == OperationStatus.Succeeded;
        return status.Ending?.Story is not null && !showsResult ? status with { Phase = OutagePhase.Closed } : status;
    }

    /// <summary>Lists the operations that move on from an ending, the newest first. A part of another one, or a remedy, does not.</summary>
    public static IEnumerable<OperationView> Requested(ObservedState world) => world.AllOperations.Where(operation =>
        (!operation.Kind.Heals || operation.Kind is ResetKind) && world.AllOperations.All(parent => parent.Id != operation.Parent));

    /// <summary>Returns the ending of a story that has reached its last act, with nothing happening since; otherwise null.</summary>
    private static Ending? FindClosing(ObservedState world)
    {
        if (Requested(world).FirstOrDefault() is not { Story: { Act: StoryActs.Reset, Rehearsal: false } story } operation)
        {
            return null;
        }

        // A story on a loop pauses before its next round, and has no end.
        if (operation.FinishedAt is { } end && (operation.Status != OperationStatus.Succeeded
            || (story.Pause is not null && world.Now - end > TimedClosing) || !Ending.Holds(end, world.DiagnoseAll(), [], world.Now)))
        {
            return null;
        }

        var (cluster, beganAt) = (story.Cluster ?? operation.Clusters[0], story.BrokenAt ?? operation.StartedAt);
        return new(cluster, beganAt, operation.FinishedAt ?? beganAt, Downtime: true, Recovery: true)
        {
            Story = operation.Id,
            Takeaways = Takeaways.Of(world.Diagnoses.GetValueOrDefault(cluster)?.Incident),
        };
    }
}
