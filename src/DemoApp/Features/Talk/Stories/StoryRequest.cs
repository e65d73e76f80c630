using System.ComponentModel;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Settings;

namespace DemoApp.Features.Talk.Stories;

internal sealed record StoryRequest(
    [Description("the cluster to break; the first by default.")] string? Cluster = null,
    [DurationField("the pause between two acts, in seconds or as a duration such as PT20S.")] string? Pause = null,
    [Description("true to loop until it is cancelled.")] bool? Repeat = null,
    [Description("true to end with a checklist of what is ready for the stage.")] bool? Rehearsal = null,
    [Description(OperationField.Confirm)] string? Confirm = null,
    [DurationField(BreakKind.TimeLimitWithThen)] string? TimeLimit = null,
    [Description(BreakKind.Then)] string? Then = null,
    [Description("true to offer slides before the acts. It needs the pause next.")] bool? Slides = null) : OperationRequest, IConfirmable
{
    private const string Press = "next";
    private static readonly TimeSpan DefaultPause = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan MaxPause = TimeSpan.FromHours(1);

    public bool? Repeat { get; } = Repeat == true && Rehearsal == true
        ? throw OperationRefusedException.Malformed("A rehearsal runs only once. Leave out repeat or rehearsal.") : Repeat;

    public bool? Slides { get; } = Slides == true && Pause != Press
        ? throw OperationRefusedException.Malformed($"Only a presenter moves through slides. Add \"pause\":\"{Press}\".") : Slides;

    /// <summary>Null if each act waits for the presenter.</summary>
    public TimeSpan? PauseTime { get; } = Pause switch
    {
        null => Rehearsal == true ? TimeSpan.Zero : DefaultPause,
        Press => null,
        _ when DurationText.ParseSeconds(Pause) is { } time && time <= MaxPause => time,
        _ => throw OperationRefusedException.Malformed(
            $"pause is '{Pause}'. Use 0 seconds to 1 hour, such as 20 or 20s, or \"{Press}\" to start each act yourself."),
    };

    /// <summary>The fields that the story passes on to its break. <see cref="StorySettings"/> adds the cluster.</summary>
    public BreakRequest Break { get; } = new([], Confirm, TimeLimit, Then);
}
