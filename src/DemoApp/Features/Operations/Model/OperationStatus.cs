using System.Text.Json;
using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Operations.Model;

/// <summary>A story is playing or paused instead of running.</summary>
[JsonConverter(typeof(EnumNameConverter<OperationStatus>))]
internal enum OperationStatus
{
    /// <summary>It has steps left.</summary>
    [JsonStringEnumMemberName("running")] Running,

    /// <summary>A story goes on.</summary>
    [JsonStringEnumMemberName("playing")] Playing,

    /// <summary>A story starts no further act until it is resumed.</summary>
    [JsonStringEnumMemberName("paused")] Paused,

    /// <summary>Every step has succeeded, or was not needed.</summary>
    [JsonStringEnumMemberName("succeeded")] Succeeded,

    /// <summary>A step has failed, or time ran out.</summary>
    [JsonStringEnumMemberName("failed")] Failed,

    /// <summary>A person, a reset or the emergency stop has ended it.</summary>
    [JsonStringEnumMemberName("cancelled")] Cancelled,
}

[JsonConverter(typeof(EnumNameConverter<StepStatus>))]
internal enum StepStatus
{
    /// <summary>It has not begun.</summary>
    [JsonStringEnumMemberName("pending")] Pending,

    /// <summary>It is writing or waiting.</summary>
    [JsonStringEnumMemberName("running")] Running,

    /// <summary>It is done.</summary>
    [JsonStringEnumMemberName("succeeded")] Succeeded,

    /// <summary>It has failed, and its detail says why.</summary>
    [JsonStringEnumMemberName("failed")] Failed,

    /// <summary>It was not needed, or the operation ended before it.</summary>
    [JsonStringEnumMemberName("skipped")] Skipped,
}

/// <summary>What the plan says about a step.</summary>
[JsonConverter(typeof(EnumNameConverter<StepRole>))]
internal enum StepRole
{
    /// <summary>The step only observes.</summary>
    [JsonStringEnumMemberName("wait")] Wait,

    /// <summary>The step changes something.</summary>
    [JsonStringEnumMemberName("write")] Write,

    /// <summary>The step writes only if that has become necessary by then.</summary>
    [JsonStringEnumMemberName("conditional")] Conditional,

    /// <summary>The plan does not list the step, so it never writes.</summary>
    [JsonStringEnumMemberName("idle")] Idle,
}

[JsonConverter(typeof(EnumNameConverter<TimeLimitStatus>))]
internal enum TimeLimitStatus
{
    /// <summary>The limit has not acted yet.</summary>
    [JsonStringEnumMemberName("waiting")] Waiting,

    /// <summary>The limit has started an operation.</summary>
    [JsonStringEnumMemberName("started")] Started,

    /// <summary>The failure ended in another way, for example by a reset.</summary>
    [JsonStringEnumMemberName("not needed")] NotNeeded,
}

internal static class StatusNames
{
    /// <summary>Returns a status as the API spells it, for metrics, traces and messages.</summary>
    public static string Name<T>(this T status) where T : struct, Enum => JsonSerializer.SerializeToElement(status).GetString()!;
}
