namespace DemoApp.Features.Talk.Lessons;

/// <summary>What a lesson measures with: the shop and the reports, which the talk must not reference.</summary>
internal interface ILessonMeter
{
    /// <summary>Whether no run is being recorded, so that the last report is final and the next failure gets one of its own.</summary>
    bool IsBetweenRuns { get; }

    /// <summary>Sends the commands of a page view by the shop's own route, and returns whether they succeeded.</summary>
    Task<bool> VisitAsync(string cluster, CancellationToken ct);

    /// <returns>Null if a shop did not answer.</returns>
    Task<VisitCounts?> ReadCountsAsync(CancellationToken ct);

    /// <summary>Returns what the cluster's shop went through in the latest run; null if there was none.</summary>
    Task<RunFigures?> ReadLastRunAsync(string cluster, CancellationToken ct);

    /// <summary>Returns the same for the cluster's latest full outage outside a lesson; null if there was none.</summary>
    Task<RunFigures?> FindOutageAsync(string cluster, CancellationToken ct);
}

/// <summary>The figures of one shop in one report. An outage and a lesson both get theirs this way, so they count the same thing.</summary>
/// <param name="Requests">Only attendees' requests count.</param>
internal sealed record RunFigures(string Report, DateTimeOffset BeganAt, long DowntimeSeconds, int Requests, int FailedRequests)
{
    /// <summary>The longest downtime of any shop.</summary>
    public long MaxDowntimeSeconds { get; init; }

    /// <summary>Whether a replica's requests are partly missing.</summary>
    public bool IsIncomplete { get; init; }
}
