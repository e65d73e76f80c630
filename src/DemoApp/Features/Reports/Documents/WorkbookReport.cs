using DemoApp.Features.Reports.Model;
using SpreadCheetah;
using SpreadCheetah.Styling;
using SpreadCheetah.Worksheets;

namespace DemoApp.Features.Reports.Documents;

/// <summary>
/// <see cref="ReportTable"/> as an .xlsx workbook. No CSV file opens correctly everywhere: Excel takes the separator and the decimal point
/// from its user's region, and LibreOffice 7.4, unless asked otherwise, reads Windows-1252 even after a byte-order mark.
/// </summary>
internal static class WorkbookReport
{
    /// <summary>The column widths in characters, in the order of <see cref="ReportTable.Columns"/>.</summary>
    private static readonly int[] Widths = [12, 24, 21, 18, 64, 48, 16];

    public static async Task WriteAsync(Report report, Stream to, CancellationToken cancellationToken)
    {
        var options = new SpreadCheetahOptions
        {
            DefaultDateTimeFormat = NumberFormat.Custom("yyyy-mm-dd hh:mm:ss.000"),
            // The format makes a cell's reference optional, but ExcelJS and read-excel-file crash without it.
            WriteCellReferenceAttributes = true,
        };
        await using var workbook = await Spreadsheet.CreateNewAsync(to, options, cancellationToken);
        var sheet = new WorksheetOptions { FrozenRows = 1 };
        for (var i = 0; i < Widths.Length; i++)
        {
            sheet.Column(i + 1).Width = Widths[i];
        }
        await workbook.StartWorksheetAsync("Report (UTC)", sheet, cancellationToken);
        await workbook.AddHeaderRowAsync(ReportTable.Columns.ToArray(), workbook.AddStyle(new() { Font = { Bold = true } }), cancellationToken);
        foreach (var row in ReportTable.Rows(report))
        {
            DataCell[] cells =
            [
                new(row.Section), new(row.At?.UtcDateTime), new(row.Offset), Text(row.Site), Text(row.Label ?? row.Name),
                row.Text is null ? new(row.Number) : Text(row.Text), Text(row.By),
            ];
            await workbook.AddRowAsync(cells, cancellationToken);
        }
        await workbook.FinishAsync(cancellationToken);
    }

    /// <summary>XML forbids these two characters. The library removes only the control characters that it forbids too.</summary>
    private static DataCell Text(string? text) => new(text?.Replace('\uFFFE', '\uFFFD').Replace('\uFFFF', '\uFFFD'));
}
