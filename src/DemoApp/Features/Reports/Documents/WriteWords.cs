using System.Globalization;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Words what became of the attendees' writes. It tells those that are lost from those that may yet arrive.</summary>
internal static class WriteWords
{
    /// <summary>That shop says "All 6 of your writes are here", and a team may have used no other.</summary>
    private const string FrameNote = "The shop inside a presenter's console does not count";

    /// <summary>Returns the end of a report's sentence, such as "no acknowledged write was lost. 9 of 12 writes were checked."</summary>
    public static string Describe(Report report)
    {
        var outcome = DescribeOutcome(report, isRunning: report.EndedAt is null);
        // While the run goes on, the other clients can still ask.
        if (report.EndedAt is null || FindPartialCoverage(report) is not { } coverage)
        {
            return $"{outcome}.";
        }
        return $"{outcome}. {coverage.Checked} of {coverage.Total} writes {(coverage.Checked == 1 ? "was" : "were")} checked.";
    }

    public static Figure ToFigure(Report report)
    {
        var name = "Acknowledged writes lost";
        if (report.HasOnlyUncheckedWrites)
        {
            return new(name, "not checked", "no client asked again", IsMeasured: false);
        }

        var meaning = report.EndedAt is null ? "attendees' writes, so far" : "attendees' writes, at the end of the run";
        if (report.Writes is { StillMissing: > 0 } writes)
        {
            name = "Writes lost or missing";
            meaning = $"{writes.Lost} lost, {writes.StillMissing} still missing";
        }
        if (FindPartialCoverage(report) is { } coverage)
        {
            meaning += $"; {coverage.Checked} of {coverage.Total} checked";
        }
        return new(name, report.WritesLost?.ToString(CultureInfo.InvariantCulture) ?? "no writes", meaning, report.WritesLost is not null);
    }

    /// <summary>Lists the rows of the table of writes, which every format has. A null count was not measured.</summary>
    public static IEnumerable<(string Name, string CsvName, long? Count)> ListRows(Report report)
    {
        var writes = report.Writes;
        // Without a check, a count of 0 is no measurement.
        var isUnmeasured = report.HasOnlyUncheckedWrites && writes is { Late: 0 };
        var measured = isUnmeasured ? null : writes;
        yield return ("acknowledged", "acknowledged", writes?.Acknowledged);
        yield return ("missing at the end", "not here at the end", measured?.NotHere);
        yield return ("arrived late", "came late", measured?.Late);
        yield return ("lost", "lost", report.HasOnlyUncheckedWrites ? null : writes?.Lost);
        if (report.WriteCoverage is { Unchecked: > 0 } coverage)
        {
            yield return ("not checked", "unchecked", coverage.Unchecked);
        }
        if (writes?.Uncounted > 0)
        {
            yield return ("also missing, from before DemoApp's start", "uncounted", writes.Uncounted);
        }
        if (writes?.Total > writes?.Acknowledged)
        {
            yield return ("acknowledged earlier", "acknowledged earlier", writes!.Total - writes.Acknowledged);
        }
    }

    private static WriteCoverage? FindPartialCoverage(Report report) =>
        report is { HasOnlyUncheckedWrites: false, WriteCoverage.Unchecked: > 0 } ? report.WriteCoverage : null;

    private static string DescribeOutcome(Report report, bool isRunning)
    {
        if (report.Writes is { LostOrMissing: > 0 } writes)
        {
            return DescribeLoss(writes, isRunning);
        }
        if (report.HasOnlyUncheckedWrites && isRunning)
        {
            return "the acknowledged writes have not been checked yet";
        }
        if (report.HasOnlyUncheckedWrites)
        {
            return $"the {(report.Writes is null ? "earlier" : "acknowledged")} writes were not checked, because no client asked again";
        }
        if (report.WritesLost is null)
        {
            var none = isRunning ? "attendees have made no writes in this run yet" : "attendees made no writes in this run";
            return $"{none}. {FrameNote}";
        }
        return isRunning ? "no acknowledged write has been lost so far" : "no acknowledged write was lost";
    }

    private static string DescribeLoss(WritesReport writes, bool isRunning)
    {
        var missing = $"{Verb(writes.StillMissing, isRunning)} still missing";
        if (writes.Lost == 0)
        {
            return $"{Count(writes.StillMissing)} {missing}";
        }

        var lost = $"{Count(writes.Lost)} {Verb(writes.Lost, isPresent: false)} lost";
        return writes.StillMissing == 0 ? lost : $"{lost}, and {writes.StillMissing} more {missing}";
    }

    private static string Count(long writes) => writes == 1 ? "1 acknowledged write" : $"{writes} acknowledged writes";

    private static string Verb(long count, bool isPresent) => (count, isPresent) switch
    {
        (1, true) => "is",
        (1, false) => "was",
        (_, true) => "are",
        _ => "were",
    };
}
