namespace DemoApp.Features.Operations.Model;

/// <summary>How long a failure may last, and the kind of operation that starts when that time is up.</summary>
internal sealed record TimeLimit(TimeSpan After, OperationKind Then)
{
    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    /// <exception cref="OperationRefusedException">The text is no duration in the allowed range.</exception>
    public static TimeLimit Parse(string text, OperationKind then) => Durations.Read(text, Longest) is { } after && after >= Shortest
        ? new(after, then)
        : throw OperationRefusedException.Malformed(
            $"timeLimit is '{text}'. Use 1 second to 1 hour: a number of seconds, or a duration such as PT2M.");
}
