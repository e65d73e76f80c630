using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Board;

/// <summary>What the board has last observed of a lab.</summary>
/// <param name="At">When the lab last answered, or else when the board started.</param>
/// <param name="Progress">The last one that was read, also if the lab no longer answers.</param>
/// <param name="Failure">Why the last poll failed; null if it succeeded.</param>
internal sealed record TeamStatus(DateTimeOffset At, LabProgress? Progress, LabException? Failure)
{
    public bool IsPasscodeRefused { get; init; }
}

/// <summary>What has become of the last <em>Start over</em> that the board sent to a lab.</summary>
internal sealed record StartOver(StartOverStatus Status, string Message);

[JsonConverter(typeof(EnumNameConverter<StartOverStatus>))]
internal enum StartOverStatus
{
    [JsonStringEnumMemberName("running")] Running,
    [JsonStringEnumMemberName("succeeded")] Succeeded,
    [JsonStringEnumMemberName("failed")] Failed,
}
