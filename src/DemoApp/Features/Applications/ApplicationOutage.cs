namespace DemoApp.Features.Applications;

/// <summary>What the database's application statistics say about the site's last outage.</summary>
internal enum OutageStatistics
{
    /// <summary>The database has no such statistics, or does not respond.</summary>
    None,

    /// <summary>They do not cover the outage, because it has not ended, or the database did not notice it.</summary>
    Outdated,

    /// <summary>They describe the outage.</summary>
    Current,
}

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
    /// <summary>Stands for an application that the database's statistics do not list.</summary>
    private static readonly ApplicationInfo Unaffected =
        new(Name: "", Address: "", Unanswered: 0, LongestWait: TimeSpan.Zero, Held: false, Errors: 0, Back: null);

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
    /// <param name="statistics">Whether those statistics describe this outage.</param>
    /// <param name="errorsBefore">The error count before the outage.</param>
    public ApplicationOutage With(SiteOutage site, TimeSpan? back, ApplicationInfo? info, OutageStatistics statistics, int errorsBefore)
    {
        // If the database failed again soon after recovering, the earlier reconnect delay no longer applies.
        var knownDelay = site.EndedAt == Site.EndedAt ? BackAfter : null;
        var measured = statistics == OutageStatistics.Current ? info ?? Unaffected : null;
        var next = this with
        {
            Site = site,
            BackAfter = knownDelay ?? measured?.Back ?? back,
            Unanswered = measured?.Unanswered,
            LongestWait = measured?.LongestWait,
            SharedWait = null,
            GaveUp = !measured?.Held,
            // Errors after the application has reconnected do not belong to this outage.
            Errors = knownDelay is null ? CountErrors(info, statistics, errorsBefore) : Errors,
        };
        if (measured is not null && MayHaveLongerSharedWait(measured))
        {
            return next with { Unanswered = null, LongestWait = null, SharedWait = measured.SharedWait };
        }
        return next;
    }

    private static bool MayHaveLongerSharedWait(ApplicationInfo info)
    {
        var isOwnWaitLongest = info.SharedWait <= info.LongestWait;
        return info.Shared > 0 && !isOwnWaitLongest;
    }

    private static int? CountErrors(ApplicationInfo? info, OutageStatistics statistics, int errorsBefore)
    {
        if (statistics == OutageStatistics.None)
        {
            return null;
        }
        return Math.Max(0, (info?.Errors ?? 0) - errorsBefore);
    }
}
