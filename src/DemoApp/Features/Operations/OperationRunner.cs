using System.Collections.Immutable;
using DemoApp.Features.Operations.Storage;
using DemoApp.Features.Operations.Stories;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DemoApp.Features.Operations;

/// <summary>
/// Runs operations that were claimed, each to its end or its deadline. When the program stops they are left as they stand: who claims
/// them next, another replica or this program after its restart, goes on from there.
/// </summary>
internal sealed partial class OperationRunner(
    OperationLog log, ObservedStates worlds, OperationRegistry book, OperationKeeper keeper,
    OperationOptions options, IServiceProvider services, TimeProvider time,
    ILogger<OperationRunner> logger) : IHostedService, IDisposable
{
    private static readonly TimeSpan Parting = TimeSpan.FromSeconds(5);
    private readonly Lock gate = new();
    private readonly Dictionary<string, Ongoing> running = new(StringComparer.Ordinal);
    private readonly CancellationTokenSource stopping = new();

    /// <summary>Announces an operation that everyone will see before it starts: from now on it can be cancelled.</summary>
    public void Announce(string id)
    {
        lock (gate)
        {
            running[id] = new();
        }
    }

    /// <summary>An operation that was announced does not start after all.</summary>
    public void Withdraw(string id)
    {
        lock (gate)
        {
            running.Remove(id);
        }
    }

    /// <param name="again">Whether it goes on after a restart.</param>
    public void Start(OperationView view, ImmutableArray<OperationStep> steps, OperationClaim claim, bool again = false)
    {
        lock (gate)
        {
            if (!running.TryGetValue(view.Id, out var ongoing))
            {
                running[view.Id] = ongoing = new();
            }
            ongoing.Run = RunAsync(view, steps, claim, again, ongoing);
        }
    }

    /// <summary>Does no further step. What a cluster has begun goes on: a recovery cannot be called back.</summary>
    /// <returns>As it is then; null: it does not run here.</returns>
    public OperationView? Cancel(string id, Cancellation why)
    {
        Ongoing? ongoing;
        lock (gate)
        {
            if (!running.TryGetValue(id, out ongoing))
            {
                return null;
            }
            ongoing.Cancelled ??= why;
        }
        var view = FinishCancelled(id, why);
        _ = ongoing.Ends.CancelAsync();
        return view;
    }

    public void CancelAll(Cancellation why)
    {
        string[] ids;
        lock (gate)
        {
            ids = [.. running.Keys];
        }
        foreach (var id in ids)
        {
            Cancel(id, why);
        }
    }

    /// <summary>Ends an operation; what of its steps was not over is told with the reason.</summary>
    public OperationView? Finish(string id, OperationStatus status, string why, Cancellation? cancellation = null) => log.Change(id, view => view with
    {
        Cancellation = cancellation,
        Status = status,
        FinishedAt = time.GetUtcNow(),
        Steps = [.. view.Steps.Select(step => Ended(step, status, why))],
    });

    public Task StartAsync(CancellationToken cancellationToken)
    {
        book.StopAsked += OnStopAsked;
        return Task.CompletedTask;
    }

    /// <summary>Lets the leases go: who is there goes on at once.</summary>
    public async Task StopAsync(CancellationToken cancellationToken)
    {
        book.StopAsked -= OnStopAsked;
        await stopping.CancelAsync();
        Task[] runs;
        lock (gate)
        {
            runs = [.. running.Values.Select(run => run.Run)];
        }
        await Task.WhenAll(runs).WaitAsync(Parting, time, cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public void Dispose() => stopping.Dispose();

    private void OnStopAsked(string id, string by) => Cancel(id, new(by));

    private async Task RunAsync(
        OperationView view, ImmutableArray<OperationStep> steps, OperationClaim claim, bool again, Ongoing ongoing)
    {
        var id = view.Id;
        await Task.Yield();
        // A stop that was pressed while the operation was being accepted, after the guards had looked.
        if (log.Stop is { } stop && OperationGuards.IsStoppedBy(stop, view))
        {
            Cancel(id, stop.ToCancellation());
        }
        using var span = OperationTrace.Begin(view, again);
        using var scope = logger.BeginScope(OperationTrace.Scope(view));
        try
        {
            await FollowAsync(view, steps, claim, again, ongoing);
            OperationTrace.Ended(span, log.Find(id));
            // Its last word is kept before its leases are let go, or another replica would go on with what has ended.
            await PartAsync(id, isLost: claim.Lost.IsCancellationRequested);
        }
        finally
        {
            await claim.DisposeAsync();
            lock (gate)
            {
                running.Remove(id);
            }
        }
    }

    private async Task FollowAsync(
        OperationView view, ImmutableArray<OperationStep> steps, OperationClaim claim, bool again, Ongoing ongoing)
    {
        var id = view.Id;
        if (ongoing.Cancelled is { } why)
        {
            // Cancelled before it was listed, perhaps.
            FinishCancelled(id, why);
            return;
        }
        // A story takes as long as its presenter likes; what it starts does not.
        var left = view.StartedAt + options.Deadline - time.GetUtcNow();
        var isUnlimited = view.Story is not null || !view.Kind.HasDeadline;
        using var deadline = new CancellationTokenSource(
            isUnlimited ? Timeout.InfiniteTimeSpan : left > TimeSpan.Zero ? left : TimeSpan.Zero, time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(deadline.Token, stopping.Token, claim.Lost, ongoing.Ends.Token);
        var run = new OperationRun(
            steps, view.Steps, again, worlds, (index, status, progress) => Report(id, index, status, progress), time);
        try
        {
            if (view.Story is not null)
            {
                await services.GetRequiredService<StoryRunner>().RunAsync(id, either.Token);
                return;
            }

            var failures = await run.RunAsync(either.Token);
            foreach (var failure in failures)
            {
                Log.Failed(logger, id, failure);
            }

            if (!failures.IsEmpty && await run.RollBackAsync(either.Token) is { Length: > 0 } restored)
            {
                var (index, step) = log.Find(id)!.Steps.Index().First(one => one.Item.Status == StepStatus.Failed);
                Report(id, index, StepStatus.Failed, StepProgress.Failed(step.Detail + restored));
            }

            Finish(id, failures.IsEmpty ? OperationStatus.Succeeded : OperationStatus.Failed, "skipped: an earlier step failed");
        }
        catch (OperationCanceledException)
        {
            if (deadline.IsCancellationRequested)
            {
                var restored = await run.RollBackAsync(CancellationToken.None);
                Finish(id, OperationStatus.Failed, $"timed out after {Words(options.Deadline)}{restored}");
            }
        }
        catch (Exception e)
        {
            // A mistake of ours ends this operation, not the program.
            Log.Broke(logger, id, e);
            Finish(id, OperationStatus.Failed, e.Message);
        }
    }

    /// <param name="isLost">Whether another runs it: then what is told here is old.</param>
    private async Task PartAsync(string id, bool isLost)
    {
        if (isLost)
        {
            book.Leave(id);
            return;
        }
        using var limit = new CancellationTokenSource(Parting, time);
        try
        {
            await keeper.CloseAsync(id, limit.Token);
        }
        catch (OperationCanceledException)
        {
            book.Leave(id);
        }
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

    private OperationView? FinishCancelled(string id, Cancellation why) =>
        Finish(id, OperationStatus.Cancelled, $"{why}; the cluster finishes what it has started", why);

    private static OperationStepView Ended(OperationStepView step, OperationStatus status, string why) => step.Status switch
    {
        StepStatus.Running when status == OperationStatus.Failed => step with { Status = StepStatus.Failed, Detail = why },
        StepStatus.Running or StepStatus.Pending => step with { Status = StepStatus.Skipped, Detail = why },
        _ => step,
    };

    private static string Words(TimeSpan time) =>
        time.TotalMinutes >= 1 ? $"{time.TotalMinutes:0.#} minutes" : $"{time.TotalSeconds:0.#} seconds";

    /// <summary>An operation that this program runs, or is about to.</summary>
    private sealed class Ongoing
    {
        public CancellationTokenSource Ends { get; } = new();

        public Task Run { get; set; } = Task.CompletedTask;

        /// <summary>Why it was cancelled; null: it was not.</summary>
        public volatile Cancellation? Cancelled;
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Operation {Id} failed: {Why}")]
        public static partial void Failed(ILogger logger, string id, string why);

        [LoggerMessage(Level = LogLevel.Error, Message = "Operation {Id} failed unexpectedly")]
        public static partial void Broke(ILogger logger, string id, Exception why);
    }
}
