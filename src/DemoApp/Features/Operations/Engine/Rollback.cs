using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Engine;

/// <summary>The outcome of one attempt to take back what a failed or cancelled operation has changed.</summary>
/// <param name="Summary">What was restored, without the last full stop; null if nothing was.</param>
/// <param name="Error">Why another attempt has to follow; null if the rollback is complete.</param>
internal sealed record Rollback(string? Summary, string? Error)
{
    /// <summary>Adds the summary to the cancellation, or to the step that says why the operation failed.</summary>
    public OperationView ApplyTo(OperationView view)
    {
        view = view with { RollingBack = Error is not null, RollbackError = Error };
        if (Error is not null || Summary is null)
        {
            return view;
        }

        if (view.Cancellation is { } cancellation)
        {
            return view with { Cancellation = cancellation with { Rollback = Summary } };
        }

        return view.FailedStep is { } failed
            ? view with { Steps = view.Steps.Replace(failed, failed with { Detail = $"{view.FailureReason}. {Summary}" }) } : view;
    }
}
