using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Platform.Background;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Seconds;

/// <summary>
/// Measures what a shop request would get in each cluster, so that charts and reports are complete without attendees. It sends a
/// probe over the shop's route, which changes no data and appears in no request count.
/// </summary>
internal sealed class BuiltInVisitor(
    TestdbSites sites, TestdbMonitor testdb, RunBook runs, TimeProvider time, ILogger<BuiltInVisitor> logger)
{
    private static readonly TimeSpan StartupGrace = TimeSpan.FromSeconds(30);

    private readonly ErrorBoundary boundary = new(logger);
    private readonly long?[] firstResultAt = new long?[sites.All.Length];
    private readonly Task<Visit>?[] pending = new Task<Visit>?[sites.All.Length];
    private readonly Visit[] latest = new Visit[sites.All.Length];

    /// <summary>
    /// Returns the site's latest result and starts the next visit. A visit that is still waiting for its deadline is not repeated. Not
    /// thread-safe: only the timeline's timer calls it.
    /// </summary>
    public Visit Next(int site, CancellationToken cancellationToken)
    {
        if (pending[site] is { IsCompletedSuccessfully: true, Result: var visit })
        {
            if (visit.Status is not null)
            {
                firstResultAt[site] ??= time.GetTimestamp();
            }
            if (visit.Status is StatusCodes.Status200OK || !IsStarting(site))
            {
                latest[site] = visit;
            }
        }
        if (pending[site] is null or { IsCompleted: true })
        {
            pending[site] = VisitAsync(sites.All[site], cancellationToken);
        }
        return latest[site];
    }

    /// <summary>Errors before a site's first success are part of starting up, unless they last or the site is in a known outage.</summary>
    private bool IsStarting(int site)
    {
        var isInRun = runs.Current?.Run.Sites.ContainsKey(sites.All[site].Config.Name) == true;
        // The grace begins with the first result, because a slow start may take longer than that to produce one.
        var isInGrace = firstResultAt[site] is not { } first || time.GetElapsedTime(first) < StartupGrace;
        return latest[site] == default && isInGrace && !isInRun;
    }

    private async Task<Visit> VisitAsync(TestdbSite site, CancellationToken cancellationToken)
    {
        try
        {
            var (started, beganAt) = (time.GetTimestamp(), time.GetUtcNow());
            var status = await site.SampleAsync(cancellationToken);
            var (elapsed, database) = (time.GetElapsedTime(started), testdb[site.Config.Name].Status);
            return status switch
            {
                TestdbStatus.Serving => new(StatusCodes.Status200OK, (float)Math.Round(elapsed.TotalMilliseconds, 2), database),
                TestdbStatus.Refused => new(StatusCodes.Status500InternalServerError, null, database, beganAt),
                TestdbStatus.Silent => new(StatusCodes.Status504GatewayTimeout, null, database, beganAt),
                _ => new(null, null, database),
            };
        }
        catch (Exception error) when (error is not OperationCanceledException)
        {
            boundary.Report($"the built-in visitor of {site.Config.Name}", error);
            return default;
        }
    }
}
