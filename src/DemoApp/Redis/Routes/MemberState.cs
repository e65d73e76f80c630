using DemoApp.Redis.Probing;

namespace DemoApp.Redis.Routes;

/// <summary>What is known about one connection of a route. <see cref="RouteMember"/> replaces it as a whole.</summary>
/// <param name="Generation">
/// Grows with each new connection, and when a probe finds that a failed one works. A request tries each generation once.
/// </param>
/// <param name="HealthySince">The timestamp since which it has replied without interruption. Null while it does not.</param>
internal sealed record MemberState(PingResult LastProbe, int Generation, long? HealthySince)
{
    public static readonly MemberState NotProbed = new(new(TestdbStatus.Unknown, null, "not asked yet"), 0, null);

    /// <summary>What requests have reported since the last probe.</summary>
    public Suspicion Suspicion { get; init; }

    /// <summary>An error reply such as OOM. PING does not show it, so the prober tests writes until one succeeds.</summary>
    public PingResult? ServerError { get; init; }

    public bool IsHealthy => LastProbe.IsServing && Suspicion == Suspicion.None;

    public bool IsDown => LastProbe.Status is TestdbStatus.Refused or TestdbStatus.Silent;

    public MemberState WithSuccess(PingResult probe, bool isNewConnection, long now)
    {
        var hasRecovered = Suspicion == Suspicion.Failed || !LastProbe.IsServing;
        var generation = isNewConnection || hasRecovered ? Generation + 1 : Generation;
        return new(probe, generation, HealthySince ?? now);
    }

    public MemberState WithFailure(PingResult probe) => new(probe, Generation, null) { ServerError = ServerError };

    /// <summary>Ignores a report about an older generation, and one that is no worse than an earlier report.</summary>
    public MemberState WithSuspicion(Suspicion suspicion, int generation, PingResult? serverError)
    {
        if (generation != Generation || suspicion <= Suspicion)
        {
            return this;
        }
        return this with
        {
            Suspicion = suspicion,
            ServerError = serverError ?? ServerError,
            // A request can be slow on a healthy connection.
            HealthySince = suspicion == Suspicion.Failed ? null : HealthySince,
        };
    }
}

/// <summary>The values are in the order of their severity.</summary>
internal enum Suspicion
{
    None,
    Slow,
    Failed,
}
