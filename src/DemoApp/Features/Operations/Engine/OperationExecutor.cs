using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Platform.Background;
using DemoApp.Platform.Errors;

namespace DemoApp.Features.Operations.Engine;

/// <summary>Carries out one execution: it runs the steps, rolls them back after a failure or a cancellation, and stores the end.</summary>
internal sealed partial class OperationExecutor(
    OperationLog log, ObservedStates states, OperationRegistry registry, OperationStore store, OperationOptions options,
    IServiceProvider services, TimeProvider time, ILogger<OperationExecutor> logger)
{
    private static readonly TimeSpan SavePollInterval = TimeSpan.FromMilliseconds(200);

    public async Task ExecuteAsync(Execution execution, Func<bool> isShuttingDown)
    {
        using var span = OperationTrace.Begin(execution.Operation, execution.IsResumed);
        using var scope = logger.BeginScope(OperationTrace.Scope(execution.Operation));
        var running = RunOrRollBackAsync(execution);
        if (await Task.WhenAny(running, execution.LeaseLock.Lost) == execution.LeaseLock.Lost)
        {
            YieldTo(await execution.LeaseLock.Lost, execution);
        }

        await running;
        OperationTrace.Ended(span, log.Find(execution.Id));
        await SaveAsync(execution.Id, isShuttingDown);
    }

    /// <summary>
    /// A replica that has taken the Lease for this same operation is its new owner. If the Lease went to another operation, this one stays
    /// here, and is resumed afterwards.
    /// </summary>
    private void YieldTo(Rival rival, Execution execution)
    {
        if (rival.Operation == execution.Id)
        {
            registry.Leave(execution.Id);
        }

        execution.Interrupt(Interruption.Abandoned);
    }

    private async Task RunOrRollBackAsync(Execution execution)
    {
        var lanes = new Lanes([.. execution.Steps.Select((_, index) => CreateStep(execution, index))], states, time);
        var failure = await TryRunAsync(execution, lanes);
        var needsRollback = failure is not null || execution.Interruption == Interruption.Cancelled;

        // A rollback would undo the work of a replica that has taken over.
        var isStillOwner = registry.IsMine(execution.Id) && !execution.LeaseLock.Lost.IsCompleted;
        if (needsRollback && isStillOwner)
        {
            var rollback = await lanes.RollBackAsync();
            log.Update(execution.Id, operation => operation switch
            {
                { IsRunning: true } => rollback.ApplyTo(End(operation, OperationStatus.Failed, failure!, execution)),
                { RollingBack: true } => rollback.ApplyTo(operation),
                _ => operation,
            });
        }
    }

    private StepExecution CreateStep(Execution execution, int index)
    {
        return new(execution.Steps[index], states, Report)
        {
            AtStart = execution.Operation.Steps[index],
            Operation = execution.Id,
            IsResumed = execution.IsResumed,
        };

        void Report(OperationStep step, StepStatus status, StepProgress progress) =>
            log.UpdateIfRunning(execution.Id, operation => operation.WithProgress(index, status, progress));
    }

    /// <returns>Why the operation has failed; null if it has not.</returns>
    private async Task<string?> TryRunAsync(Execution execution, Lanes lanes)
    {
        using var deadline = new CancellationTokenSource(TimeLeft(execution), time);
        using var onDeadline = deadline.Token.Register(() => execution.Interrupt(Interruption.TimedOut));
        try
        {
            execution.Token.ThrowIfCancellationRequested();
            if (execution.Operation.Kind is IBackgroundScenario scenario)
            {
                // A scenario, such as a story, records its own end.
                await scenario.RunAsync(execution.Id, services, execution.Token);
                return null;
            }

            var failures = await lanes.RunAsync(execution.Token);
            if (!failures.IsEmpty)
            {
                Log.Failed(logger, execution.Id, string.Join("; ", failures));
                return "skipped after an earlier failure";
            }

            log.UpdateIfRunning(execution.Id, operation => End(operation, OperationStatus.Succeeded, "", execution));
            return null;
        }
        catch (OperationCanceledException) when (execution.Interruption == Interruption.TimedOut)
        {
            var reason = $"timed out after {Wording.Duration(options.Deadline)}";
            lanes.FailWaitingSteps(reason);
            return reason;
        }
        catch (OperationCanceledException) when (execution.Interruption != Interruption.None)
        {
            return null;
        }
        catch (Exception e)
        {
            Log.Crashed(logger, execution.Id, e);
            return ErrorText.From(e);
        }
    }

    /// <summary>After a restart only the start date is known, and the clock may have been set since.</summary>
    private TimeSpan TimeLeft(Execution execution)
    {
        if (execution.Operation.Kind is IScenario || !execution.Operation.IsRunning)
        {
            return Timeout.InfiniteTimeSpan;
        }

        var used = execution.IsResumed ? time.GetUtcNow() - execution.Operation.StartedAt : TimeSpan.Zero;
        return options.Deadline - TimeSpan.FromTicks(Math.Clamp(used.Ticks, 0, options.Deadline.Ticks));
    }

    private Operation End(Operation operation, OperationStatus status, string why, Execution execution) =>
        operation.End(status, why, time.GetUtcNow(), execution.ElapsedSeconds);

    /// <summary>The lock lasts until the end is stored, because another replica would resume an operation that has ended.</summary>
    private async Task SaveAsync(string id, Func<bool> isShuttingDown)
    {
        var started = time.GetTimestamp();
        if (await store.SaveAsync(id) == AttemptResult.Forbidden)
        {
            return;
        }

        while (IsSavePending(id) && !isShuttingDown() && time.GetElapsedTime(started) < options.Lease)
        {
            await Task.Delay(SavePollInterval, time);
        }
    }

    /// <summary>Returns whether the store still has to write the operation, and can reach the home cluster.</summary>
    private bool IsSavePending(string id) =>
        registry.IsMine(id) && log.Find(id) is { Kept: false } && states.Current.Clusters[0].Connected;

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Operation {Id} failed: {Why}")]
        public static partial void Failed(ILogger logger, string id, string why);

        [LoggerMessage(Level = LogLevel.Error, Message = "Operation {Id} failed unexpectedly")]
        public static partial void Crashed(ILogger logger, string id, Exception why);
    }
}
