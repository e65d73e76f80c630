using System.Threading.Channels;
using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds;

namespace DemoApp.Features.Drill;

/// <summary>
/// Ends a drill whose operation was cancelled or has failed, and restores the lab if that was asked for. After a person's cancel or the
/// emergency stop it changes nothing, until somebody resets.
/// </summary>
internal sealed class DrillCleanup(DrillStore store, DrillJudge judge, DrillRestore restore, OperationLog log, TimeProvider time)
    : BackgroundService
{
    private readonly Channel<bool> changes =
        Channel.CreateBounded<bool>(new BoundedChannelOptions(1) { FullMode = BoundedChannelFullMode.DropWrite });

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        log.Changed += _ => changes.Writer.TryWrite(true);
        log.StopChanged += () => changes.Writer.TryWrite(true);
        do
        {
            if (store.Last is { IsOver: false } open && log.Find(open.Id) is { IsRunning: false } operation)
            {
                var status = operation.Status == OperationStatus.Cancelled ? DrillStatus.GivenUp : DrillStatus.Failed;
                store.Update(open.Id, now => now.End(status, operation.FinishedAt ?? time.GetUtcNow()));
                judge.Record(open.Id);
            }
            while (restore.FindRequest() is { } request && store.Last is { } drill)
            {
                await RestoreAsync(drill, request, stoppingToken);
                store.Update(drill.Id, now => now with { HandledRequest = request });
            }
        }
        while (await changes.Reader.ReadAsync(stoppingToken));
    }

    private async Task RestoreAsync(DrillRecord drill, DateTimeOffset request, CancellationToken ct)
    {
        using var abort = CancellationTokenSource.CreateLinkedTokenSource(ct);
        var restoring = restore.RunAsync(drill, keepsObjects: HasOtherOperation(drill.EndedAt ?? request), abort.Token);
        while (!restoring.IsCompleted && !IsStopped(request) && !HasOtherOperation(request))
        {
            if (await Task.WhenAny(restoring, changes.Reader.WaitToReadAsync(abort.Token).AsTask()) != restoring)
            {
                changes.Reader.TryRead(out _);
            }
        }

        await abort.CancelAsync();
        await ((Task)restoring).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        ct.ThrowIfCancellationRequested();
    }

    private bool IsStopped(DateTimeOffset since) => log.Stop?.Since >= since
        || log.Current.FirstOrDefault(other => other.Kind is ResetKind && other.StartedAt >= since)?.Status is OperationStatus.Cancelled;

    /// <summary>Whoever starts another operation has taken charge of the lab. A new drill waits for the restore instead.</summary>
    private bool HasOtherOperation(DateTimeOffset since) =>
        log.Current.Any(other => other.StartedAt >= since && other.Kind is not (ResetKind or DrillKind));
}
