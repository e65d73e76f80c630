using System.Text.Json;
using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Kinds.Labs;

/// <summary>
/// The lab's reset lists its planned steps as rows, but each round of its <see cref="RestoreLoop"/> drafts new steps. This class shows a
/// round's step in the row with the same id. Only the loop knows how the reset ends, so no row fails, or names what is left unchanged.
/// </summary>
internal sealed class ForecastRows(StepContext context)
{
    private static readonly StepProgress HandedOver = StepProgress.Skipped("left to the end");

    private readonly OperationLog log = context.Get<OperationLog>();

    private IEnumerable<(int Index, OperationStepView Row)> Rows => log.Find(context.Operation)!.Steps.SkipLast(1).Index();

    public void Report(OperationStep step, StepStatus status, StepProgress progress)
    {
        if (status == StepStatus.Failed || progress.Facts?.ContainsKey(StepFacts.LeftUnchanged.Name) == true)
        {
            (status, progress) = (StepStatus.Skipped, HandedOver);
        }

        // A row that has ended stays so. Only a later round's write replaces it, so that the result can name that.
        var hasWritten = status == StepStatus.Succeeded && step.Act is not null;
        var (index, row) = Rows.FirstOrDefault(listed => listed.Row.Id == step.Pending.Id);
        if (row is not null && (!row.IsOver || hasWritten))
        {
            Show(index, status, progress);
        }
        else if (status == StepStatus.Running)
        {
            context.Progress(progress.Detail is { } detail ? $"{step.Name} ({detail})" : step.Name);
        }
    }

    /// <summary>Ends the rows that no round has finished.</summary>
    public void SkipUnfinished()
    {
        foreach (var (index, _) in Rows.Where(listed => !listed.Row.IsOver))
        {
            Show(index, StepStatus.Skipped, HandedOver);
        }
    }

    /// <summary>Also changes an operation that has ended, because a cancellation ends it before the step has stopped.</summary>
    public void SetFactsOfLastStep(ImmutableDictionary<string, JsonElement> facts) => log.Update(
        context.Operation, operation => operation with { Steps = [.. operation.Steps[..^1], operation.Steps[^1] with { Facts = facts }] });

    private void Show(int index, StepStatus status, StepProgress progress) =>
        log.UpdateIfRunning(context.Operation, operation => operation.WithProgress(index, status, progress));
}
