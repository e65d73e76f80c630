using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Security.Claims;
using DemoApp.Features.Live;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Findings;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Kubernetes;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// The records: the run that goes on, the last that ended, and those kept. A place that cannot be read loses its own records only.
/// </summary>
internal sealed partial class ReportShelf(
    RunBook runs, ReportWriter writer, ReportStore store, ILogger<ReportShelf> logger, bool isHiding = false)
{
    /// <summary>For whom the story is hidden: until an outage is over, its report does not say what was done.</summary>
    public ReportShelf For(ClaimsPrincipal? caller, HiddenStory story) =>
        story.IsFrom(caller) ? new(runs, writer, store, logger, isHiding: true) : this;

    /// <summary>The run that goes on, else the last one; null: there was none.</summary>
    public async Task<Report?> CurrentAsync(CancellationToken cancellationToken)
    {
        if (Current is { } page)
        {
            return Shown(writer.BuildCurrent(page));
        }
        return Shown(writer.Recent.FirstOrDefault())
            ?? ((await ListAsync(cancellationToken)) is [var newest, ..] ? await FindAsync(newest.Id, cancellationToken) : null);
    }

    /// <summary>Those that ended, the newest first.</summary>
    public async Task<ImmutableArray<ReportSummary>> ListAsync(CancellationToken cancellationToken)
    {
        ImmutableArray<ReportSummary> kept = [];
        try
        {
            kept = await store.ListCachedAsync(cancellationToken);
        }
        catch (Exception e) when (IsOfThePlace(e))
        {
            Log.NotRead(logger, e.Message);
        }
        // What is kept of the run that goes on is for the next start.
        kept = runs.Current is { } page ? kept.RemoveAll(report => report.Id == page.Run.Id) : kept;
        var last = writer.Recent.Take(1).Select(report => report.Summarize());
        kept = [.. last.UnionBy(kept, report => report.Id)];
        return isHiding ? [.. kept.Select(report => IsOver(report.Status, report.EndReason) ? report : HiddenReport.Of(report))] : kept;
    }

    /// <exception cref="NewerFormatException">A later release wrote it.</exception>
    public async Task<Report?> FindAsync(string id, CancellationToken cancellationToken)
    {
        if (Current is { } page && page.Run.Id == id)
        {
            return Shown(writer.BuildCurrent(page));
        }
        if (writer.Recent.FirstOrDefault(report => report.Id == id) is { } known)
        {
            return Shown(known);
        }
        try
        {
            return Shown(await store.FindCachedAsync(id, cancellationToken));
        }
        catch (Exception e) when (IsOfThePlace(e))
        {
            Log.NotRead(logger, e.Message);
            return null;
        }
    }

    /// <summary>Reads the run that goes on, and then those that have ended. It skips a report that a later release wrote.</summary>
    public async IAsyncEnumerable<Report> ReadNewestFirstAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        if (Current is { } page)
        {
            yield return Shown(writer.BuildCurrent(page))!;
        }

        foreach (var summary in await ListAsync(cancellationToken))
        {
            if (await FindReadableAsync(summary.Id, cancellationToken) is { } report)
            {
                yield return report;
            }
        }
    }

    private async Task<Report?> FindReadableAsync(string id, CancellationToken cancellationToken)
    {
        try
        {
            return await FindAsync(id, cancellationToken);
        }
        catch (NewerFormatException)
        {
            return null;
        }
    }

    /// <summary>An operation alone says where something is about to happen: who may not know it waits for the first sign.</summary>
    private RunPage? Current => runs.Current is { } page && (page.Run.Hurt || !isHiding) ? page : null;

    private Report? Shown(Report? report)
    {
        if (report is null)
        {
            return null;
        }

        var shown = isHiding && !IsOver(report.Status, report.EndReason) ? HiddenReport.Of(report) : FindingComparison.Of(report);
        return ReportFigures.AddTo(EventAnnotations.Add(shown));
    }

    /// <summary>The record of a run may end while its outage goes on: when the program is stopped, or after the longest time.</summary>
    private bool IsOver(string status, EndReason? reason) =>
        (status == "ended" && reason != EndReason.TooLong) || (status != "running" && runs is { Current: null, IsVerified: true });

    private static bool IsOfThePlace(Exception e) => e is IOException or UnauthorizedAccessException or ApiAnswerException;

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not read the saved reports: {Why}")]
        public static partial void NotRead(ILogger logger, string why);
    }
}
