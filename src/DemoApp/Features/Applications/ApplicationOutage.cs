namespace DemoApp.Features.Applications;

/// <summary>Describes how an outage of testdb affected one application. A value is null if the database cannot tell.</summary>
/// <param name="Site">The site's outage, which all its applications share.</param>
/// <param name="BackAfter">The time from the database's recovery until the application reconnected; null until it does.</param>
/// <param name="Unanswered">The number of connections with a request that got no response.</param>
/// <param name="LongestWait">The longest wait on one of those connections, from its first request to its end.</param>
/// <param name="GaveUp">Whether the application closed that connection itself; false if it was still waiting at the recovery.</param>
/// <param name="Errors">The number of error replies caused by the database's state.</param>
internal sealed record ApplicationOutage(
    SiteOutage Site, TimeSpan? BackAfter, int? Unanswered, TimeSpan? LongestWait, bool? GaveUp, int? Errors)
{
    /// <summary>The command rate before the outage, or null if unknown. An idle application has no reason to reconnect quickly.</summary>
    public double? CommandsBefore { get; init; }

    /// <summary>The longest wait on connections that are this application's or a similar one's, if that makes its own unknown.</summary>
    public TimeSpan? SharedWait { get; init; }

    /// <summary>The site that the application used during the outage, or null. What waited here may then be its health checks.</summary>
    public string? UsedInstead { get; init; }

    public TimeSpan? LongestWait { get => UsedInstead is null ? field : null; init; } = LongestWait;

    public bool? GaveUp { get => LongestWait is null ? null : field; init; } = GaveUp;

    public static ApplicationOutage Begin(SiteOutage site, double? commandsBefore) =>
        new(site, null, null, null, null, null) { CommandsBefore = commandsBefore };

    /// <param name="site">The current state of the outage.</param>
    /// <param name="back">The reconnect delay, derived from the age of the application's connections.</param>
    /// <param name="info">The database's statistics for the application, or null.</param>
    /// <param name="sawIt">Whether the database noticed the outage; null if it has no application statistics.</param>
    /// <param name="errorsBefore">The error count before the outage.</param>
    public ApplicationOutage With(SiteOutage site, TimeSpan? back, ApplicationInfo? info, bool? sawIt, int errorsBefore)
    {
        // If the database failed again soon after recovering, the earlier reconnect delay no longer applies.
        var known = site.EndedAt == Site.EndedAt ? BackAfter : null;
        var seen = sawIt == true ? info ?? new("", "", 0, TimeSpan.Zero, false, 0, null) : null;
        var isShared = seen is { Shared: > 0 } && !(seen.SharedWait <= seen.LongestWait);
        return this with
        {
            Site = site,
            BackAfter = known ?? seen?.Back ?? back,
            Unanswered = isShared ? null : seen?.Unanswered,
            LongestWait = isShared ? null : seen?.LongestWait,
            SharedWait = isShared ? seen!.SharedWait : null,
            GaveUp = !seen?.Held,
            // Errors after the application has reconnected do not belong to this outage.
            Errors = known is not null ? Errors : sawIt is null ? null : Math.Max(0, (info?.Errors ?? 0) - errorsBefore),
        };
    }
}
