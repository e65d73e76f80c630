using System.Collections.Concurrent;
using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Reports the steps that an <see cref="OperationStep.IsSupervisor"/> runs. Only the supervisor knows how the operation ends, so a step
/// that fails or is interrupted counts as skipped, and none says what is left unchanged.
/// </summary>
internal sealed class SupervisedSteps(ImmutableArray<OperationStepView> before, Action<int, StepStatus, StepProgress> report)
{
    private static readonly StepProgress HandedOver = StepProgress.Skipped("left to the last step");

    private readonly ConcurrentDictionary<int, bool> isOver =
        new(before.Index().ToDictionary(step => step.Index, step => step.Item.IsOver));

    public void Report(int index, StepStatus status, StepProgress progress)
    {
        isOver[index] = status is not (StepStatus.Pending or StepStatus.Running);
        if (status == StepStatus.Failed || progress.Facts?.ContainsKey(StepFacts.LeftUnchanged.Name) == true)
        {
            report(index, StepStatus.Skipped, HandedOver);
            return;
        }

        report(index, status, progress);
    }

    public void SkipUnfinished()
    {
        foreach (var step in isOver.Where(step => !step.Value))
        {
            report(step.Key, StepStatus.Skipped, HandedOver);
        }
    }
}
