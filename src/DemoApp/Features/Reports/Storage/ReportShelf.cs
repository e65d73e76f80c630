using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using System.Security.Claims;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Findings;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Kubernetes;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// The records: the run that goes on, the last that ended, and those kept. While the store cannot be read, those in memory are still
/// served, and a call that has nothing else to return throws <see cref="OperationRefusedException"/> with status 503.
/// </summary>
internal sealed partial class ReportShelf(
    RunBook runs, ReportWriter writer, ReportStore store, HiddenStory story, ILogger<ReportShelf> logger, bool isHiding = false)
{
    /// <summary>Returns the reports as this caller may see them. A hidden cause appears in its report once the outage is over.</summary>
    public ReportShelf For(ClaimsPrincipal? caller) =>
        story.IsHiddenFrom(caller) ? new(runs, writer, store, story, logger, isHiding: true) : this;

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
        var list = await ListAvailableAsync(cancellationToken);
        return list is { IsComplete: false, Reports.IsEmpty: true } ? throw Unavailable() : list.Reports;
    }

    /// <summary>Lists the same without failing, for a caller that has something else to show.</summary>
    public async Task<ReportList> ListAvailableAsync(CancellationToken cancellationToken)
    {
        var recent = writer.Recent.Select(report => report.Summarize());
        try
        {
            var kept = await ReadAsync(store.ListCachedAsync(cancellationToken));
            // What is kept of the run that goes on is for the next start.
            kept = runs.Current is { } page ? kept.RemoveAll(report => report.Id == page.Run.Id) : kept;
            return new([.. recent.Take(1).UnionBy(kept, report => report.Id).Select(Shown)], IsComplete: true);
        }
        catch (OperationRefusedException)
        {
            return new([.. recent.Select(Shown)], IsComplete: false);
        }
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
        return Shown(await ReadAsync(store.FindCachedAsync(id, cancellationToken)));
    }

    /// <summary>Reads the run that goes on, and then those that have ended. The list has no report that a later release wrote.</summary>
    public async IAsyncEnumerable<Report> ReadNewestFirstAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        if (Current is { } page)
        {
            yield return Shown(writer.BuildCurrent(page))!;
        }

        var list = await ListAvailableAsync(cancellationToken);
        foreach (var summary in list.Reports)
        {
            if (await FindAsync(summary.Id, cancellationToken) is { } report)
            {
                yield return report;
            }
        }
        if (!list.IsComplete)
        {
            throw Unavailable();
        }
    }

    /// <summary>The cause stays in the log, because it names paths and addresses, and everybody may ask for a report.</summary>
    private static OperationRefusedException Unavailable() =>
        new(new(StatusCodes.Status503ServiceUnavailable, "Reports not available", ReportList.Unreadable));

    private async Task<T> ReadAsync<T>(Task<T> read)
    {
        try
        {
            return await read;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ApiAnswerException)
        {
            Log.NotRead(logger, e.Message);
            throw Unavailable();
        }
    }

    /// <summary>An operation alone says where something is about to happen: who may not know it waits for the first sign.</summary>
    private RunPage? Current => runs.Current is { } page && (page.Run.Hurt || !isHiding) ? page : null;

    private ReportSummary Shown(ReportSummary report) =>
        isHiding && !IsOver(report.Status, report.EndReason) ? HiddenReport.Of(report) : report;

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

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not read the saved reports: {Why}")]
        public static partial void NotRead(ILogger logger, string why);
    }
}
