using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Features.Reports.Runs;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// Stores the current run's id with the operations that are under way, so that a script finds its own report, also after later ones.
/// TimelineRecorder links an operation that ends before this has seen the run.
/// </summary>
internal sealed class ReportLinkController(
    RunBook runs, ReportShelf reports, OperationLog log, OperationRegistry registry, OperationStore store) : IOperationController
{
    /// <summary>The last report that was found, so that a long story does not read it at every pass.</summary>
    private volatile string? found;

    public async Task ReconcileAsync(Operation operation, ObservedState world, CancellationToken ct)
    {
        var run = runs.Current?.Run;
        if (!registry.IsMine(operation.Id) || operation.Report == run?.Id)
        {
            return;
        }

        if (run is not null && run.Includes(operation, world.AllOperations))
        {
            await LinkAsync(operation, run.Id);
        }
        else if (operation.Report is { } id && await IsMissingAsync(id, ct))
        {
            // DemoApp was killed before the run's first save, or the run had no incident.
            await LinkAsync(operation, null);
        }
    }

    private async Task LinkAsync(Operation operation, string? report)
    {
        log.Update(operation.Id, known => known with { Report = report });
        await store.SaveAsync(operation.Id);
    }

    private async Task<bool> IsMissingAsync(string id, CancellationToken ct)
    {
        try
        {
            if (id != found && await reports.FindAsync(id, ct) is null)
            {
                return true;
            }
        }
        catch (Exception e) when (e is OperationRefusedException or NewerFormatException)
        {
            // A report that cannot be read may well exist.
        }

        found = id;
        return false;
    }
}
