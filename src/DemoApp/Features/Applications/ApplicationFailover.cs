namespace DemoApp.Features.Applications;

/// <summary>The latest period in which an application sent its own commands to a site, without a pause of 10 s or an outage.</summary>
internal sealed record ApplicationActivity(DateTimeOffset Since, DateTimeOffset Last);

/// <summary>
/// A client-side failover: an application's own commands moved to another site. Connections prove nothing, because such a client keeps
/// them, with health checks, to all sites. An application is recognised by its name.
/// </summary>
/// <param name="To">The cluster that it moved to.</param>
/// <param name="MovedAt">The time of its first command there.</param>
/// <param name="ReturnedAt">When it failed back; null until it does.</param>
internal sealed record ApplicationFailover(string To, DateTimeOffset MovedAt, DateTimeOffset? ReturnedAt)
{
    /// <summary>An application may notice an outage this much earlier than DemoApp's probes do.</summary>
    private static readonly TimeSpan ProbeLag = TimeSpan.FromSeconds(5);

    /// <summary>Covers commands that are in flight during a switch, and the time between the polls of two sites.</summary>
    private static readonly TimeSpan Overlap = TimeSpan.FromSeconds(1);

    /// <summary>Without an outage, only this much use of the other site alone tells a failover from an instance in each site.</summary>
    private static readonly TimeSpan MinStay = TimeSpan.FromSeconds(10);

    /// <summary>After a longer gap, the application was restarted with another address.</summary>
    private static readonly TimeSpan MaxGap = TimeSpan.FromMinutes(1);

    /// <summary>Updates an application's failover from what the other sites saw under its name.</summary>
    public static ApplicationStatus Follow(ApplicationStatus home, IEnumerable<ApplicationStatus> all)
    {
        var other = all.Where(application => application.Name == home.Name && application.Site != home.Site)
            .MaxBy(application => application.Activity?.Last);
        if (home.Name == ApplicationStatus.Own || other is not { Activity: { } there })
        {
            return home;
        }
        var failover = home.Failover is { ReturnedAt: null } ? home.Failover : FindMove(home, other, there) ?? home.Failover;
        if (failover is { ReturnedAt: null } && home.Activity is { } here && here.Last > there.Last + Overlap)
        {
            failover = failover with { ReturnedAt = here.Since > there.Last ? here.Since : there.Last };
        }
        var outage = home.Outage;
        if (outage is not null && WasAway(outage.Site, failover, home.Activity, there))
        {
            outage = outage with { UsedInstead = other.Site };
        }
        return home with { Failover = failover, Outage = outage };
    }

    public bool WasCausedBy(SiteOutage outage) => IsDuring(outage, MovedAt);

    private static bool WasAway(SiteOutage outage, ApplicationFailover? failover, ApplicationActivity? here, ApplicationActivity there)
    {
        if (failover is not null && Overlaps(outage, failover.MovedAt, failover.ReturnedAt))
        {
            return true;
        }

        var usedBothSites = here?.Last > there.Since + Overlap;
        return !usedBothSites && Overlaps(outage, there.Since, there.Last);
    }

    private static ApplicationFailover? FindMove(ApplicationStatus home, ApplicationStatus other, ApplicationActivity there)
    {
        // A second failover soon after a failback continues the other site's period of activity.
        var returnedAt = home.Failover?.ReturnedAt;
        var movedAt = there.Since < returnedAt ? there.Last : there.Since;
        if (home.Activity is not { } here || movedAt < returnedAt + Overlap)
        {
            return null;
        }
        var hasLeft = here.Last < movedAt + Overlap;
        var wasInterrupted = hasLeft || here.Since > movedAt;
        if (wasInterrupted && home.Outage is { Site: var outage } && IsDuring(outage, movedAt))
        {
            return new(other.Site, movedAt, null);
        }

        var isFailback = other.Failover is { } earlier && (earlier.ReturnedAt is null || earlier.ReturnedAt >= here.Since);
        if (!hasLeft || isFailback)
        {
            return null;
        }

        var wasRestarted = movedAt - here.Last >= MaxGap;
        var hasStayed = there.Last - movedAt >= MinStay;
        return hasStayed && !wasRestarted ? new(other.Site, movedAt, null) : null;
    }

    private static bool IsDuring(SiteOutage outage, DateTimeOffset time) => time >= outage.BeganAt - ProbeLag && !(time > outage.EndedAt);

    private static bool Overlaps(SiteOutage outage, DateTimeOffset from, DateTimeOffset? until) =>
        !(from > outage.EndedAt) && !(until < outage.BeganAt);
}
