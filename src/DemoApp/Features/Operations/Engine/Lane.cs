using System.Collections.Concurrent;
using System.Diagnostics;
using DemoApp.Features.Operations.Model;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Runs the steps of one cluster in order: a step's action first, and then its wait. The lane stops if a step fails, or if a step waits
/// for another lane that has stopped. The remaining lanes go on.
/// </summary>
/// <param name="states">The lane's own queue of observed states, which it disposes at its end.</param>
internal sealed class Lane(
    string cluster, ImmutableArray<StepExecution> steps, ObservedStates.Subscription states, LaneFailures failures, TimeProvider time)
{
    public async Task RunAsync(CancellationToken ct)
    {
        using var subscription = states;
        try
        {
            await RunStepsAsync(ct);
        }
        catch when (!ct.IsCancellationRequested)
        {
            // A check has thrown. The lanes that wait for this one would otherwise do so until the deadline.
            failures.Stop(cluster, cause: cluster);
            throw;
        }
    }

    private async Task RunStepsAsync(CancellationToken ct)
    {
        // Just after a restart, the cluster may not have been observed yet.
        var world = await states.Seen.ReadAsync(ct);
        while (steps[0].IsResumed && !world.IsSeen(cluster))
        {
            world = await states.Seen.ReadAsync(ct);
        }

        var waiter = new StepWaiter(world, states.Seen, failures, time);
        foreach (var step in steps.Where(step => !step.AtStart.IsOver))
        {
            using var span = OperationTrace.Step(step.Definition);
            var progress = await step.ActAsync(ct);
            if (!progress.HasFailed && step.Definition.Check is not null)
            {
                // A cancellation leaves this set, so that the deadline can name the step.
                step.IsWaiting = true;
                progress = await waiter.WaitAsync(step, progress.HasProgressed, ct);
                step.IsWaiting = false;
            }

            if (failures.FindWhyStopped(progress.BlockedBy) is { } failedLane)
            {
                // The step stays unfinished, so that it is not taken as done after a restart.
                failures.Stop(cluster, cause: failedLane);
                step.Report(StepStatus.Pending, StepProgress.Waits($"stopped, because the work in {failedLane} failed"));
                return;
            }

            if (!progress.HasFailed)
            {
                step.Report(progress.HasProgressed ? StepStatus.Succeeded : StepStatus.Skipped, progress);
                continue;
            }

            step.Report(StepStatus.Failed, progress);
            span?.SetStatus(ActivityStatusCode.Error, progress.Detail);
            failures.Reasons.Enqueue(progress.Detail!);
            if (progress.State != ProgressState.FailedButContinues)
            {
                failures.Stop(cluster, cause: cluster);
                return;
            }
        }
    }
}

/// <summary>All that the lanes of one operation share: why steps have failed, and which lanes have stopped.</summary>
internal sealed class LaneFailures
{
    private readonly ConcurrentDictionary<string, string> causes = new(StringComparer.Ordinal);

    public ConcurrentQueue<string> Reasons { get; } = [];

    /// <param name="cause">The lane in which a step has failed.</param>
    public void Stop(string lane, string cause) => causes[lane] = cause;

    /// <returns>The lane whose failure has stopped the given one; null if that has not stopped.</returns>
    public string? FindWhyStopped(string? lane) => lane is null ? null : causes.GetValueOrDefault(lane);
}
