using System.Globalization;
using DemoApp.Features.Reports.Documents;

namespace DemoApp.Composition.Board;

/// <summary>The class's result, with a line for each team.</summary>
internal static class BoardCsv
{
    private static readonly (string Name, Func<BoardRow, object?> Read)[] Columns =
    [
        ("name", team => team.Name),
        ("reachable", team => team.Reachable ? "true" : "false"),
        ("step", team => team.Progress?.StepTitle),
        ("outage", team => team.Progress?.Outage?.Status),
        ("downtimeSeconds", team => team.Progress?.Outage?.DowntimeSeconds),
        ("withoutKubectl", team => string.Join(' ', team.Progress?.Outage?.WithoutKubectl ?? [])),
        ("drills", team => team.Progress?.Drills.Count),
        ("hints", team => team.Progress?.Drills.Sum(drill => (long)drill.Hints)),
        ("drillSummary", team => team.DrillSummary),
        ("message", team => team.Message),
    ];

    public static string Compose(BoardView board, CsvStyle style)
    {
        var lines = board.Teams.Select(team => Columns.Select(column => Format(column.Read(team), style)))
            .Prepend(Columns.Select(column => column.Name))
            .Select(cells => $"{string.Join(style.Separator, cells)}\r\n");
        return (style.Mark ? "\ufeff" : "") + string.Concat(lines);
    }

    private static string Format(object? value, CsvStyle style) => value is IFormattable number
        ? number.ToString(null, CultureInfo.InvariantCulture).Replace('.', style.Point)
        : CsvReport.Escaped((string?)value, style.Separator);
}
