using DemoApp.Platform;

namespace DemoApp.Features.Audience;

/// <summary>Whether Redis replied to a request of the experiment, or the client gave an error.</summary>
internal enum ExperimentOutcome
{
    Replied,
    Failed,
}

/// <summary>How one request of the experiment ended.</summary>
/// <param name="WaitedMs">The time until the reply or the error.</param>
internal sealed record ExperimentResult(ExperimentOutcome Outcome, double WaitedMs)
{
    /// <summary>The wait for people, such as "5.5 s".</summary>
    public string Wait => LatencyText.Format(WaitedMs);
}
