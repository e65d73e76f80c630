using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Flattens a report into one table with one value per row and a common time axis.</summary>
internal static class ReportTable
{
    public static readonly IReadOnlyList<string> Columns = ["section", "at", "seconds_from_break", "site", "name", "value", "by"];

    public static IEnumerable<ReportRow> Rows(Report report) =>
        Totals(report)
            .Concat(report.Events.Where(e => !ClusterEvents.OnlyCarriesFacts(e))
                .Select(e => new ReportRow("event", e.Cluster, $"{e.Kind}") { At = e.At, Text = e.Text, By = e.By }))
            .Concat(report.Seconds.Sites.SelectMany(site => Seconds(report, site)))
            .Select(row => row with { Offset = Rounded((row.At - report.BeganAt)?.TotalSeconds), Number = Rounded(row.Number) });

    private static IEnumerable<ReportRow> Totals(Report report)
    {
        yield return new("run", null, "began") { Label = "started", At = report.BeganAt, Text = report.Cause, By = report.By };
        if (report.EndedAt is { } ended)
        {
            yield return new("run", null, "ended") { At = ended, Text = report.Ended };
        }
        foreach (var site in report.Sites)
        {
            foreach (var time in ReportWords.Times(site))
            {
                yield return new("time", site.Site, time.CsvName, time.Seconds) { Label = $"{time.Name}: {time.From}" };
            }
            foreach (var (name, count) in ReportWords.Requests(site.Requests))
            {
                yield return new("requests", site.Site, name, count);
            }
        }
        foreach (var (label, name, count) in ReportWords.WriteCounts(report))
        {
            yield return new("writes", null, name, count) { Label = label, Text = count is null ? ReportWords.NotSeen : null };
        }
        foreach (var row in ReportFigures.Subjects(report).SelectMany(site => Durations("cluster", ReportFigures.Measure(report, site))))
        {
            yield return row;
        }
        // The headline comes last, so a script that keeps the last row of each name still gets the headline's figures.
        if (ReportFigures.Measure(report) is { } headline)
        {
            foreach (var row in Durations("headline", headline))
            {
                yield return row;
            }
            yield return new("headline", headline.Cluster, "writesLost", headline.WritesLost);
        }
        foreach (var one in report.Applications)
        {
            yield return new("application", one.Site, $"{one.Name}: back after testdb, in s", one.BackAfterSeconds)
            {
                Label = $"{one.Name}: reconnect time after testdb returned, in s",
            };
            yield return new("application", one.Site, $"{one.Name}: longest wait, in s", one.Outage?.LongestWaitSeconds);
            yield return new("application", one.Site, $"{one.Name}: unanswered", one.Outage?.Unanswered);
            yield return new("application", one.Site, $"{one.Name}: errors", one.Outage?.Errors);
            if (one.Failover is { } failover)
            {
                yield return new("application", one.Site, $"{one.Name}: failed over") { At = failover.MovedAt, Text = failover.To };
                yield return new("application", one.Site, $"{one.Name}: failed back") { At = failover.ReturnedAt };
            }
        }
    }

    private static ReportRow[] Durations(string section, HeadlineFigures figures) =>
    [
        new(section, figures.Cluster, "shopDowntimeSeconds", figures.ShopDowntimeSeconds),
        new(section, figures.Cluster, "databaseDowntimeSeconds", figures.DatabaseDowntimeSeconds),
        new(section, figures.Cluster, "noPodReadySeconds", figures.NoPodReadySeconds),
        new(section, figures.Cluster, "podsBackSeconds", figures.PodsBackSeconds),
    ];

    private static IEnumerable<ReportRow> Seconds(Report report, SiteColumns site)
    {
        for (var i = 0; i < report.Seconds.At.Length; i++)
        {
            var at = DateTimeOffset.FromUnixTimeSeconds(report.Seconds.At[i]);
            foreach (var (name, value) in new (string, double?)[]
            {
                ("200", site.Ok[i]), ("500", site.Refused[i]), ("504", site.Silent[i]), ("429", site.Busy[i]), ("other", site.Other[i]),
                ("p50_ms", site.P50[i]), ("p99_ms", site.P99[i]), ("lag_ms", site.LagMs[i]), ("backlog", site.Backlog[i]),
                ("visitor_status", site.Visitor?[i]), ("visitor_ms", site.VisitorMs?[i]),
            })
            {
                // A count of zero gets no row, but a lag or backlog of zero is a measurement.
                if (value is not null && (value != 0 || name is "lag_ms" or "backlog"))
                {
                    yield return new("second", site.Site, name, value) { At = at };
                }
            }
        }
    }

    private static double? Rounded(double? number) => number is { } known ? Math.Round(known, 3) : null;
}

/// <summary>A row holds either <see cref="Number"/> or <see cref="Text"/>, or neither if the value was not observed.</summary>
internal readonly record struct ReportRow(string Section, string? Site, string Name, double? Number = null)
{
    /// <summary>The workbook's text in place of <see cref="Name"/>, which stays the same in CSV for the sake of scripts.</summary>
    public string? Label { get; init; }

    public DateTimeOffset? At { get; init; }

    /// <summary>Seconds from the break.</summary>
    public double? Offset { get; init; }

    public string? Text { get; init; }

    public string? By { get; init; }
}
