namespace DemoApp.Features.Operations.Limits;

/// <summary>How long a break may last, and what heals it then: chosen before it begins.</summary>
/// <param name="Then">The kind that heals: federate or repair.</param>
internal sealed record TimeLimit(TimeSpan After, string Then)
{
    public const string Federate = "federate";
    public const string Repair = "repair";
    private static readonly TimeSpan Shortest = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    /// <returns>Null: none was asked for.</returns>
    /// <exception cref="OperationRefusedException">One field without the other, or no duration, or no way to heal.</exception>
    public static TimeLimit? Of(OperationRequest request)
    {
        if (request is { TimeLimit: null, Then: null })
        {
            return null;
        }
        if (request.TimeLimit is null || request.Then is null)
        {
            throw Malformed("timeLimit and then must be set together. Example: \"timeLimit\":\"PT2M\",\"then\":\"repair\".");
        }
        if (request.Then is not (Federate or Repair))
        {
            throw Malformed($"then is '{request.Then}'. Use {Federate} or {Repair}.");
        }
        return Durations.Read(request.TimeLimit, Longest) is { } after && after >= Shortest
            ? new(after, request.Then)
            : throw Malformed(
                $"timeLimit is '{request.TimeLimit}'. Use 1 second to 1 hour: a number of seconds, or a duration such as PT2M.");
    }

    private static OperationRefusedException Malformed(string detail) => new(OperationRefusal.Malformed(detail));
}
