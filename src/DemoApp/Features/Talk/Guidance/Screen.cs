using System.Text.Json.Serialization;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Platform;

namespace DemoApp.Features.Talk.Guidance;

/// <summary>What the console and the stage show.</summary>
[JsonConverter(typeof(EnumNameConverter<Screen>))]
internal enum Screen
{
    /// <summary>The clusters as they are, healthy or not.</summary>
    Live,

    /// <summary>The takeaways and figures of an outage that is over.</summary>
    Ending,

    /// <summary>The ending of a story, which fills the stage.</summary>
    Closing,

    /// <summary>A lesson that is playing.</summary>
    Lesson,

    /// <summary>What a lesson has measured.</summary>
    LessonResult,
}

/// <summary>The rule of the screens. It reads only stored operations and incidents, so a restart changes nothing.</summary>
internal static class Screens
{
    /// <param name="lesson">See <see cref="LessonHistory.FindShown"/>.</param>
    public static Screen Find(OperationView? lesson, Ending? ending)
    {
        if (lesson is { IsRunning: true })
        {
            return Screen.Lesson;
        }
        // A lesson that has stopped early has no result.
        if (lesson is { Status: OperationStatus.Succeeded })
        {
            return Screen.LessonResult;
        }
        if (ending is null)
        {
            return Screen.Live;
        }
        return ending.Story is null ? Screen.Ending : Screen.Closing;
    }
}
