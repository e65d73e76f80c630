using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Figures;

/// <summary>Computes the figures that a report leads with. They are derived on every read, so reports of all releases get them.</summary>
internal static class ReportFigures
{
    /// <summary>Returns the report as readers get it, with the figures in place of the counts that only a restart needs.</summary>
    public static Report AddTo(Report report) => report with
    {
        Headline = Measure(report),
        Counts = null,
        Sites = [.. report.Sites.Select(site => site with { Headline = Measure(report, site) })],
    };

    /// <summary>Measures the cluster that failed first. Null only for a report without clusters.</summary>
    public static HeadlineFigures? Measure(Report report) => Subjects(report) is [var first, ..] ? Measure(report, first) : null;

    /// <summary>Returns the durations that the cluster's bands show, and the lost writes of all clusters.</summary>
    public static HeadlineFigures Measure(Report report, SiteReport site)
    {
        // A network partition also silences a database beside ready pods, but those pods never left.
        var sincePodsLost = ClusterPeriod.List(report, site.Site).SkipWhile(period => period.ReadyPods != 0).ToArray();
        return new(
            site.Site, Downtime(report, site), Math.Round(DatabaseDowntime(report, site), 3), Total(period => period.ReadyPods == 0),
            Total(period => period.ReadyPods == period.Cluster.Nodes.Total && period.IsDatabaseDown), report.WritesLost)
        {
            DatabaseUnknownSeconds = Math.Round(UnobservedSeconds(report, site), 3),
        };

        double Total(Func<ClusterPeriod, bool> counts) => Math.Round(ClusterPeriod.Total(report, sincePodsLost.Where(counts)), 3);
    }

    /// <summary>Returns the clusters that the report is about, which include every one that failed.</summary>
    public static SiteReport[] Subjects(Report report) =>
        [.. ShopsDown(report).DefaultIfEmpty(FindSubject(report)).OfType<SiteReport>().Union(DatabasesDown(report))];

    /// <summary>
    /// Returns whether it has the whole of the workshop's outage: all pods were lost, the shop was down, and the database returned without
    /// a reset.
    /// </summary>
    public static bool IsCompleteOutage(this Report report)
    {
        if (report.Lesson is not null || Measure(report) is not { NoPodReadySeconds: > 0, ShopDowntimeSeconds: > 0 } figures)
        {
            return false;
        }

        if (report.Sites.First(site => site.Site == figures.Cluster).Times.RepairedAt is not { } repairedAt)
        {
            return false;
        }

        return !report.Operations.Any(operation => operation.Kind is ResetKind && operation.StartedAt < repairedAt);
    }

    public static double DatabaseDowntime(Report report, SiteReport site) =>
        ClusterPeriod.Total(report, ClusterPeriod.List(report, site.Site).Where(period => period.IsDatabaseDown));

    /// <summary>Returns whether the database answered throughout its downtime, as a full one does.</summary>
    public static bool OnlyReturnedErrors(Report report, string site)
    {
        var down = ClusterPeriod.List(report, site).Where(period => period.IsDatabaseDown && period.To > period.From).ToArray();
        return down.Length > 0 && down.All(period => period.Cluster.Obstacle == Obstacle.Errors);
    }

    public static SiteReport[] ShopsDown(Report report) =>
    [
        .. report.Sites.Where(site => Downtime(report, site) > 0 || site.Times.FirstFailureAt is not null)
            .OrderBy(site => site.Times.BrokenAt ?? DateTimeOffset.MaxValue),
    ];

    public static SiteReport[] DatabasesDown(Report report) =>
        [.. report.Sites.Where(site => site.Times.StoppedAt is not null && !WasOnlyUnobserved(report, site))];

    public static double? Downtime(Report report, SiteReport site)
    {
        if (site.Visitor is not { } visitor)
        {
            return site.Seconds.Unserved;
        }

        if (visitor.Downtime > 0)
        {
            return visitor.Downtime;
        }

        // The visitor measures once a second, so an attendee's error or a probe may be the only sign of a shorter outage.
        var cutOff = ClusterPeriod.List(report, site.Site).Where(period => period.IsShopCutOff);
        return site.Times.FirstFailureAt is not null || ClusterPeriod.Total(report, cutOff) > 0 ? 1 : 0;
    }

    /// <summary>A fault or a scaling may break nothing. The report is then about the cluster in which it happened.</summary>
    public static SiteReport? FindSubject(Report report)
    {
        var cluster = report.Events.FirstOrDefault(change => change.At >= report.BeganAt && change.Cluster is not null)?.Cluster;
        return report.FirstBroken() ?? report.Sites.FirstOrDefault(site => site.Site == cluster) ?? report.Sites.FirstOrDefault();
    }

    private static double UnobservedSeconds(Report report, SiteReport site) =>
        ClusterPeriod.Total(report, ClusterPeriod.List(report, site.Site).Where(period => period.IsUnobserved));

    private static bool WasOnlyUnobserved(Report report, SiteReport site) =>
        UnobservedSeconds(report, site) > 0 && DatabaseDowntime(report, site) == 0;
}
