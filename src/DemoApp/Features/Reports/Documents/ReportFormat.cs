using Microsoft.Net.Http.Headers;

namespace DemoApp.Features.Reports.Documents;

/// <summary>The forms a report is answered in.</summary>
internal enum ReportForm
{
    Json,
    Markdown,
    Html,
    Csv,

    /// <summary>CSV that a spreadsheet opens right by a double click.</summary>
    Spreadsheet,

    /// <summary>The same table as XLSX.</summary>
    Workbook,
}

internal static class ReportFormat
{
    private static readonly (ReportForm Form, string MediaType, string[] Names)[] All =
    [
        (ReportForm.Json, "application/json", ["json"]), (ReportForm.Markdown, "text/markdown", ["markdown", "md"]),
        (ReportForm.Html, "text/html", ["html"]), (ReportForm.Csv, "text/csv", ["csv"]),
        (ReportForm.Spreadsheet, "text/csv", ["csv-spreadsheet"]),
        (ReportForm.Workbook, "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", ["xlsx"]),
    ];

    public static string Names => string.Join(", ", All.Select(one => one.Names[0]));

    public static string MediaTypes => string.Join(", ", All.Select(one => one.MediaType).Distinct());

    public static string MediaTypeOf(ReportForm form) =>
        Array.Find(All, one => one.Form == form).MediaType + (form == ReportForm.Workbook ? "" : "; charset=utf-8");

    public static string ExtensionOf(ReportForm form) => form switch
    {
        ReportForm.Json => "json",
        ReportForm.Markdown => "md",
        ReportForm.Html => "html",
        ReportForm.Workbook => "xlsx",
        _ => "csv",
    };

    /// <returns>Null: there is no such form.</returns>
    public static ReportForm? Named(string name) =>
        All.Where(one => one.Names.Contains(name, StringComparer.OrdinalIgnoreCase)).Select(one => (ReportForm?)one.Form).FirstOrDefault();

    /// <summary>What the caller would rather have. JSON for who does not mind.</summary>
    /// <returns>Null: none of ours is accepted.</returns>
    public static ReportForm? Accepted(IEnumerable<MediaTypeHeaderValue> accept)
    {
        var wanted = accept.OrderByDescending(type => type.Quality ?? 1).Where(type => type.Quality != 0).ToArray();
        return wanted.Length == 0
            ? ReportForm.Json
            : wanted.SelectMany(type => All.Where(one => new MediaTypeHeaderValue(one.MediaType).IsSubsetOf(type)))
                .Select(one => (ReportForm?)one.Form).FirstOrDefault();
    }
}
