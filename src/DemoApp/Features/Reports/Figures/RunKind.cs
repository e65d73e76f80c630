using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Figures;

/// <summary>What a run shows. It is kept for each stored report, so that choosing a report reads none.</summary>
internal enum RunKind
{
    /// <inheritdoc cref="ReportFigures.IsCompleteOutage"/>
    CompleteOutage,

    /// <summary>A database stopped, but an act of the workshop's outage is missing.</summary>
    PartialOutage,

    Lesson,

    /// <summary>No database stopped, as with a slow network or one lost pod.</summary>
    NoOutage,
}

internal readonly record struct ClassifiedRun(string Id, RunKind Kind, bool IsPrivate = false)
{
    public static ClassifiedRun From(Report report) => new(report.Id, Classify(report), report.IsPrivate);

    private static RunKind Classify(Report report)
    {
        if (report.Lesson is not null)
        {
            return RunKind.Lesson;
        }

        if (report.IsCompleteOutage())
        {
            return RunKind.CompleteOutage;
        }

        return ReportFigures.DatabasesDown(report).Length > 0 ? RunKind.PartialOutage : RunKind.NoOutage;
    }
}
