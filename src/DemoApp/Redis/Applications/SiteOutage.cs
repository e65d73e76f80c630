namespace DemoApp.Redis.Applications;

/// <summary>The last time a site's testdb did not serve, as the probers saw it. All its applications met the same.</summary>
/// <param name="Refused">For how long connections were refused. Whom they were of nobody knows: the operating system turns them away.</param>
/// <param name="Silent">For how long it accepted connections and did not answer.</param>
/// <param name="Failing">For how long it answered, but only with errors.</param>
/// <param name="EndedAt">Since when it serves again; null: it does not.</param>
internal sealed record SiteOutage(DateTimeOffset BeganAt, TimeSpan Refused, TimeSpan Silent, TimeSpan Failing, DateTimeOffset? EndedAt);

/// <summary>Adds up what a site's testdb does, one change after the other. Pure.</summary>
internal sealed record SiteHistory(SitePhase Phase, DateTimeOffset Since, SiteOutage? Outage)
{
    /// <summary>What fails again sooner than this is still the same outage: a database may stumble when it returns.</summary>
    private static readonly TimeSpan Apart = TimeSpan.FromSeconds(10);

    public static SiteHistory Begin(DateTimeOffset now) => new(SitePhase.Unknown, now, null);

    private bool Fails => Phase is SitePhase.Refusing or SitePhase.Silent or SitePhase.Failing;

    public SiteHistory Step(TestdbHealth seen)
    {
        var phase = seen switch
        {
            { Status: TestdbStatus.Serving } => SitePhase.Serving,
            { Status: TestdbStatus.Unknown } => SitePhase.Unknown,
            { Talks: true } => SitePhase.Failing,
            { Status: TestdbStatus.Silent } => SitePhase.Silent,
            _ => SitePhase.Refusing,
        };
        if (phase == Phase)
        {
            return this;
        }
        var at = seen.Since > Since ? seen.Since : seen.ObservedAt;
        var next = new SiteHistory(phase, at, At(at));
        return (Fails, next.Fails) switch
        {
            (false, true) when Outage?.EndedAt is { } ended && at - ended < Apart => next with { Outage = Outage with { EndedAt = null } },
            (_, true) when Outage is not { EndedAt: null } => next with { Outage = new(at, default, default, default, null) },
            (true, false) when phase == SitePhase.Serving => next with { Outage = next.Outage! with { EndedAt = at } },
            _ => next,
        };
    }

    /// <summary>The outage with what has passed of it until now.</summary>
    public SiteOutage? At(DateTimeOffset now) => (Phase, Outage) switch
    {
        (SitePhase.Refusing, { } outage) => outage with { Refused = outage.Refused + Passed(now) },
        (SitePhase.Silent, { } outage) => outage with { Silent = outage.Silent + Passed(now) },
        (SitePhase.Failing, { } outage) => outage with { Failing = outage.Failing + Passed(now) },
        _ => Outage,
    };

    /// <summary>None where the clock was set back.</summary>
    private TimeSpan Passed(DateTimeOffset now) => now > Since ? now - Since : TimeSpan.Zero;
}

internal enum SitePhase
{
    Unknown,
    Serving,
    Refusing,
    Silent,
    Failing,
}
