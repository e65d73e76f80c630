using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Kinds.Labs;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform;
using DemoApp.Platform.Errors;

namespace DemoApp.Features.Drill;

/// <summary>Brings the lab back to where it was before a drill.</summary>
internal sealed class DrillRestore(
    DrillStore store, IDrillLab lab, DrillSteps steps, OperationLog log, ObservedStates states, OperationOptions options, TimeProvider time)
{
    private const string WayOut =
        "Reset to try again. If that fails too, stop DemoApp and start it with --Lab:Reset=true, which creates new, empty clusters.";

    /// <summary>Returns the time of a request that has not run yet. Giving up, a reset and the drill's failure each make one.</summary>
    public DateTimeOffset? FindRequest()
    {
        if (store.Last is not { IsCleanedUp: false } drill
            || log.Find(drill.Id) is not { IsRunning: false, FinishedAt: { } ended } operation)
        {
            return null;
        }

        var hasFailed = operation.Status == OperationStatus.Failed && drill.Status != DrillStatus.Solved;
        var reset = log.Current.FirstOrDefault(other => other.Kind is ResetKind && other.StartedAt >= ended);
        var request = reset?.StartedAt;
        if (drill.WantsRestore || hasFailed)
        {
            request ??= ended;
        }
        return request == drill.HandledRequest ? null : request;
    }

    public DrillRemains FindRemains()
    {
        if (FindRequest() is not null)
        {
            return DrillRemains.Restoring;
        }

        return store.Last is { IsCleanedUp: false } drill && log.Find(drill.Id) is not null ? DrillRemains.Incident : DrillRemains.None;
    }

    /// <param name="keepsObjects">Whether to undo only the incident, because the objects may include later work.</param>
    /// <returns>Why it failed, and what to do; null if the lab is restored.</returns>
    public async Task<string?> RunAsync(DrillRecord drill, bool keepsObjects, CancellationToken ct)
    {
        if (await RunLoopAsync(drill, keepsObjects, ct) is { HasFailed: true, Detail: { } reason })
        {
            var error = $"The lab could not be restored: {reason.TrimEnd('.', ' ')}. {WayOut}";
            store.Update(drill.Id, now => now with { RestoreError = error });
            return error;
        }

        store.Update(drill.Id, now => now with { IsCleanedUp = true, RestoreError = null });
        return null;
    }

    /// <summary>The loop reports no steps, because their names would give the incident away.</summary>
    private async Task<StepProgress> RunLoopAsync(DrillRecord drill, bool keepsObjects, CancellationToken ct)
    {
        using var deadline = new LinkedTimeout(options.Deadline, time, ct);
        try
        {
            var loop = new RestoreLoop(states, options, time);
            return await loop.RunAsync((isRoundDue, token) => RestoreObjectsAsync(drill, keepsObjects, isRoundDue, token), deadline.Token);
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            return StepProgress.Failed(deadline.IsCancellationRequested ? "it took too long" : ErrorText.From(e));
        }
    }

    /// <inheritdoc cref="RestoreObjects"/>
    private async Task<StepProgress> RestoreObjectsAsync(DrillRecord drill, bool keepsObjects, bool isRoundDue, CancellationToken ct)
    {
        await Task.Delay(steps.Interval, time, ct);
        try
        {
            if (await UndoAsync(drill, keepsObjects, isRoundDue, ct) is { } pending)
            {
                return StepProgress.Waits(pending);
            }
            if (log.Current.Any(RunsItsOwnSteps))
            {
                return StepProgress.Waits("the end of the reset");
            }
            if (!isRoundDue)
            {
                await lab.ClearHistoryAsync(ct);
            }

            return StepProgress.Done(null);
        }
        catch (Exception e) when (!ct.IsCancellationRequested)
        {
            // Any call may fail while the lab comes back, so the next pass tries again.
            return StepProgress.Waits($"the lab ({ErrorText.From(e).TrimEnd('.')})");
        }
    }

    /// <summary>The lab's reset waits for this restore instead.</summary>
    private static bool RunsItsOwnSteps(Operation other) => other is { IsRunning: true, Kind: ResetKind } && !LabReset.IsPartOf(other);

    /// <summary>Undoes what a reset does not know of. Without a checkpoint, that is only what incidents and their fixes change.</summary>
    /// <returns>What is still pending; null if nothing is.</returns>
    private async Task<string?> UndoAsync(DrillRecord drill, bool keepsObjects, bool isRoundDue, CancellationToken ct)
    {
        // A round takes a failover back only when the shop's own database serves, so that is left to it.
        var pending = keepsObjects ? null : await lab.RestoreCheckpointAsync(drill.Id, keepsFailover: isRoundDue, ct);
        if (pending is [var first, ..])
        {
            return first;
        }

        var hasCheckpoint = pending is not null;
        await using var canary = steps.CreateCanary(drill);
        foreach (var (name, before) in drill.Setup.Before.Where(cluster => states.Current.Names.Contains(cluster.Key)))
        {
            if (!hasCheckpoint)
            {
                await states.Commands(name).Drill.UndoAsync(before.MemorySize, before.IsCordoned, ct);
            }
            if (!hasCheckpoint && !keepsObjects)
            {
                await states.Commands(name).Drill.AdoptFederatedServiceAsync(ct);
            }
            if (states.Current.Answers(name))
            {
                await canary.DeleteAsync(name, drill.Setup.Name, ct);
            }
        }

        return null;
    }
}
