using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Engine;

/// <summary>The changes of a running operation's state, as pure functions.</summary>
internal static class OperationTransitions
{
    public static Operation WithProgress(this Operation operation, int index, StepStatus status, StepProgress progress)
    {
        var step = operation.Steps[index];
        step = step with { Status = status, Detail = progress.Detail ?? step.Detail, Facts = progress.Facts ?? step.Facts };
        return operation with { Steps = operation.Steps.SetItem(index, step) };
    }

    /// <param name="why">Becomes the detail of the unfinished steps.</param>
    /// <param name="seconds">The duration by the monotonic clock, if it is known.</param>
    public static Operation End(this Operation operation, OperationStatus status, string why, DateTimeOffset now, double? seconds) =>
        operation with
        {
            Status = status,
            FinishedAt = now,
            MeasuredSeconds = seconds,
            Steps = [.. operation.Steps.Select(step => EndStep(step, status, why))],
        };

    private static OperationStepView EndStep(OperationStepView step, OperationStatus outcome, string why) => step.Status switch
    {
        StepStatus.Running when outcome == OperationStatus.Failed => step with { Status = StepStatus.Failed, Detail = why },
        StepStatus.Running or StepStatus.Pending => step with { Status = StepStatus.Skipped, Detail = why },
        _ => step,
    };
}
