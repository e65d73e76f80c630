using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;

namespace DemoApp.Features.Reports.Runs;

/// <summary>Stores the current run's id with its operations, so that a script finds its own report, also after later ones.</summary>
internal sealed class ReportLinkController(RunBook runs, OperationLog log, OperationRegistry registry, OperationStore store)
    : IOperationController
{
    public async Task ReconcileAsync(OperationView view, ObservedState world, CancellationToken ct)
    {
        if (runs.Current?.Run is not { } run || view.Report == run.Id || !registry.IsMine(view.Id))
        {
            return;
        }
        // A story or a lesson starts before its run, and belongs to it through the operations that it starts.
        if (world.AllOperations.Any(part => (part.Id == view.Id || part.Parent == view.Id) && run.Includes(part)))
        {
            log.Note(view.Id, known => known with { Report = run.Id });
            await store.SaveAsync(view.Id);
        }
    }
}
