using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Operations.Model;

/// <summary>One asking of a question, as a story or a team's progress stores it.</summary>
/// <param name="Id">The question's id.</param>
/// <param name="State">Whether it takes answers, and whether the outage has decided it.</param>
/// <param name="OpenedAt">When it was asked. That tells its answers from those of an earlier talk.</param>
internal sealed record Prediction(string Id, PredictionState State, DateTimeOffset OpenedAt)
{
    /// <summary>Whether all database pods have been seen to be gone.</summary>
    public bool HasLostPods { get; init; }

    /// <summary>Since when all of them are ready again.</summary>
    public DateTimeOffset? PodsReadyAt { get; init; }

    /// <summary>When it stopped taking answers.</summary>
    public DateTimeOffset? ClosedAt { get; init; }

    /// <summary>When it was decided, or became void.</summary>
    public DateTimeOffset? EndedAt { get; init; }

    /// <summary>The id of the answer that happened. Null unless it is decided.</summary>
    public string? Observed { get; init; }

    /// <summary>What happened and why, for people. Null until it has ended.</summary>
    public string? Result { get; init; }

    /// <summary>What has decided the first question. It is absent in any other, and in one that a release before 0.17 stored.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DatabaseChecks? Checks { get; init; }

    /// <summary>How many chose each answer, by its id. Null while it is open.</summary>
    public ImmutableDictionary<string, int>? Counts { get; init; }

    internal int Answered => Counts?.Values.Sum() ?? 0;

    internal bool HasEnded => State is PredictionState.Decided or PredictionState.Void;
}

[JsonConverter(typeof(EnumNameConverter<PredictionState>))]
internal enum PredictionState
{
    /// <summary>It takes answers.</summary>
    [JsonStringEnumMemberName("open")] Open,

    /// <summary>The outage is about to show the answer.</summary>
    [JsonStringEnumMemberName("closed")] Closed,

    /// <summary>The answer was observed.</summary>
    [JsonStringEnumMemberName("decided")] Decided,

    /// <summary>Something else happened first, so the answer was not observed.</summary>
    [JsonStringEnumMemberName("void")] Void,
}
