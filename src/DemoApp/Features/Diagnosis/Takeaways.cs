namespace DemoApp.Features.Diagnosis;

/// <summary>The sentences to remember after a cluster recovery. Each one is about something that the room has seen.</summary>
internal static class Takeaways
{
    /// <summary>Those of the lab's outage, whose database is silent behind ready pods.</summary>
    public static ImmutableArray<string> Usual { get; } =
    [
        "Ready pods are not a working database.",
        "Every call needs a short timeout.",
        "A failover needs a second copy, and a client that reconnects.",
    ];

    /// <param name="incident">Null if it is no longer known.</param>
    public static ImmutableArray<string> Of(ClusterIncident? incident) =>
    [
        incident is { AwaitedRepair: true } ? Usual[0] : "No pod, no quorum, no database.",
        incident is { TimedOut: true } ? Usual[1] : "Every call needs error handling.",
        Usual[2],
    ];
}
