using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Shop;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Storage;

/// <summary>Measures a lesson with the real shop and the reports.</summary>
internal sealed class LessonMeter(
    ShopService shop, TestdbSites sites, RunBook runs, ReportShelf reports, ReportWriter writer, ReportOptions options) : ILessonMeter
{
    public bool IsBetweenRuns => runs is { Current: null, IsVerified: true } && !writer.IsWaitingForReplicas;

    public async Task<bool> VisitAsync(string cluster, CancellationToken ct)
    {
        try
        {
            await shop.VisitAsync(sites.Find(cluster)!, null, isCounted: true, ct);
            return true;
        }
        catch (OutageException)
        {
            return false;
        }
    }

    public async Task<VisitCounts?> ReadCountsAsync(CancellationToken ct)
    {
        try
        {
            var pages = await Task.WhenAll(sites.All.Select(site => shop.VisitAsync(site, null, isCounted: false, ct)));
            return new(pages.ToImmutableDictionary(
                page => page.Route.Site, page => page.Visits.ToImmutableDictionary(visits => visits.Site, visits => visits.Count)));
        }
        catch (OutageException)
        {
            return null;
        }
    }

    public async Task<RunFigures?> ReadLastRunAsync(string cluster, CancellationToken ct) =>
        await reports.CurrentAsync(ct) is { } report ? FiguresOf(report, cluster) : null;

    public async Task<RunFigures?> FindOutageAsync(string cluster, CancellationToken ct)
    {
        var names = sites.All.Select(site => site.Config.Name).ToArray();
        await foreach (var report in reports.ReadNewestFirstAsync(kind => kind == RunKind.CompleteOutage, ct))
        {
            if (report.IsAbout(names, options.Mode) && report.Headline!.Cluster == cluster)
            {
                return FiguresOf(report, cluster);
            }
        }

        return null;
    }

    public static RunFigures? FiguresOf(Report report, string cluster)
    {
        if (report.Sites.FirstOrDefault(site => site.Site == cluster) is not { Requests: var requests } own)
        {
            return null;
        }

        return new(report.Id, report.BeganAt, Downtime(own), requests.Total, requests.Refused500 + requests.Silent504)
        {
            MaxDowntimeSeconds = report.Sites.Max(Downtime),
            IsIncomplete = report.Replicas?.Incomplete > 0,
        };

        long Downtime(SiteReport site) => (long)Math.Round(ReportFigures.Downtime(report, site) ?? 0);
    }
}
