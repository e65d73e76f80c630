using System.Text.Json.Serialization;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Features.Talk.Stories;

namespace DemoApp.Features.Talk.Guidance;

/// <summary>
/// Where the whole outage stands, whoever has caused it, with the story or lesson that the screens show. Its phases differ from those of a
/// cluster. After a reset in mid-outage, screen, guide and cluster are at the start, although ended, ending and lessons still tell of it.
/// </summary>
/// <param name="Act">The room's name for the phase. During a story it is the story's position.</param>
/// <param name="Cluster">The cluster of the outage, ending or lesson that the screens show. Otherwise it is the first cluster.</param>
/// <param name="Ended">Whether everything serves again after an outage. It holds for an hour, or until a reset, story or failure.</param>
internal sealed record OutageStatus(OutagePhase Phase, Act Act, string? Cluster, bool Ended = false)
{
    /// <summary>What the console and the stage show. It is always Live in a report.</summary>
    public Screen Screen { get; init; }

    /// <summary>The outage that is over. The screens show its ending unless a reset has ended it. Reports leave it out.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public Ending? Ending { get; init; }

    /// <summary>The id of the operation of the lesson that is playing, or whose result the screens show.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Lesson { get; init; }

    /// <summary>The lessons that can follow. It is present at an ending and at a lesson's result, while no operation runs.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public LessonMenu? Lessons { get; init; }

    /// <summary>What the console's guide shows. It is absent for a plain Redis, in reports, and for whoever must find the cause.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public GuideView? Guide { get; init; }

    /// <summary>The act's commands, shortened for the stage. It is absent if there are none, and while the cause is hidden.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<TerminalLine>? Command { get; init; }

    /// <summary>Whether the API offers the lessons and Start over. It also does at an ending that the screens skip.</summary>
    internal bool IsOver => Screen != Screen.Live || Ending is not null;

    internal bool HasTakeaways => this is { Screen: Screen.Closing or Screen.Ending, Ending.Takeaways: [_, ..] };

    public static OutageStatus From(OutageState outage) => new(outage.Phase, outage.Act, outage.Cluster, Ended: outage.Ending is not null);

    public static OutageStatus Find(ObservedState world)
    {
        var outage = FindOutage(world);
        var lesson = LessonHistory.FindShown(world);
        var ending = FindEnding(outage, world);
        var status = From(outage) with { Screen = Screens.Find(lesson, ending, world), Ending = ending, Lesson = lesson?.Id };
        status = status.Screen switch
        {
            Screen.Lesson or Screen.LessonResult => status with { Cluster = lesson!.Lesson!.Cluster },
            // The takeaways do not wait for the reset, but the phase does.
            Screen.Closing when StoryEnding.FindResettingTalk(world) is not null => status with { Cluster = ending!.Cluster },
            Screen.Closing => status with { Phase = OutagePhase.Closed, Cluster = ending!.Cluster },
            Screen.Ending => status with { Cluster = ending!.Cluster },
            // The caption is about this cluster, although it has no outage yet.
            _ when outage.Phase == outage.CalmPhase && world.DiagnoseAll().FirstOrDefault(cluster => cluster.LacksService) is { } lacking =>
                status with { Cluster = lacking.Facts.Name },
            // A reset has skipped this ending, so the screens are back at the start.
            _ when ending is not null => status with { Cluster = world.Clusters[0].Name },
            _ => status,
        };
        // A stored story or lesson may be about a cluster that DemoApp no longer has.
        return world.Names.Contains(status.Cluster) ? status : status with { Cluster = outage.Cluster };
    }

    /// <summary>During a story, the outage is where the story is, and it ends only with the story.</summary>
    private static OutageState FindOutage(ObservedState world)
    {
        var observed = world.FindOutage();
        if (world.Running.FirstOrDefault(operation => operation.Story is not null) is not { } running)
        {
            return observed;
        }
        var story = Story.From(running);
        var own = StoryPosition.Locate(story, world.Names.FirstOrDefault(name => name == story.Cluster) ?? observed.Cluster!, world);
        var hasIncident = world.Diagnose(observed.Cluster!).OpenIncident is not null;
        return own with { Cluster = hasIncident ? observed.Cluster : own.Cluster, Ending = null };
    }

    /// <summary>A lesson carries the ending that it was started from.</summary>
    private static Ending? FindEnding(OutageState outage, ObservedState world)
    {
        if (LessonHistory.FindCurrent(world) is not { Lesson: { } lesson } operation)
        {
            return StoryEnding.Find(world) ?? outage.Ending;
        }
        if (operation.IsRunning)
        {
            return lesson.Ending;
        }
        // The failure of a lesson that has stopped early may not be healed yet.
        var isFailing = world.DiagnoseAll().Any(cluster => cluster.OpenIncident?.IsFailure(world.Now) == true);
        return isFailing ? null : lesson.Ending ?? outage.Ending;
    }
}
