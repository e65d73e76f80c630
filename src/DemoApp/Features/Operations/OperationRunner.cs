using System.Collections.Concurrent;
using System.Collections.Immutable;
using DemoApp.Features.Operations.Storage;

namespace DemoApp.Features.Operations;

/// <summary>
/// Runs claimed operations to their end or their deadline, and rolls back those that fail or are cancelled. When the program stops, they
/// stay as they are, and whoever claims them next resumes them.
/// </summary>
internal sealed partial class OperationRunner(
    OperationLog log, ObservedStates states, OperationRegistry registry, OperationKeeper keeper, OperationOptions options,
    IServiceProvider services, TimeProvider time, ILogger<OperationRunner> logger) : IHostedService, IDisposable
{
    private static readonly TimeSpan ShutdownTimeout = TimeSpan.FromSeconds(5);
    private readonly ConcurrentDictionary<string, Execution> running = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource stopping = new();

    /// <summary>Makes an operation cancellable before anyone sees it. <see cref="Start"/> must follow.</summary>
    public void Register(string id) => running[id] = new();

    /// <param name="again">Whether it resumes after a restart.</param>
    public void Start(OperationView view, ImmutableArray<OperationStep> steps, OperationClaim claim, bool again = false)
    {
        var execution = running[view.Id];
        execution.StartedAt = again ? null : time.GetTimestamp();
        execution.Task = RunAsync(view, steps, claim, again, execution);
    }

    /// <summary>Runs no further step, and rolls back what is not in effect yet. A cluster finishes what it has started.</summary>
    /// <returns>The cancelled operation; null if it does not run here.</returns>
    public OperationView? Cancel(string id, Cancellation cancellation)
    {
        if (!running.TryGetValue(id, out var execution))
        {
            return null;
        }

        // The token goes first, so that no step begins once the operation is shown as cancelled.
        execution.Cancellation ??= cancellation;
        _ = execution.Abort.CancelAsync();
        return FinishCancelled(id, execution.Cancellation);
    }

    public void CancelAll(Cancellation cancellation)
    {
        foreach (var id in running.Keys)
        {
            Cancel(id, cancellation);
        }
    }

    /// <param name="why">Becomes the detail of the unfinished steps.</param>
    public OperationView? Finish(string id, OperationStatus status, string why, Cancellation? cancellation = null) =>
        log.Change(id, view => view with
        {
            Status = status,
            Cancellation = cancellation,
            FinishedAt = time.GetUtcNow(),
            Seconds = running.GetValueOrDefault(id)?.StartedAt is { } started ? time.GetElapsedTime(started).TotalSeconds : null,
            Steps = [.. view.Steps.Select(step => End(step, status, why))],
        });

    public Task StartAsync(CancellationToken cancellationToken)
    {
        registry.StopRequested += OnStopRequested;
        return Task.CompletedTask;
    }

    /// <summary>Releases the leases, so that another replica takes over at once.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        registry.StopRequested -= OnStopRequested;
        await stopping.CancelAsync();
        await Task.WhenAll(running.Values.Select(execution => execution.Task)).WaitAsync(ShutdownTimeout, time, cancellationToken)
            .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose() => stopping.Dispose();

    private void OnStopRequested(string id, string? by)
    {
        if (by is null && running.TryGetValue(id, out var execution))
        {
            execution.HasEndedElsewhere = true;
        }

        Cancel(id, new(by ?? "another replica"));
    }

    private async Task RunAsync(
        OperationView view, ImmutableArray<OperationStep> steps, OperationClaim claim, bool again, Execution execution)
    {
        await Task.Yield();
        using var span = OperationTrace.Begin(view, again);
        using var scope = logger.BeginScope(OperationTrace.Scope(view));
        try
        {
            await ExecuteAsync(view, steps, again, execution, claim.Lost);
        }
        catch (Exception e)
        {
            Log.Crashed(logger, view.Id, e);
            Finish(view.Id, OperationStatus.Failed, e.Message);
        }

        // The end is stored before the leases are released, or another replica would resume what has ended.
        OperationTrace.Ended(span, log.Find(view.Id));
        if (!claim.Lost.IsCancellationRequested)
        {
            using var timeout = new CancellationTokenSource(ShutdownTimeout, time);
            await keeper.CloseAsync(view.Id, timeout.Token).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        running.TryRemove(view.Id, out _);
        registry.Leave(view.Id);
        await claim.DisposeAsync();
    }

    private async Task ExecuteAsync(
        OperationView view, ImmutableArray<OperationStep> steps, bool again, Execution execution, CancellationToken leaseLost)
    {
        var id = view.Id;
        using var deadline = new CancellationTokenSource(TimeLeft(view, again), time);
        using var others = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, stopping.Token, leaseLost);

        // Steps get this token itself, because a linked one would learn of a cancellation a moment later.
        using var link = others.Token.Register(execution.Abort.Cancel);
        var ct = execution.Abort.Token;
        var run = new OperationRun(steps, view.Steps, again, states, (index, status, step) => Report(id, index, status, step), time);
        try
        {
            if (view.Kind.Driver is { } driver)
            {
                await driver(id, services, ct);
            }
            else if (await run.RunAsync(ct) is [_, ..] failures)
            {
                Log.Failed(logger, id, string.Join("; ", failures));
                await FailAsync(id, run, "skipped: an earlier step failed");
                return;
            }
            else
            {
                Finish(id, OperationStatus.Succeeded, "");
            }
        }
        catch (OperationCanceledException) when (ct.IsCancellationRequested)
        {
            if (deadline.IsCancellationRequested)
            {
                var reason = $"timed out after {Wording.Duration(options.Deadline)}";
                run.FailWaitingSteps(reason);
                await FailAsync(id, run, reason);
                return;
            }
        }

        // Finishing again covers a cancellation that came before the operation was listed.
        if (execution is { Cancellation: { } cancellation, HasEndedElsewhere: false }
            && FinishCancelled(id, cancellation) is { Status: OperationStatus.Cancelled } && await run.RollBackAsync() is { } rollback)
        {
            log.Note(id, cancelled => cancelled with { Cancellation = cancellation with { Rollback = rollback } });
        }
    }

    private async Task FailAsync(string id, OperationRun run, string why)
    {
        if (await run.RollBackAsync() is { } rollback)
        {
            var steps = log.Find(id)!.Steps;
            if (steps.FirstOrDefault(step => step.Status == StepStatus.Failed) is { } failed)
            {
                Report(id, steps.IndexOf(failed), StepStatus.Failed, StepProgress.Failed($"{failed.Detail}. {rollback}"));
            }
            else
            {
                why = $"{why}. {rollback}";
            }
        }

        Finish(id, OperationStatus.Failed, why);
    }

    /// <summary>After a restart only the start date is known, and the clock may have been set since.</summary>
    private TimeSpan TimeLeft(OperationView view, bool again)
    {
        if (!view.Kind.HasDeadline)
        {
            return Timeout.InfiniteTimeSpan;
        }

        var used = again ? time.GetUtcNow() - view.StartedAt : TimeSpan.Zero;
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

    private OperationView? FinishCancelled(string id, Cancellation cancellation) =>
        Finish(id, OperationStatus.Cancelled, $"{cancellation}", cancellation);

    private static OperationStepView End(OperationStepView step, OperationStatus status, string why) => step.Status switch
    {
        StepStatus.Running when status == OperationStatus.Failed => step with { Status = StepStatus.Failed, Detail = why },
        StepStatus.Running or StepStatus.Pending => step with { Status = StepStatus.Skipped, Detail = why },
        _ => step,
    };

    /// <summary>An operation that this program runs, or is about to.</summary>
    private sealed class Execution
    {
        public CancellationTokenSource Abort { get; } = new();

        public Task Task { get; set; } = Task.CompletedTask;

        /// <summary>A monotonic timestamp; null if the operation started before a restart.</summary>
        public long? StartedAt { get; set; }

        public Cancellation? Cancellation { get; set; }

        /// <summary>Whether another replica has finished it, so that a rollback would undo that replica's work.</summary>
        public bool HasEndedElsewhere { get; set; }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Operation {Id} failed: {Why}")]
        public static partial void Failed(ILogger logger, string id, string why);

        [LoggerMessage(Level = LogLevel.Error, Message = "Operation {Id} failed unexpectedly")]
        public static partial void Crashed(ILogger logger, string id, Exception why);
    }
}
