using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Storage;
using DemoApp.Features.Shop;
using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Lessons;

/// <summary>Plays one lesson, and has the steps that a <see cref="LessonScript"/> is written in.</summary>
internal sealed class LessonRun(
    LessonScript script, string cluster, OperationCaller caller, OperationEngine engine, OperationLog log, ObservedStates states,
    ShopStore shop, TestdbSites sites, RunBook runs, ReportShelf reports, TimeProvider time, IHostApplicationLifetime lifetime)
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(250), ReportTimeout = TimeSpan.FromSeconds(30);

    private readonly CancellationToken stopping = lifetime.ApplicationStopping;
    private string? lastOperation = log.Current.FirstOrDefault()?.Id;
    private DateTimeOffset awakeAt = time.GetUtcNow();
    private bool wasSuspended;
    private int visits, failedVisits;

    public LessonView View { get; private set; } = new(script.Id, script.Title, cluster, script.Title, "Getting ready.");

    public string Cluster => cluster;

    public ObservedState World => states.Current;

    /// <summary>Whether somebody else has started an operation since the lesson's last one.</summary>
    private bool IsOverruled => log.Current.FirstOrDefault()?.Id != lastOperation;

    public async Task PlayAsync()
    {
        try
        {
            if (World.Routes.Any(route => route.Service != TestdbRoute.Own))
            {
                await DoAsync(ResetKind.Request);
            }
            await WaitForReportAsync();
            await script.PlayAsync(this);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            View = View with { Headline = "The lesson stopped early.", Text = e.Message, AsAnnounced = false, Visits = [] };
        }
        View = View with { FinishedAt = time.GetUtcNow() };
    }

    public void Say(string headline, string text) => View = View with { Headline = headline, Text = text };

    public Task CauseFailureAsync(Func<Task> meanwhile) => wasSuspended && !states.IsLab
        ? throw new InvalidOperationException("DemoApp was interrupted, and does not start a failure on a real cluster by itself.")
        : DoAsync(script.Failure(cluster), meanwhile);

    /// <summary>Runs an operation to its end, with the caller's rights and every guard.</summary>
    public async Task DoAsync(OperationRequest request, Func<Task>? meanwhile = null)
    {
        if (IsOverruled)
        {
            throw new InvalidOperationException("Somebody started another operation.");
        }
        var id = lastOperation = (await engine.StartAsync(request, caller with { IsAutomatic = true }, null, stopping)).Id;
        while (log.Find(id) is { IsRunning: true })
        {
            await Task.WhenAll(meanwhile?.Invoke() ?? Task.CompletedTask, PauseAsync());
        }
        if (log.Find(id) is { Status: not OperationStatus.Succeeded } failed)
        {
            throw new InvalidOperationException(failed.Result);
        }
    }

    /// <summary>Gives the room time to look.</summary>
    public Task HoldAsync(int seconds, Func<Task> meanwhile) => WaitAsync(
        async () =>
        {
            await meanwhile();
            return IsOverruled || log.Stop is not null;
        },
        TimeSpan.FromSeconds(seconds * Math.Clamp(World.Pace, 0.25, 1)));

    public async Task WaitAsync(Func<Task<bool>> isDone, TimeSpan timeout)
    {
        var began = time.GetTimestamp();
        while (!await isDone() && time.GetElapsedTime(began) < timeout)
        {
            await PauseAsync();
        }
    }

    public Task VisitAsync() => VisitAsync(cluster);

    /// <summary>Sends the commands of a page view, by the shop's own route and policy.</summary>
    public async Task VisitAsync(string site)
    {
        Interlocked.Increment(ref visits);
        try
        {
            await shop.VisitAsync(sites.Find(site)!, null, isCounted: true, stopping);
        }
        catch (OutageException)
        {
            Interlocked.Increment(ref failedVisits);
        }
    }

    public async Task<VisitCounts> ReadCountsAsync()
    {
        var pages = await Task.WhenAll(sites.All.Select(site => shop.VisitAsync(site, null, isCounted: false, stopping)));
        if (pages.Any(page => page.Route.Service != TestdbRoute.Own))
        {
            throw new InvalidOperationException("A shop has left its own database, so the counts cannot be compared.");
        }
        var counts = new VisitCounts(pages.ToDictionary(page => page.Route.Site, page => page.Visits));
        View = View with { Visits = counts.Totals };
        return counts;
    }

    public async Task CompareWithOutageAsync(Func<LessonView, LessonRequests, RequestsReport?, LessonView> judge)
    {
        await WaitForReportAsync();
        SiteReport? outage = null;
        // The newest report is the lesson's own.
        foreach (var summary in (await reports.ListAsync(stopping)).Skip(1))
        {
            var report = await reports.FindAsync(summary.Id, stopping);
            if (report is { Headline: { NoPodReadySeconds: > 0, ShopDowntimeSeconds: > 0 } } && report.FirstBroken() is { } site)
            {
                (outage, View) = (site, View with { Timelines = [new("The outage", report.Id, site.Site)] });
                break;
            }
        }
        await ConcludeAsync((view, requests) => judge(view, requests, outage?.Requests));
    }

    public async Task ConcludeAsync(Func<LessonView, LessonRequests, LessonView> judge)
    {
        await WaitForReportAsync();
        var report = await reports.CurrentAsync(stopping) ?? throw new InvalidOperationException("No report was recorded.");
        var requests = new LessonRequests(
            failedVisits + report.Sites.Sum(site => LessonRequests.FailedIn(site.Requests)),
            visits + report.Sites.Sum(site => site.Requests.Total), report.Sites.Max(site => site.Visitor?.Downtime ?? 0));
        var timelines = View.Timelines.Add(new("Now", report.Id, cluster));
        View = judge(View with { OwnVisits = visits, OwnVisitsFailed = failedVisits, Timelines = timelines }, requests);
    }

    /// <summary>A report ends once everything is healthy, and the next failure then gets one of its own.</summary>
    private async Task WaitForReportAsync()
    {
        await WaitAsync(() => Task.FromResult(runs is { Current: null, IsVerified: true }), ReportTimeout);
        if (runs is not { Current: null, IsVerified: true })
        {
            throw new InvalidOperationException("Not every cluster is healthy.");
        }
    }

    private async Task PauseAsync()
    {
        await Task.Delay(PollInterval, time, stopping);
        wasSuspended |= time.GetUtcNow() - awakeAt > Unattended.MaxGap;
        awakeAt = time.GetUtcNow();
    }
}
