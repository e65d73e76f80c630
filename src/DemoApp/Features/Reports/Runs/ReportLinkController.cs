using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;

namespace DemoApp.Features.Reports.Runs;

/// <summary>
/// Stores the current run's id with the operations that are under way, so that a script finds its own report, also after later ones.
/// TimelineRecorder links an operation that ends before this has seen the run.
/// </summary>
internal sealed class ReportLinkController(RunBook runs, OperationLog log, OperationRegistry registry, OperationStore store)
    : IOperationController
{
    public async Task ReconcileAsync(OperationView view, ObservedState world, CancellationToken ct)
    {
        if (runs.Current?.Run is not { } run || view.Report == run.Id)
        {
            return;
        }

        if (registry.IsMine(view.Id) && run.Includes(view, world.AllOperations))
        {
            log.Note(view.Id, known => known with { Report = run.Id });
            await store.SaveAsync(view.Id);
        }
    }
}
