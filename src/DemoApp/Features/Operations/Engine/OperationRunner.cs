using System.Collections.Concurrent;
using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;
using DemoApp.Platform.Background;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Runs claimed operations to their end or their deadline, rolls back those that fail or are cancelled, and releases their claims. What it
/// leaves unfinished, at a shutdown or because a rollback fails, <see cref="TakeoverController"/> hands to a runner again.
/// </summary>
internal sealed partial class OperationRunner(
    OperationLog log, ObservedStates states, OperationRegistry registry, OperationStore store, OperationOptions options,
    IServiceProvider services, TimeProvider time, ILogger<OperationRunner> logger) : LoopService(time, logger)
{
    private static readonly TimeSpan SavePollInterval = TimeSpan.FromMilliseconds(200);

    private readonly ConcurrentDictionary<string, Execution> executions = new(StringComparer.Ordinal);
    private readonly RetryQueue<(string Id, Cancellation Cancellation)> failedCancellations = new("cancelling an operation", time, logger);
    private volatile bool isStopping;

    public bool IsExecuting(string id) => executions.ContainsKey(id);

    /// <summary>Takes charge of the claim.</summary>
    /// <param name="isResumed">Whether another execution has run before, here or on another replica.</param>
    public void Start(OperationView view, ImmutableArray<OperationStep> steps, LeaseClaim claim, bool isResumed = false)
    {
        var execution = executions[view.Id] = new(view, steps, claim, isResumed, Time.GetTimestamp());

        // A cancellation either has found the execution, or is seen here.
        if (log.FindUnderLock(view.Id) is not { IsRunning: true } || isStopping)
        {
            execution.Abort.Cancel();
        }

        execution.Task = Task.Run(() =>
            Boundary.RunAsync($"operation {view.Id}", () => RunClaimedAsync(execution), CancellationToken.None));
    }

    /// <summary>Runs no further step, and rolls back what is not in effect yet. A cluster finishes what it has started.</summary>
    /// <returns>The operation; null if it belongs to another replica.</returns>
    public OperationView? Cancel(string id, Cancellation cancellation) => !registry.IsMine(id) ? null : log.Change(id, view =>
    {
        // The token goes first, so that no step begins once the operation is shown as cancelled.
        Abort(id);
        return End(view, OperationStatus.Cancelled, $"{cancellation}") with { Cancellation = cancellation, RollingBack = true };
    });

    public void CancelAll(Cancellation cancellation)
    {
        foreach (var view in log.Current.Where(view => view.IsRunning))
        {
            CancelOrRetry(view.Id, cancellation);
        }
    }

    /// <summary>Ends an operation that can neither go on nor be rolled back.</summary>
    public void Fail(string id, string why)
    {
        log.Change(id, view => End(view, OperationStatus.Failed, why));
        log.Note(id, view => view with { RollingBack = false });
    }

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        registry.CancellationRequested += (id, by) => CancelOrRetry(id, new(by));
        registry.EndedElsewhere += Abort;
        return base.StartAsync(cancellationToken);
    }

    /// <summary>Leaves the operations as they are and releases their Leases, so that another replica takes over at once.</summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        isStopping = true;
        foreach (var id in executions.Keys)
        {
            Abort(id);
        }

        await base.StopAsync(cancellationToken);
        await Task.WhenAll(executions.Values.Select(execution => execution.Task)).WaitAsync(cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    protected override Task RunAsync(CancellationToken stoppingToken) => failedCancellations.RunAsync(
        failed => Task.FromResult(TryCancel(failed.Id, failed.Cancellation) ? AttemptResult.Done : AttemptResult.NotYet), stoppingToken);

    /// <summary>No caller sees an error of a stop's or another replica's cancellation, so nobody else would repeat it.</summary>
    private void CancelOrRetry(string id, Cancellation cancellation)
    {
        if (!TryCancel(id, cancellation))
        {
            failedCancellations.Add((id, cancellation));
        }
    }

    private bool TryCancel(string id, Cancellation cancellation) =>
        Boundary.Run($"cancelling operation {id}", () => Cancel(id, cancellation));

    private void Abort(string id) => _ = executions.GetValueOrDefault(id)?.Abort.CancelAsync();

    private async Task RunClaimedAsync(Execution execution)
    {
        var (id, claim) = (execution.View.Id, execution.Claim);
        using var span = OperationTrace.Begin(execution.View, execution.IsResumed);
        using var scope = Logger.BeginScope(OperationTrace.Scope(execution.View));
        try
        {
            var executing = RunStepsAsync(execution);
            if (await Task.WhenAny(executing, claim.Lost) == claim.Lost)
            {
                // If the rival is another operation, this one stays here and is resumed after it.
                if (await claim.Lost == id)
                {
                    registry.Leave(id);
                }

                Abort(id);
            }

            await executing;
            OperationTrace.Ended(span, log.Find(id));
            await SaveAsync(id);
        }
        finally
        {
            await claim.DisposeAsync();
            executions.TryRemove(KeyValuePair.Create(id, execution));
        }

        await store.PruneAsync(CancellationToken.None);
    }

    private async Task RunStepsAsync(Execution execution)
    {
        var (id, ct) = (execution.View.Id, execution.Abort.Token);
        var run = new OperationRun(
            execution.Steps, execution.View.Steps, execution.IsResumed, states,
            (index, status, step) => Report(id, index, status, step), Time)
        {
            Operation = id,
        };
        using var deadline = new CancellationTokenSource(TimeLeft(execution), Time);

        // Steps get the execution's own token, because a linked one would learn of a cancellation a moment later.
        using var link = deadline.Token.Register(execution.Abort.Cancel);
        string? failure = null;
        try
        {
            ct.ThrowIfCancellationRequested();
            if (execution.View.Kind.Driver is { } driver)
            {
                await driver(id, services, ct);
            }
            else if (await run.RunAsync(ct) is [_, ..] failures)
            {
                Log.Failed(Logger, id, string.Join("; ", failures));
                failure = "skipped: an earlier step failed";
            }
            else
            {
                log.Change(id, view => End(view, OperationStatus.Succeeded, ""));
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            if (deadline.IsCancellationRequested)
            {
                failure = $"timed out after {Wording.Duration(options.Deadline)}";
                run.FailWaitingSteps(failure);
            }
        }
        catch (Exception e)
        {
            Log.Crashed(Logger, id, e);
            failure = e.Message;
        }

        // A cancellation aborts the steps before it publishes its view, so they can end first.
        var needsRollback = failure is not null || log.FindUnderLock(id) is { RollingBack: true };

        // A rollback would undo the work of a replica that has taken over.
        if (needsRollback && registry.IsMine(id) && !execution.Claim.Lost.IsCompleted)
        {
            var rollback = await run.RollBackAsync();
            log.Change(id, view => rollback.ApplyTo(End(view, OperationStatus.Failed, failure!)));
            log.Note(id, view => view.RollingBack ? rollback.ApplyTo(view) : view);
        }
    }

    /// <summary>Keeps the Leases until the end is stored, because another replica would resume an operation that has ended.</summary>
    private async Task SaveAsync(string id)
    {
        var started = Time.GetTimestamp();
        await store.SaveAsync(id);
        while (store.MaySaveSoon(id) && !isStopping && states.Current.Clusters[0].Connected && Time.GetElapsedTime(started) < options.Lease)
        {
            await Task.Delay(SavePollInterval, Time);
        }
    }

    /// <summary>After a restart only the start date is known, and the clock may have been set since.</summary>
    private TimeSpan TimeLeft(Execution execution)
    {
        if (execution.View.Kind.IsScenario || !execution.View.IsRunning)
        {
            return Timeout.InfiniteTimeSpan;
        }

        var used = execution.IsResumed ? Time.GetUtcNow() - execution.View.StartedAt : TimeSpan.Zero;
        return options.Deadline - TimeSpan.FromTicks(Math.Clamp(used.Ticks, 0, options.Deadline.Ticks));
    }

    private void Report(string id, int index, StepStatus status, StepProgress progress) => log.Change(id, view => view with
    {
        Steps = view.Steps.SetItem(index, view.Steps[index] with
        {
            Status = status,
            Detail = progress.Detail ?? view.Steps[index].Detail,
            Facts = progress.Facts ?? view.Steps[index].Facts,
        }),
    });

    /// <param name="why">Becomes the detail of the unfinished steps.</param>
    private OperationView End(OperationView view, OperationStatus status, string why) => view with
    {
        Status = status,
        FinishedAt = Time.GetUtcNow(),
        Seconds = executions.GetValueOrDefault(view.Id) is { IsResumed: false } own
            ? Time.GetElapsedTime(own.StartedAt).TotalSeconds : null,
        Steps =
        [
            .. view.Steps.Select(step => step.Status switch
            {
                StepStatus.Running when status == OperationStatus.Failed => step with { Status = StepStatus.Failed, Detail = why },
                StepStatus.Running or StepStatus.Pending => step with { Status = StepStatus.Skipped, Detail = why },
                _ => step,
            }),
        ],
    };

    /// <param name="View">The operation as it was when this execution began.</param>
    /// <param name="StartedAt">A monotonic timestamp.</param>
    private sealed record Execution(
        OperationView View, ImmutableArray<OperationStep> Steps, LeaseClaim Claim, bool IsResumed, long StartedAt)
    {
        public CancellationTokenSource Abort { get; } = new();

        public Task Task { get; set; } = Task.CompletedTask;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Operation {Id} failed: {Why}")]
        public static partial void Failed(ILogger logger, string id, string why);

        [LoggerMessage(Level = LogLevel.Error, Message = "Operation {Id} failed unexpectedly")]
        public static partial void Crashed(ILogger logger, string id, Exception why);
    }
}
