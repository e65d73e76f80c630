using System.Globalization;
using System.Text;

namespace DemoApp.Timeline.Reports;

/// <summary><see cref="ReportTable"/> for scripts, as RFC 4180 has it.</summary>
internal static class CsvReport
{
    public static string Of(Report report)
    {
        var text = new StringBuilder().AppendJoin(',', ReportTable.Columns).Append("\r\n");
        foreach (var row in ReportTable.Rows(report))
        {
            text.AppendJoin(
                ',', row.Section, row.At?.UtcDateTime.ToString("O", CultureInfo.InvariantCulture), Number(row.Offset), Cell(row.Site),
                Cell(row.Name), Cell(row.Text ?? Number(row.Number)), Cell(row.By)).Append("\r\n");
        }
        return text.ToString();
    }

    private static string? Number(double? number) => number?.ToString(CultureInfo.InvariantCulture);

    /// <summary>A text that a spreadsheet would take for a formula gets a quote before it.</summary>
    private static string Cell(string? text)
    {
        var safe = text is ['=' or '+' or '-' or '@' or '\t' or '\r', ..] ? $"'{text}" : text ?? "";
        return safe.AsSpan().IndexOfAny(",\"\r\n") < 0 ? safe : $"\"{safe.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";
    }
}
