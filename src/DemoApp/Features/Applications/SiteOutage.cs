using DemoApp.Redis;

namespace DemoApp.Features.Applications;

/// <summary>The last outage of a site's testdb, as the probes observed it. It applies to all applications of the site.</summary>
/// <param name="Refused">How long connections were refused. The operating system refuses them, so their clients are unknown.</param>
/// <param name="Silent">How long the database accepted connections without responding.</param>
/// <param name="Failing">How long the database responded only with errors.</param>
/// <param name="EndedAt">When the database recovered; null while it is down.</param>
internal sealed record SiteOutage(DateTimeOffset BeganAt, TimeSpan Refused, TimeSpan Silent, TimeSpan Failing, DateTimeOffset? EndedAt);

/// <summary>Accumulates the health changes of a site's testdb into its last outage.</summary>
internal sealed record SiteHistory(SitePhase Phase, DateTimeOffset Since, SiteOutage? Outage)
{
    /// <summary>A failure within this time continues the previous outage, because a recovering database may flap.</summary>
    private static readonly TimeSpan MinGap = TimeSpan.FromSeconds(10);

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
            (false, true) when Outage?.EndedAt is { } ended && at - ended < MinGap => next with { Outage = Outage with { EndedAt = null } },
            (_, true) when Outage is not { EndedAt: null } => next with { Outage = new(at, default, default, default, null) },
            (true, false) when phase == SitePhase.Serving => next with { Outage = next.Outage! with { EndedAt = at } },
            _ => next,
        };
    }

    /// <summary>Returns the outage, including the time spent in the current phase.</summary>
    public SiteOutage? At(DateTimeOffset now) => (Phase, Outage) switch
    {
        (SitePhase.Refusing, { } outage) => outage with { Refused = outage.Refused + Passed(now) },
        (SitePhase.Silent, { } outage) => outage with { Silent = outage.Silent + Passed(now) },
        (SitePhase.Failing, { } outage) => outage with { Failing = outage.Failing + Passed(now) },
        _ => Outage,
    };

    /// <summary>Returns zero if the clock was set back.</summary>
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
