using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Diagnosis;

/// <summary>The acts of the workshop in their order. Each is the room's name for one or two values of <see cref="OutagePhase"/>.</summary>
[JsonConverter(typeof(EnumNameConverter<Act>))]
internal enum Act
{
    [JsonStringEnumMemberName("healthy")] Healthy,
    [JsonStringEnumMemberName("break")] Break,
    [JsonStringEnumMemberName("watch")] Watch,
    [JsonStringEnumMemberName("federate")] Federate,
    [JsonStringEnumMemberName("repair")] Repair,
    [JsonStringEnumMemberName("reset")] Reset,
}
