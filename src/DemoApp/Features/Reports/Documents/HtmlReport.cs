using System.Collections.Immutable;
using System.Text;

namespace DemoApp.Features.Reports.Documents;

/// <summary>The report as a page: complete without script, and made to be printed.</summary>
internal static class HtmlReport
{
    private static readonly string Shell = Read();

    public static string Of(Report report, ImmutableArray<ReportSummary> kept)
    {
        var text = new StringBuilder();
        Head(text, report);
        Figures(text, report);
        Charts(text, report);
        Sites(text, report);
        Applications(text, report);
        Axis(text, report);
        Kept(text, kept, report.Id);
        return Page(ReportWords.Title(report), report.Mode, text.ToString());
    }

    /// <summary>Before the first run.</summary>
    public static string Empty(string sentence, string mode, ImmutableArray<ReportSummary> kept)
    {
        var text = new StringBuilder();
        text.Html($"<h1>No run yet</h1><p>{sentence}</p>");
        Kept(text, kept, null);
        return Page("Report", mode, text.ToString());
    }

    private static string Page(string title, string mode, string body) => Shell
        .Replace("<!-- title -->", new StringBuilder().Html($"{title}").ToString(), StringComparison.Ordinal)
        .Replace("<!-- badge -->",
            new StringBuilder().Html($"<span class=\"badge\" data-mode=\"{mode}\">{mode.ToUpperInvariant()}</span> ").ToString(),
                StringComparison.Ordinal)
        .Replace("<!-- body -->", body, StringComparison.Ordinal);

    private static void Head(StringBuilder text, Report report)
    {
        text.Html($"<h1>{ReportWords.Title(report)}</h1><dl class=\"report-facts\">");
        text.Html($"<div><dt>Began</dt><dd>{ReportWords.Began(report)}</dd></div>");
        text.Html($"<div><dt>Ended</dt><dd>{ReportWords.Ended(report)}</dd></div></dl>");
        var note = report.Status switch
        {
            "running" => "This run is still in progress. Reload the page for the latest.",
            "stopped" => "DemoApp was stopped during this run. The report ends there.",
            _ => report.Cut,
        };
        if (note is not null)
        {
            text.Html($"<p class=\"report-note\">{note}</p>");
        }
        var at = $"/api/v1/reports/{report.Id}?format=";
        text.Html($"<p class=\"report-links\"><a href=\"/replay/{report.Id}\">Replay</a> <a href=\"{at}md\">Markdown</a> ");
        text.Html($"<a href=\"{at}json\">JSON</a> <a href=\"{at}xlsx\">Spreadsheet</a> <a href=\"{at}csv-spreadsheet\">CSV</a></p>");
    }

    private static void Figures(StringBuilder text, Report report)
    {
        if (report.FirstBroken() is not { } site)
        {
            return;
        }
        text.Append("<dl class=\"figures\">");
        var shown = ReportWords.Times(site).Where(time => !time.Name.Contains("console", StringComparison.Ordinal));
        foreach (var (name, from, seconds, _) in shown)
        {
            Figure(text, name, ReportWords.Duration(seconds), from, seconds is not null);
        }
        var lost = report.Writes?.Lost;
        Figure(text, "Acknowledged writes lost", lost is null ? ReportWords.NotSeen : $"{lost}", "of attendees, at the end",
            lost is not null);
        text.Append("</dl>");
    }

    private static void Figure(StringBuilder text, string name, string figure, string from, bool seen)
    {
        var classes = seen ? "figure" : "figure soft";
        text.Html($"<div><dt>{name}</dt><dd class=\"{classes}\">{figure}</dd><dd class=\"small soft\">{from}</dd></div>");
    }

    private static void Charts(StringBuilder text, Report report)
    {
        if (report.Seconds.At.IsDefaultOrEmpty)
        {
            return;
        }
        var chart = new ReportChart(report);
        ReportChart.Stripes(text);
        text.Append("<section class=\"report-charts\"><h2>Requests by status code</h2><p class=\"legend\">");
        foreach (var (key, word) in new[] { ("ok", "200"), ("refused", "500"), ("silent", "504"), ("other", "429 and other") })
        {
            text.Html($"<span class=\"key {key}\">{word}</span> ");
        }
        text.Append("</p>");
        foreach (var site in report.Seconds.Sites)
        {
            text.Html($"<h3><code>{site.Site}</code></h3>");
            chart.Requests(text, site);
        }
        text.Append("</section><section class=\"report-charts\"><h2>Latency and replication lag</h2>");
        foreach (var site in report.Seconds.Sites)
        {
            text.Html($"<h3><code>{site.Site}</code></h3>");
            chart.Latency(text, site);
            chart.Lag(text, site);
        }
        text.Append("</section>");
    }

    private static void Sites(StringBuilder text, Report report)
    {
        text.Append("<section><h2>Sites</h2>");
        foreach (var site in report.Sites)
        {
            text.Html($"<h3><code>{site.Site}</code></h3>");
            if (site.Times.BrokenAt is not null)
            {
                text.Table($"Times of {site.Site}", ["figure", "from → to", "time"],
                    ReportWords.Times(site).Select(t => new[] { t.Name, t.From, t.Words }));
            }
            var counts = ReportWords.Requests(site.Requests).ToArray();
            text.Table($"Requests of {site.Site}", ["requests", .. counts.Select(c => c.Name), "p50", "p99"],
            [
                [$"{site.Requests.Total}", .. counts.Select(c => $"{c.Count}"), ReportWords.Milliseconds(site.P50Ms),
                ReportWords.Milliseconds(site.P99Ms)],
            ]);
        }
        text.Append("</section><section><h2>Writes of attendees</h2>");
        text.Table("Writes", ["writes", "count"], ReportWords.Writes(report.Writes).Select(w => new[] { w.Name, w.Count }));
        text.Append("</section>");
    }

    private static void Applications(StringBuilder text, Report report)
    {
        if (!ReportApplications.AreWorthATable(report))
        {
            return;
        }
        text.Html($"<section><h2>{ReportApplications.Title}</h2>");
        text.Table(ReportApplications.Title, ReportApplications.Head, ReportApplications.Rows(report), "applications");
        text.Append("<dl class=\"report-findings\">");
        foreach (var (name, finding) in ReportApplications.Findings(report))
        {
            text.Html($"<div><dt>{name}</dt><dd>{finding}</dd></div>");
        }
        text.Append("</dl></section>");
    }

    private static void Axis(StringBuilder text, Report report)
    {
        var marks = report.Sites.SelectMany(site => ReportMarks.Of(report, site.Site)).ToLookup(mark => mark.Seen.Sequence, mark => mark.Word);
        text.Append("<section><h2>What happened</h2><p class=\"soft small\">Seconds since the break.</p>");
        text.Table("Events on the time axis", ["UTC", "seconds", "mark", "cluster", "what", "by"], EventText.Told(report.Events).Select(e => new[]
        {
            ReportWords.Clock(e.At), ReportWords.Offset(report, e), string.Join(", ", marks[e.Sequence]), e.Cluster ?? "", e.Text, e.By ?? "",
        }), "axis");
        text.Append("</section>");
    }

    private static void Kept(StringBuilder text, ImmutableArray<ReportSummary> kept, string? shown)
    {
        if (kept.All(report => report.Id == shown))
        {
            return;
        }
        text.Append("<section class=\"kept\"><h2>Saved runs</h2><ul>");
        foreach (var report in kept.Where(report => report.Id != shown))
        {
            text.Html($"<li><a href=\"/report/{report.Id}\">{ReportWords.At(report.BeganAt)}, {report.Cause}</a> ");
            text.Html($"<span class=\"soft\">{report.Mode.ToUpperInvariant()}, {report.Ended ?? "not ended"}</span> ");
            text.Html($"<a href=\"/replay/{report.Id}\">Replay</a></li>");
        }
        text.Append("</ul></section>");
    }

    private static string Read()
    {
        using var stream = typeof(HtmlReport).Assembly.GetManifestResourceStream("DemoApp.Features.Reports.Pages.report.html")!;
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }
}
