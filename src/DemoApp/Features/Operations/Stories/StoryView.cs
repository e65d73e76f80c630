using System.Collections.Immutable;
using System.Text.Json.Serialization;

namespace DemoApp.Features.Operations.Stories;

/// <summary>How far a story is. All that is needed to go on with it after a restart is in here.</summary>
/// <param name="Act">The act the room is in: the last one whose outcome was seen.</param>
/// <param name="Next">The act that comes next, or is on its way; null: the story is over.</param>
/// <param name="Round">Counted from 1; grows where the story repeats.</param>
/// <param name="Pause">Seconds between two acts; null: each waits for the presenter.</param>
internal sealed record StoryView(string Act, string? Next, int Round, double? Pause, bool Repeat, bool Rehearsal)
{
    /// <summary>When the next act begins. Null: it is on its way, or waits for the presenter.</summary>
    public DateTimeOffset? NextAt { get; init; }

    /// <summary>Since when the next act is on its way; null: it has not begun.</summary>
    public DateTimeOffset? BegunAt { get; init; }

    /// <summary>The operation that the next act has started.</summary>
    public string? Operation { get; init; }

    /// <summary>Why the next act does not go on, a sentence; null: nothing but time is missing.</summary>
    public string? WaitsFor { get; init; }

    /// <summary>How long each act took when it was last told, pauses left out.</summary>
    public ImmutableArray<StoryTime> Took { get; init; } = [];

    /// <summary>What a rehearsal found; empty before its end.</summary>
    public ImmutableArray<StoryCheck> Verdict { get; init; } = [];

    /// <summary>What is still not as it was at the start, after the story has ended early: a sentence each.</summary>
    public ImmutableArray<string> Left { get; init; } = [];

    /// <summary>The projector's page, while it says that it is open.</summary>
    public StageSight? Stage { get; init; }

    /// <summary>The presenter wants no pause after the act that is on its way.</summary>
    public bool Hurry { get; init; }

    /// <summary>Counts the operations of an act: one that has failed is started anew.</summary>
    public int Attempt { get; init; }

    /// <summary>Whether it can be gone on with, and shown: anybody may write to the ConfigMap it is read from.</summary>
    [JsonIgnore]
    public bool IsSound => StoryActs.All.Contains(Act) && (Next is null || StoryActs.All.Contains(Next))
        && !Took.IsDefault && Took.All(time => time is { Act: not null })
        && !Verdict.IsDefault && Verdict.All(check => check is { Name: not null, Detail: not null })
        && !Left.IsDefault && Left.All(line => line is not null);

    /// <summary>The last word of a presenter that came by another replica.</summary>
    public string? Asked { get; init; }
}

/// <param name="Seconds">From its begin until its outcome was seen.</param>
internal sealed record StoryTime(string Act, double Seconds);

/// <param name="Ok">Null: it could not be found out.</param>
internal sealed record StoryCheck(string Name, bool? Ok, string Detail);

/// <summary>What an open stage page says of itself.</summary>
/// <param name="Phones">Whether phones can open the address that it shows.</param>
internal sealed record StageSight(DateTimeOffset At, bool Phones, int Width, int Height)
{
    /// <summary>An open page says so every few seconds.</summary>
    public static readonly TimeSpan Fresh = TimeSpan.FromSeconds(15);
}
