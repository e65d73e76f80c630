using System.Text.Json.Serialization;
using DemoApp.Platform;

namespace DemoApp.Features.Room.Experiments;

/// <summary>What a request of the experiment got.</summary>
[JsonConverter(typeof(EnumNameConverter<ExperimentOutcome>))]
internal enum ExperimentOutcome
{
    /// <summary>Redis replied.</summary>
    [JsonStringEnumMemberName("replied")] Replied,

    /// <summary>The client gave an error, such as a timeout.</summary>
    [JsonStringEnumMemberName("failed")] Failed,
}

/// <summary>How one request of the experiment ended.</summary>
/// <param name="WaitedMs">The time until the reply or the error.</param>
internal sealed record ExperimentResult(ExperimentOutcome Outcome, double WaitedMs)
{
    /// <summary>The wait for people, such as "5.5 s".</summary>
    public string Wait => LatencyText.Format(WaitedMs);

    public bool HasReply => Outcome == ExperimentOutcome.Replied;
}
