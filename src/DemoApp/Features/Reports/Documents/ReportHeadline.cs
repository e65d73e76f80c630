using System.Globalization;
using DemoApp.Features.Operations.Diagnosis;
using DemoApp.Features.Reports.Events;
using DemoApp.Redis;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Sums up a report in a title, one sentence and a few figures. It says "outage" only if a shop or a database was down.</summary>
internal static class ReportHeadline
{
    public static string Title(Report report) => (ShopsDown(report), DatabasesDown(report)) switch
    {
        _ when HasLostContact(report) && !report.Events.Any(change => change.Step == StepNames.Break) => "No connection to the clusters",
        ([_, ..] shops, _) => $"Outage in {Names(shops)}",
        (_, [_, ..] databases) => $"Database outage in {Names(databases)}",
        _ => $"No outage in {Subject(report)}{(IsRunning(report) ? " so far" : "")}",
    };

    /// <summary>For example "The shop in demo-clustera was down for 53 s; no acknowledged write was lost."</summary>
    public static string Sentence(Report report) => HasLostContact(report)
        ? $"{Impact(report)}; {Writes(report)}. DemoApp also lost every API server, so its own network may have failed."
        : $"{Impact(report)}; {Writes(report)}.";

    /// <summary>Returns the durations that the bands show, and the lost writes. One that was not measured says why.</summary>
    public static IEnumerable<Figure> Figures(Report report)
    {
        if ((ShopsDown(report).FirstOrDefault() ?? report.FirstBroken()) is not { } site)
        {
            yield break;
        }
        if (site.Visitor is not null)
        {
            var meaning = site.Visitor.ToFailOver is null ? "errors of the built-in visitor" : "errors, until a failover ended them";
            yield return Figure.Duration("Shop downtime", Downtime(site) ?? 0, meaning);
        }
        else
        {
            // Only an attendee's requests measured the shop in earlier releases.
            var unserved = site.Seconds.Unserved;
            yield return new("Shop downtime", ReportWords.Duration(unserved), ReportWords.DowntimeSpan, unserved is not null);
        }

        yield return Figure.Duration("Database downtime", DatabaseDowntime(report, site), "down or silent");
        // A network partition also silences a database beside ready pods, but those pods never left.
        var sincePodsLost = ClusterPeriod.List(report, site.Site).SkipWhile(period => period.ReadyPods != 0).ToArray();
        if (Total(period => period.ReadyPods == 0) is > 0 and var noPods)
        {
            yield return Figure.Duration("No pod ready", noPods, "no pod, no quorum, no database");
        }
        if (Total(period => period.ReadyPods == period.Nodes && period.IsDatabaseDown) is > 0 and var podsBack)
        {
            yield return Figure.Duration("Pods back, database not", podsBack, "all pods ready, database still out");
        }
        yield return new(
            "Acknowledged writes lost", report.Writes?.Lost.ToString(CultureInfo.InvariantCulture) ?? "no writes",
            IsRunning(report) ? "attendees' writes, so far" : "attendees' writes, at the end of the run", report.Writes is not null);

        double Total(Func<ClusterPeriod, bool> counts) => ClusterPeriod.Total(report, sincePodsLost.Where(counts));
    }

    private static bool HasLostContact(Report report) => !report.Sites.IsEmpty && report.Sites.All(site => site.Times.StoppedAt is not null
        && report.Events.Any(change => change is { Kind: EventKind.Reach, Value: "no" } && change.Cluster == site.Site));

    private static double DatabaseDowntime(Report report, SiteReport site) =>
        ClusterPeriod.Total(report, ClusterPeriod.List(report, site.Site).Where(period => period.IsDatabaseDown));

    private static string Impact(Report report)
    {
        // Reports of earlier releases have no downtime if no attendee saw the shop return. They do have the database's.
        if (ShopsDown(report) is [_, ..] shops && (shops.All(site => Downtime(site) is not null) || DatabasesDown(report) is []))
        {
            return ReportWords.List(shops.Select((site, index) =>
                Down(report, $"{(index == 0 ? "The" : "the")} shop in {site.Site}", Downtime(site), IsShopStillDown(site))));
        }
        if (DatabasesDown(report) is [_, ..] databases)
        {
            var outages = ReportWords.List(databases.Select(site =>
                Down(report, $"testdb in {site.Site}", DatabaseDowntime(report, site), site.Times.RepairedAt is null)));
            return databases.All(site => WasServedElsewhere(report, site.Site)) ? $"{outages}, but no shop went down" : outages;
        }
        return IsRunning(report) ? $"{Subject(report)} is still serving" : $"{Subject(report)} kept serving";
    }

    /// <summary>That no error was seen proves nothing, unless the visitor got through while the database was down.</summary>
    private static bool WasServedElsewhere(Report report, string site) =>
        report.Seconds.Sites.FirstOrDefault(columns => columns.Site == site) is { Visitor: { } visitor, Database: { } database }
        && visitor.Zip(database).Any(second => second is (StatusCodes.Status200OK, TestdbStatus.Refused or TestdbStatus.Silent));

    private static string Down(Report report, string name, double? seconds, bool isStillDown)
    {
        var time = ReportWords.WholeSeconds(seconds ?? 0);
        return (isStillDown, IsRunning(report)) switch
        {
            _ when seconds is null => IsRunning(report) ? $"{name} is down" : $"{name} was down",
            (true, true) => $"{name} has been down for {time}",
            (true, false) => $"{name} was down for at least {time}",
            _ => $"{name} was down for {time}",
        };
    }

    private static string Writes(Report report) => (report.Writes, IsRunning(report)) switch
    {
        (null, true) => "attendees have made no writes yet",
        (null, false) => "attendees made no writes",
        ({ Lost: 1 }, _) => "1 acknowledged write was lost",
        ({ Lost: > 1 and var lost }, _) => $"{lost} acknowledged writes were lost",
        ({ NotHere: 1 }, var isRunning) => $"1 acknowledged write {(isRunning ? "is" : "was")} still missing",
        ({ NotHere: > 1 and var missing }, var isRunning) => $"{missing} acknowledged writes {(isRunning ? "are" : "were")} still missing",
        (_, true) => "no acknowledged write has been lost so far",
        _ => "no acknowledged write was lost",
    };

    /// <summary>The visitor measures once a second, so an attendee's error may be the only sign of a shorter outage.</summary>
    private static SiteReport[] ShopsDown(Report report) =>
    [
        .. report.Sites.Where(site => site.Visitor?.Downtime > 0 || site.Times.FirstFailureAt is not null)
            .OrderBy(site => site.Times.BrokenAt ?? DateTimeOffset.MaxValue),
    ];

    private static SiteReport[] DatabasesDown(Report report) => [.. report.Sites.Where(site => site.Times.StoppedAt is not null)];

    private static double? Downtime(SiteReport site) => site.Visitor switch
    {
        null => site.Seconds.Unserved,
        { Downtime: 0 } => site.Times.FirstFailureAt is null ? 0 : 1,
        var visitor => visitor.Downtime,
    };

    private static bool IsShopStillDown(SiteReport site) => site.Visitor is { Downtime: > 0 } visitor
        ? visitor.IsFailing : site.Times is { BackAt: null, StoppedAt: not null, RepairedAt: null };

    private static bool IsRunning(Report report) => report.EndedAt is null;

    private static string Subject(Report report) => report.FirstBroken()?.Site ?? report.Start.FirstOrDefault()?.Name ?? "testdb";

    private static string Names(SiteReport[] sites) => ReportWords.List(sites.Select(site => site.Site));
}

/// <param name="Meaning">What was measured.</param>
internal sealed record Figure(string Name, string Value, string Meaning, bool IsMeasured)
{
    public static Figure Duration(string name, double seconds, string meaning) =>
        new(name, ReportWords.WholeSeconds(seconds), meaning, IsMeasured: true);
}
