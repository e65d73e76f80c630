namespace DemoApp.Redis.Applications;

/// <summary>How one application came through an outage of its testdb. What is null this database does not tell.</summary>
/// <param name="Site">The outage, for all applications.</param>
/// <param name="BackAfter">How long after the database's return it was connected again; null: it is not yet.</param>
/// <param name="Unanswered">Connections on which it asked something and got no answer.</param>
/// <param name="LongestWait">The longest that one of them waited, from its first request to its end.</param>
/// <param name="GaveUp">It ended that one by itself; false: it still waited when the database returned.</param>
/// <param name="Errors">That were about the state of the database.</param>
internal sealed record ApplicationOutage(
    SiteOutage Site, TimeSpan? BackAfter, int? Unanswered, TimeSpan? LongestWait, bool? GaveUp, int? Errors)
{
    /// <summary>Just before; one that asked nothing has no hurry to be back. Null: not known.</summary>
    public double? CommandsBefore { get; init; }

    public static ApplicationOutage Begin(SiteOutage site, double? commandsBefore) =>
        new(site, null, null, null, null, null) { CommandsBefore = commandsBefore };

    /// <param name="site">The outage as it is now.</param>
    /// <param name="back">How long after the database's return it was connected again, as its connections say.</param>
    /// <param name="told">Null: nothing is told of it.</param>
    /// <param name="sawIt">The database noticed the outage; null: it tells nothing of any application.</param>
    /// <param name="errorsBefore">What it had told before the outage.</param>
    public ApplicationOutage With(SiteOutage site, TimeSpan? back, ApplicationInfo? told, bool? sawIt, int errorsBefore)
    {
        // The database may fail again soon after its return; then that was not it.
        var known = site.EndedAt == Site.EndedAt ? BackAfter : null;
        return this with
        {
            Site = site,
            BackAfter = known ?? (back is null ? null : sawIt == true ? told?.Back ?? back : back),
            Unanswered = sawIt == true ? told?.Unanswered ?? 0 : null,
            LongestWait = sawIt == true ? told?.LongestWait ?? TimeSpan.Zero : null,
            GaveUp = sawIt == true ? told is not { Held: true } : null,
            // What comes after its return is of another day.
            Errors = known is not null ? Errors : sawIt is null ? null : Math.Max(0, (told?.Errors ?? 0) - errorsBefore),
        };
    }
}
