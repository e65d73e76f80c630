using System.IO.Compression;
using System.Xml.Linq;
using DemoApp.Features.Applications;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Model;
using Microsoft.Net.Http.Headers;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Documents;

public sealed class ReportFormsTests
{
    [Theory]
    [InlineData("", ReportForm.Json)]
    [InlineData("*/*", ReportForm.Json)]
    [InlineData("text/html,application/xhtml+xml,application/xml;q=0.9,*/*;q=0.8", ReportForm.Html)]
    [InlineData("text/csv", ReportForm.Csv)]
    [InlineData("text/markdown, application/json;q=0.5", ReportForm.Markdown)]
    [InlineData("text/markdown;q=0.1, application/json;q=0.5", ReportForm.Json)]
    [InlineData("image/png, text/*;q=0.2", ReportForm.Markdown)]
    [InlineData("image/png", null)]
    public void Accept_ChoosesTheForm(string accept, object? form) => Assert.Equal(
        form, accept.Length == 0 ? ReportFormat.Accepted([]) : ReportFormat.Accepted(MediaTypeHeaderValue.ParseList(accept.Split(','))));

    [Fact]
    public async Task Page_OfObservedText_HasNoMarkupFromIt()
    {
        var html = await Samples.HtmlAsync(Samples.Report(events: Samples.Event("<script>alert(1)</script>", "\"><img src=x>")));
        Assert.DoesNotContain("<script>alert", html, StringComparison.Ordinal);
        Assert.DoesNotContain("<img src=x", html, StringComparison.Ordinal);
        Assert.Contains("&lt;script&gt;alert(1)", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Page_HasNoScriptAndNoStyleOfItsOwn()
    {
        var html = await Samples.HtmlAsync(Samples.Report(events: Samples.Event("break started")));
        Assert.DoesNotContain(".js\"", html, StringComparison.OrdinalIgnoreCase);
        Assert.DoesNotContain("style=", html, StringComparison.OrdinalIgnoreCase);
        Assert.Contains("<svg class=\"chart\"", html, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Figures_NotSeen_AreSaidSoInEveryForm()
    {
        var report = Samples.Report();
        Assert.Contains("| lost | not seen |", MarkdownReport.Of(report), StringComparison.Ordinal);
        Assert.Contains("| Repaired | break → local testdb is stable again | not seen |", MarkdownReport.Of(report),
            StringComparison.Ordinal);
        Assert.Contains("writes,,,,lost,not seen,\r\n", CsvReport.Of(report), StringComparison.Ordinal);
        Assert.Contains("<dd class=\"figure soft\">not seen</dd>", await Samples.HtmlAsync(report), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Detected by an attendee: break → first request that failed,2.5,")]
    [InlineData("Without a page: first failure → first page again,,")]
    [InlineData("not here at the end,not seen,")]
    public void Csv_KeepsTheReleasedNames(string row) => Assert.Contains(row, CsvReport.Of(Samples.Report()), StringComparison.Ordinal);

    [Fact]
    public void Csv_OfTwoBrokenClusters_HasTheDurationsOfEach_AndTheHeadlineOfTheFirst()
    {
        const string Second = "demo-clusterb";
        var (shorter, longer) = (Samples.Visited("ok 500 failover ok ok ok ok"), Samples.Visited("ok 500 500 504 504 failover ok"));
        var events = shorter.Events.Concat(longer.Events.Select(change => change with { Cluster = Second }));
        var report = shorter with
        {
            Sites = [shorter.Sites[0], longer.Sites[0] with { Site = Second }],
            Start = [shorter.Start[0], longer.Start[0] with { Name = Second }],
            Events = [.. events.OrderBy(change => change.At)],
        };

        var rows = CsvReport.Of(report.WithFacts()).Split("\r\n").Where(row => row.Split(',')[0] is "cluster" or "headline");

        Assert.Equal(
            [
                "cluster,,,demo-clustera,shopDowntimeSeconds,1,", "cluster,,,demo-clustera,databaseDowntimeSeconds,2,",
                "cluster,,,demo-clustera,noPodReadySeconds,0,", "cluster,,,demo-clustera,podsBackSeconds,0,",
                "cluster,,,demo-clusterb,shopDowntimeSeconds,4,", "cluster,,,demo-clusterb,databaseDowntimeSeconds,5,",
                "cluster,,,demo-clusterb,noPodReadySeconds,0,", "cluster,,,demo-clusterb,podsBackSeconds,0,",
                "headline,,,demo-clustera,shopDowntimeSeconds,1,", "headline,,,demo-clustera,databaseDowntimeSeconds,2,",
                "headline,,,demo-clustera,noPodReadySeconds,0,", "headline,,,demo-clustera,podsBackSeconds,0,",
                "headline,,,demo-clustera,writesLost,,",
            ],
            rows);
    }

    [Fact]
    public async Task Page_StartsWithBandsAndFindings_AndEveryChartHasATimeAxis()
    {
        var report = Samples.Visited("ok ok 500 500 500 504 504 failover ok ok");
        var finding = Samples.Event("finding: a node failed", "Team 3", EventKind.Finding) with { Diagnosis = "a node failed" };
        var html = await Samples.HtmlAsync(report with { Events = report.Events.Add(finding) });

        Assert.Contains(
            "Shop in demo-clustera: 200 for 2 s, then 500 for 3 s, then 504 for 2 s, then 200 for 3 s", html, StringComparison.Ordinal);
        Assert.Contains("serving for 2 s, then down for 3 s, then silent for 3 s, then serving for 2 s", html, StringComparison.Ordinal);
        Assert.InRange(Find("<td>a node failed</td>"), Find("class=\"band\""), Find("class=\"figures\""));
        Assert.Contains("Built-in visitor, one probe per second", html, StringComparison.Ordinal);
        Assert.Equal((2, 3), (html.Split("<svg class=\"chart\"").Length - 1, html.Split("<svg class=\"time-axis\"").Length - 1));
        Assert.Contains(">0:05</text>", html, StringComparison.Ordinal);

        int Find(string text) => html.IndexOf(text, StringComparison.Ordinal);
    }

    [Fact]
    public void Csv_OfWhatASpreadsheetWouldRun_IsText()
    {
        var csv = CsvReport.Of(Samples.Report(events: Samples.Event("=HYPERLINK(\"x\",1)", "@SUM")));
        Assert.Contains("\"'=HYPERLINK(\"\"x\"\",1)\",'@SUM\r\n", csv, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Link_OfThePage_IsTheFormForSpreadsheets()
    {
        Assert.Contains("?format=xlsx\">Spreadsheet</a>", await Samples.HtmlAsync(Samples.Report()), StringComparison.Ordinal);
        Assert.Contains("?format=csv-spreadsheet\">CSV</a>", await Samples.HtmlAsync(Samples.Report()), StringComparison.Ordinal);
        Assert.Equal(ReportForm.Spreadsheet, ReportFormat.Named("csv-spreadsheet"));
    }

    [Theory]
    [InlineData("en-GB,en;q=0.9,de;q=0.8", "run,2026-01-02T03:04:05.0000000Z,0,,began", "0.1,")]
    [InlineData("en;q=0.5,de-DE", "run;2026-01-02T03:04:05.0000000Z;0;;began", "0,1;")]
    [InlineData("de-CH", "run,2026", "0.1,")]
    [InlineData("", "run,2026", "0.1,")]
    public void Csv_ForASpreadsheet_IsAsItsRegionWritesTables(string languages, string row, string number)
    {
        var style = CsvStyle.ForSpreadsheet(StringWithQualityHeaderValue.ParseList([languages]).ToList());
        var csv = CsvReport.Of(Samples.Report(events: Samples.Event("Serving → Down; =1+1", "=1+1") with { At = Samples.Began.AddSeconds(0.1) }), style);
        // It begins with the mark by which Excel knows UTF-8, and is otherwise what scripts get.
        Assert.Equal('\ufeff', csv[0]);
        Assert.Contains(row, csv, StringComparison.Ordinal);
        Assert.Contains(number, csv, StringComparison.Ordinal);
        Assert.Contains("'=1+1\r\n", csv, StringComparison.Ordinal);
        Assert.StartsWith("section,", CsvReport.Of(Samples.Report()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Workbook_HasTheRowsOfTheCsv_WithNumbersAsNumbersAndNoFormula()
    {
        var at = Samples.Began.AddSeconds(0.1);
        var report = Samples.Report(events: Samples.Event("Serving → <Down>\u0001\uFFFF", "=1+1\uFFFE") with { At = at });
        using var file = new MemoryStream();
        await WorkbookReport.WriteAsync(report, file, TestContext.Current.CancellationToken);

        using var zip = new ZipArchive(file);
        var sheet = XElement.Load(zip.GetEntry("xl/worksheets/sheet1.xml")!.Open());
        var rows = sheet.Descendants(sheet.Name.Namespace + "row").Select(row => row.Elements().ToArray()).ToArray();
        Assert.Equal(CsvReport.Of(report).TrimEnd().Split("\r\n").Select(row => row.Split(',')[0]), rows.Select(row => row[0].Value));
        var cells = rows.Single(row => row[0].Value == "event").Select(cell => ((string?)cell.Attribute("t"), cell.Value)).ToArray();
        Assert.Equal((null, "0.1"), cells[2]);
        Assert.Equal([("inlineStr", "Serving → <Down>\uFFFD"), ("inlineStr", "=1+1\uFFFD")], cells[5..]);
        // ExcelJS and read-excel-file need the reference of each cell.
        Assert.All(rows, (row, index) => Assert.Equal(
            "ABCDEFG".Select(column => $"{column}{index + 1}"), row.Select(cell => (string?)cell.Attribute("r"))));
    }

    [Fact]
    public void Csv_HasALagOfZeroAndNoRowForWhatIsNotKnown()
    {
        var lags = CsvReport.Of(Samples.Report(seconds: 4)).Split("\r\n").Where(row => row.Contains("lag_ms",
            StringComparison.Ordinal)).ToArray();
        Assert.Equal(2, lags.Length);
        Assert.All(lags, row => Assert.EndsWith("lag_ms,0,", row, StringComparison.Ordinal));
    }

    [Fact]
    public void Markdown_OfObservedText_BreaksNoTable() =>
        Assert.Contains(@"a \| b \<c\> d", MarkdownReport.Of(Samples.Report(events: Samples.Event("a | b <c>\nd"))),
            StringComparison.Ordinal);

    [Fact]
    public async Task Applications_BesideOurOwnPage_AreInEveryForm()
    {
        var report = Samples.Report() with { Applications = [Application("demoapp-shop", 0.1), Application("cart", null)] };
        Assert.Contains("| cart | not yet | 5.00 s | 4 | unknown | 2 | 12.5 | demo-clustera |", MarkdownReport.Of(report), StringComparison.Ordinal);
        var marked = report with { Applications = [Application("__init__ ~a~", null)] };
        Assert.Contains(@"| \_\_init\_\_ \~a\~ |", MarkdownReport.Of(marked), StringComparison.Ordinal);
        Assert.Contains("- cart: The limit is socket_timeout.", MarkdownReport.Of(report), StringComparison.Ordinal);
        Assert.Contains("<dt>cart</dt><dd>The limit is socket_timeout.</dd>", await Samples.HtmlAsync(report), StringComparison.Ordinal);
        Assert.Contains("application,,,demo-clustera,\"demoapp-shop: back after testdb, in s\",0.1,\r\n", CsvReport.Of(report), StringComparison.Ordinal);
        var moved = report with { Applications = [report.Applications[1] with { Failover = new("demo-clusterb", Samples.Began, null) }] };
        var row = $"| cart | demo-clustera | demo-clusterb | {ReportWords.Clock(Samples.Began)} | not yet |";
        Assert.Contains(row, MarkdownReport.Of(moved), StringComparison.Ordinal);
        Assert.Contains("<h2>Client-side failover</h2>", await Samples.HtmlAsync(moved), StringComparison.Ordinal);
        Assert.Contains("demo-clustera,cart: failed over,demo-clusterb,", CsvReport.Of(moved), StringComparison.Ordinal);
        var alone = report with { Applications = [report.Applications[0]] };
        Assert.DoesNotContain("Apps connected to testdb", await Samples.HtmlAsync(alone), StringComparison.Ordinal);

        static ApplicationView Application(string name, double? back) => new(
            "demo-clustera", name, "redis-py 7", 2, 12.5, null, back, name == "demoapp-shop", Samples.Began,
            new(Samples.Began, Samples.Began.AddSeconds(50), 20, 30, 0, 4, 5, true, null), "The limit is socket_timeout.");
    }
}
