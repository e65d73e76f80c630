using System.Globalization;
using DemoApp.Features.Reports.Documents;

namespace DemoApp.Features.Board;

/// <summary>The class's result, with a line for each team.</summary>
internal static class BoardCsv
{
    /// <summary>The columns do not follow what a lab lists. The time on the first step is only how long the lab has waited.</summary>
    private static readonly string[] TimedSteps = ["stake", "break", "watch", "failOver", "repair", "reset", "firstDrill", "secondDrill"];

    private static readonly (string Name, Func<BoardRow, object?> Read)[] Columns =
    [
        ("name", team => team.Name),
        ("reachable", team => team.Reachable ? "true" : "false"),
        ("step", team => team.LastStepTitle),
        ("outage", team => team.Counted?.Outage?.Status),
        ("downtimeSeconds", team => team.Counted?.Outage is { IsAbandoned: false } outage ? outage.DowntimeSeconds : null),
        ("withoutKubectl", team => string.Join(' ', team.Counted?.Outage?.WithoutKubectl ?? [])),
        ("drills", team => team.Counted?.Drills.Count),
        ("hints", team => team.Counted?.Drills.Sum(drill => (long)drill.Hints)),
        ("drillSummary", team => team.DrillSummary),
        ("message", team => team.Message),
        ("incidents", team => string.Join(' ', team.Counted?.Drills.Select(drill => drill.Incident) ?? [])),
        ("skipped", team => string.Join(' ', FindSkipped(team.Counted))),
        .. TimedSteps.Select(CreateTimeColumn),
        ("report", FindReport),
        ("feedback", team => team.Feedback),
    ];

    public static string Compose(BoardView board, CsvStyle style)
    {
        var lines = board.Teams.Select(team => Columns.Select(column => Format(column.Read(team), style)))
            .Prepend(Columns.Select(column => column.Name))
            .Select(cells => $"{string.Join(style.Separator, cells)}\r\n");
        return (style.HasBom ? "\ufeff" : "") + string.Concat(lines);
    }

    private static (string, Func<BoardRow, object?>) CreateTimeColumn(string id) =>
        ($"{id}Seconds", team => team.Counted?.Steps.FirstOrDefault(step => step.Id == id)?.Seconds);

    private static IEnumerable<string> FindSkipped(LabProgress? progress) =>
        progress?.Steps.TakeWhile(step => step.Id != progress.Step).Where(step => !step.IsDone).Select(step => step.Id) ?? [];

    private static string? FindReport(BoardRow team) =>
        team.Counted?.Outage?.Report is { } id ? new Uri(team.Console, $"report/{Uri.EscapeDataString(id)}").AbsoluteUri : null;

    private static string Format(object? value, CsvStyle style) => value is IFormattable number
        ? number.ToString(null, CultureInfo.InvariantCulture).Replace('.', style.Point)
        : CsvReport.Escaped((string?)value, style.Separator);
}
