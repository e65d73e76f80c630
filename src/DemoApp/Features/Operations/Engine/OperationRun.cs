using System.Collections.Concurrent;
using System.Collections.Immutable;
using System.Diagnostics;
using System.Threading.Channels;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Runs the lanes of one operation in parallel, and reports each change of a step. A lane ends at its first failure. After a restart,
/// finished steps are left out, and a lane starts only once its cluster has been observed.
/// </summary>
/// <param name="before">The last reported state of each step. Its role is that of the original plan.</param>
/// <param name="again">Whether the operation resumes after a restart.</param>
/// <param name="report">Receives a step's index, status and progress.</param>
internal sealed class OperationRun(
    ImmutableArray<OperationStep> steps, ImmutableArray<OperationStepView> before, bool again, ObservedStates observed,
    Action<int, StepStatus, StepProgress> report, TimeProvider time)
{
    private static readonly TimeSpan SuspectTimeout = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan RollbackTimeout = TimeSpan.FromSeconds(30);

    /// <summary>A step names its obstacle only after this time, because pods are Terminating or Pending in every recovery.</summary>
    private static readonly TimeSpan ObstacleDelay = TimeSpan.FromSeconds(15);

    /// <summary>The index of the step that each lane is waiting in.</summary>
    private readonly ConcurrentDictionary<string, int> waiting = new(StringComparer.Ordinal);

    /// <summary>For each lane that has stopped, the lane whose failure caused that.</summary>
    private readonly ConcurrentDictionary<string, string> stoppedLanes = new(StringComparer.Ordinal);

    private readonly ConcurrentQueue<string> failures = [];
    private readonly bool[] hasBegun = [.. before.Select(step => step.Status != StepStatus.Pending)];

    /// <inheritdoc cref="StepContext.Operation"/>
    public string Operation { get; init; } = "";

    /// <returns>The reason of each failed step.</returns>
    /// <exception cref="OperationCanceledException">The run was cancelled. Unfinished steps keep their status.</exception>
    public async Task<ImmutableArray<string>> RunAsync(CancellationToken ct)
    {
        // Every lane subscribes before any action runs, so that none misses an effect.
        var lanes = steps.Index().GroupBy(step => step.Item.Lane, StringComparer.Ordinal).ToArray();
        var subscriptions = lanes.Select(_ => observed.Follow()).ToArray();
        try
        {
            await Task.WhenAll(lanes.Select((lane, n) => RunLaneAsync(lane, subscriptions[n].Seen, ct)));
            return [.. failures];
        }
        finally
        {
            foreach (var subscription in subscriptions)
            {
                subscription.Dispose();
            }
        }
    }

    /// <summary>Rolls back the steps that have begun, the last one first. After a restart, the record may not show all of them.</summary>
    public async Task<Rollback> RollBackAsync()
    {
        List<string?> outcomes = [];
        string? error = null;
        var begun = steps.Index().Where(step => again || hasBegun[step.Index]);
        foreach (var (index, step) in begun.Where(step => step.Item.Rollback is not null).Reverse())
        {
            using var timeout = new CancellationTokenSource(RollbackTimeout, time);
            try
            {
                outcomes.Add(await step.Rollback!(CreateContext(step, index), timeout.Token));
            }
            catch (Exception e)
            {
                error ??= timeout.IsCancellationRequested ? $"{step.Lane} did not respond" : e.Message.TrimEnd('.');
            }
        }

        return new(string.Join(". ", outcomes.OfType<string>()) is { Length: > 0 } summary ? summary : null, error);
    }

    /// <summary>Fails the steps that were still waiting at the deadline, each with what it waited for.</summary>
    public void FailWaitingSteps(string reason)
    {
        foreach (var index in waiting.Values)
        {
            report(index, StepStatus.Failed,
                TimedOut(steps[index], observed.Current, reason, $"{reason}, waiting for: {steps[index].Name}"));
        }
    }

    private async Task RunLaneAsync(
        IGrouping<string, (int Index, OperationStep Item)> lane, ChannelReader<ObservedState> states, CancellationToken ct)
    {
        var world = await states.ReadAsync(ct);
        while (again && !world.IsSeen(lane.Key))
        {
            world = await states.ReadAsync(ct);
        }

        foreach (var (index, step) in lane.Where(one => !before[one.Index].IsOver))
        {
            using var span = OperationTrace.Step(step);
            hasBegun[index] |= step.Act is null;
            var progress = await ActAsync(step, index, ct);
            if (!progress.HasFailed && step.Check is not null)
            {
                waiting[lane.Key] = index;
                (progress, world) = await WaitAsync(step, index, progress.UnderWay, world, states, ct);
                waiting.TryRemove(lane.Key, out _);
            }

            if (progress.BlockedBy is { } other)
            {
                // The step stays unfinished, so that it is not taken as done after a restart.
                var failed = stoppedLanes[lane.Key] = stoppedLanes[other];
                report(index, StepStatus.Pending, StepProgress.Waits($"stopped, because a step in {failed} failed"));
                return;
            }

            report(index, progress.HasFailed ? StepStatus.Failed : progress.UnderWay ? StepStatus.Succeeded : StepStatus.Skipped, progress);
            if (progress.HasFailed)
            {
                span?.SetStatus(ActivityStatusCode.Error, progress.Detail);
                failures.Enqueue(progress.Detail!);
                if (!progress.Continues)
                {
                    stoppedLanes[lane.Key] = lane.Key;
                    return;
                }
            }
        }
    }

    private async Task<StepProgress> ActAsync(OperationStep step, int index, CancellationToken ct)
    {
        if (step.Act is not { } act || before[index].Role == StepRole.Idle)
        {
            return StepProgress.Skipped();
        }

        ct.ThrowIfCancellationRequested();
        hasBegun[index] = true;
        report(index, StepStatus.Running, StepProgress.Waits());
        try
        {
            var progress = await act(CreateContext(step, index), ct);

            // A planned write that turns out to be done after a restart was done by this operation, just before it was interrupted.
            return again && before[index].Role == StepRole.Write && progress.Facts is null ? progress with { UnderWay = true } : progress;
        }
        catch (Exception e) when (e is not OperationCanceledException || !ct.IsCancellationRequested)
        {
            return StepProgress.Failed(
                e is ApiAnswerException { IsReplyLost: true } ? $"{e.Message.TrimEnd('.')}. The request may have taken effect" : e.Message);
        }
    }

    /// <summary>Waits until the step is over, has timed out, or is blocked by a lane that has stopped.</summary>
    private async Task<(StepProgress Progress, ObservedState World)> WaitAsync(
        OperationStep step, int index, bool underWay, ObservedState world, ChannelReader<ObservedState> states, CancellationToken ct)
    {
        var started = time.GetTimestamp();
        long? suspectSince = null;
        while (true)
        {
            var progress = step.Check!(world, underWay);
            underWay |= progress.UnderWay;
            if (progress.Over || (progress.BlockedBy is { } other && stoppedLanes.ContainsKey(other)))
            {
                return (progress with { UnderWay = underWay }, world);
            }

            suspectSince = progress.IsSuspect ? suspectSince ?? time.GetTimestamp() : null;
            if (suspectSince is { } since && time.GetElapsedTime(since) >= SuspectTimeout)
            {
                return (StepProgress.Failed(progress.Detail!), world);
            }

            if (time.GetElapsedTime(started) >= ObstacleDelay && step.Obstacle?.Invoke(world) is { } obstacle)
            {
                progress = progress with { Detail = obstacle };
            }

            report(index, StepStatus.Running, progress.IsSuspect ? StepProgress.Waits() : progress);
            try
            {
                world = step.Timeout is { } timeout && !underWay
                    ? await timeout.NextAsync(states, time.GetElapsedTime(started), time, ct) : await states.ReadAsync(ct);
            }
            catch (TimeoutException e)
            {
                var reason = $"timed out after {Wording.Duration(step.Timeout!.Limit)}";
                return (step.Timeout.Outcome?.Invoke(progress) ?? TimedOut(step, world, reason, e.Message), world);
            }
        }
    }

    /// <param name="fallback">The whole reason, if no obstacle is seen.</param>
    private static StepProgress TimedOut(OperationStep step, ObservedState world, string reason, string fallback) =>
        step.Obstacle?.Invoke(world) is { } obstacle
            ? StepProgress.Failed($"{reason}, {obstacle}") with { Facts = StepFacts.Blocked.Of(true) } : StepProgress.Failed(fallback);

    private StepContext CreateContext(OperationStep step, int index) => observed.CreateContext(step.Lane) with
    {
        Progress = line => report(index, StepStatus.Running, StepProgress.Waits(line)),
        Again = again,
        Operation = Operation,
    };
}
