using DemoApp.Features.Applications;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Flattens a report into one table with one value per row and a common time axis.</summary>
internal static class ReportTable
{
    public static readonly IReadOnlyList<string> Columns = ["section", "at", "seconds_from_break", "site", "name", "value", "by"];

    public static IEnumerable<ReportRow> Rows(Report report) =>
        RunRows(report)
            .Concat(report.Sites.SelectMany(SiteRows))
            .Concat(WriteRows(report))
            .Concat(FigureRows(report))
            .Concat(report.Applications.SelectMany(ApplicationRows))
            .Concat(EventRows(report))
            .Concat(report.Seconds.Sites.SelectMany(site => SecondRows(report, site)))
            .Select(row => row with { Offset = Rounded((row.At - report.BeganAt)?.TotalSeconds), Number = Rounded(row.Number) });

    private static IEnumerable<ReportRow> RunRows(Report report)
    {
        yield return new("run", null, "began") { Label = "started", At = report.BeganAt, Text = report.Cause, By = report.By };
        if (report.EndedAt is { } ended)
        {
            yield return new("run", null, "ended") { At = ended, Text = report.Ended };
        }
        if (report.Restarts > 0)
        {
            yield return new("run", null, "restarts", report.Restarts) { Label = "restarts of DemoApp" };
        }
    }

    private static IEnumerable<ReportRow> SiteRows(SiteReport site)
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

    private static IEnumerable<ReportRow> WriteRows(Report report)
    {
        foreach (var (label, name, count) in WriteWords.ListRows(report))
        {
            yield return new("writes", null, name, count) { Label = label, Text = count is null ? ReportWords.NotSeen : null };
        }
    }

    private static IEnumerable<ReportRow> FigureRows(Report report)
    {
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
    }

    private static IEnumerable<ReportRow> ApplicationRows(ApplicationView app)
    {
        yield return new("application", app.Site, $"{app.Name}: back after testdb, in s", app.BackAfterSeconds)
        {
            Label = $"{app.Name}: reconnect time after testdb returned, in s",
        };
        yield return new("application", app.Site, $"{app.Name}: longest wait, in s", app.Outage?.LongestWaitSeconds);
        yield return new("application", app.Site, $"{app.Name}: unanswered", app.Outage?.Unanswered);
        yield return new("application", app.Site, $"{app.Name}: errors", app.Outage?.Errors);
        if (app.Failover is { } failover)
        {
            yield return new("application", app.Site, $"{app.Name}: failed over") { At = failover.MovedAt, Text = failover.To };
            yield return new("application", app.Site, $"{app.Name}: failed back") { At = failover.ReturnedAt };
        }
    }

    private static IEnumerable<ReportRow> EventRows(Report report) => report.Events
        .Where(change => !ClusterEvents.OnlyCarriesFacts(change))
        .Select(change => new ReportRow("event", change.Cluster, $"{change.Kind}") { At = change.At, Text = change.Text, By = change.By });

    private static IEnumerable<ReportRow> Durations(string section, HeadlineFigures figures)
    {
        yield return new(section, figures.Cluster, "shopDowntimeSeconds", figures.ShopDowntimeSeconds);
        yield return new(section, figures.Cluster, "databaseDowntimeSeconds", figures.DatabaseDowntimeSeconds);
        yield return new(section, figures.Cluster, "noPodReadySeconds", figures.NoPodReadySeconds);
        yield return new(section, figures.Cluster, "podsBackSeconds", figures.PodsBackSeconds);
        if (figures.DatabaseUnknownSeconds > 0)
        {
            yield return new(section, figures.Cluster, "databaseUnknownSeconds", figures.DatabaseUnknownSeconds);
        }
    }

    private static IEnumerable<ReportRow> SecondRows(Report report, SiteColumns site)
    {
        for (var i = 0; i < report.Seconds.At.Length; i++)
        {
            var at = DateTimeOffset.FromUnixTimeSeconds(report.Seconds.At[i]);
            (string Name, double? Value)[] cells =
            [
                ("200", site.Ok[i]), ("500", site.Refused[i]), ("504", site.Silent[i]), ("429", site.Busy[i]), ("other", site.Other[i]),
                ("p50_ms", site.P50[i]), ("p99_ms", site.P99[i]), ("lag_ms", site.LagMs[i]), ("backlog", site.Backlog[i]),
                ("visitor_status", site.Visitor?[i]), ("visitor_ms", site.VisitorMs?[i]),
            ];
            foreach (var (name, value) in cells.Where(cell => cell.Value is not null))
            {
                // A count of zero gets no row, but a lag or backlog of zero is a measurement.
                var keepsZero = name is "lag_ms" or "backlog";
                if (value != 0 || keepsZero)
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
