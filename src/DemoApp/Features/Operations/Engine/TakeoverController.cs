using System.Collections.Concurrent;
using System.Collections.Immutable;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Operations.Storage;

namespace DemoApp.Features.Operations.Engine;

/// <summary>
/// Resumes operations that nobody runs: those of a replica that died, this program's own from before its restart, and those whose rollback
/// has failed so far. One that cannot be resumed fails, and says where it stopped.
/// </summary>
internal sealed partial class TakeoverController(
    OperationLog log, OperationRegistry registry, LeaseManager leases, OperationRunner runner, OperationOptions options,
    TimeProvider time, ILogger<TakeoverController> logger) : IOperationController
{
    /// <summary>Limits how often the Leases of each operation are read.</summary>
    private readonly ConcurrentDictionary<string, long> lastPolls = new(StringComparer.Ordinal);

    private readonly DateTimeOffset runningSince = time.GetUtcNow();

    public async Task ReconcileAsync(OperationView view, ObservedState world, CancellationToken ct)
    {
        var isMine = registry.IsMine(view.Id);
        if (!view.IsActive || runner.IsExecuting(view.Id) || !(isMine || world.Clusters[0].Connected))
        {
            lastPolls.TryRemove(view.Id, out _);
            return;
        }

        if (time.GetElapsedTime(lastPolls.GetOrAdd(view.Id, time.GetTimestamp())) < options.Renewal / 2)
        {
            return;
        }

        lastPolls[view.Id] = time.GetTimestamp();
        if (await leases.TryClaimAsync(view.Id, LeaseManager.NamesFor(view.Clusters, view.Kind)) is not ({ } claim, _))
        {
            return;
        }

        var isResumed = false;
        try
        {
            // The former holder may have made progress since the watch last delivered the record.
            if (registry.IsMine(view.Id) || (claim.Holds.All(hold => hold.WasHeld) && await TryAdoptAsync(view.Id, ct)))
            {
                Resume(view.Id, claim, world);
                isResumed = true;
            }
        }
        finally
        {
            if (!isResumed)
            {
                await claim.DisposeAsync();
            }
        }

        // A cancellation that was stored during the takeover found nothing to cancel. Reading the record again delivers it.
        await registry.FindAsync(view.Id, ct);
    }

    private async Task<bool> TryAdoptAsync(string id, CancellationToken ct)
    {
        if (await registry.FindAsync(id, ct) is not { View.IsActive: true } record)
        {
            if (registry.IsRecordLost(id))
            {
                // Nobody runs it, and its end will never be read. Left active, it would block other operations on this replica.
                runner.Fail(id, "its record is unreadable or gone, so its outcome is not known");
            }

            return false;
        }

        Log.TakenOver(logger, id);
        registry.Adopt(id, record.Origin);
        if (record.Cancel is { } by)
        {
            runner.Cancel(id, new(by));
        }
        else if (log.Stop is { } stop && (stop.Since >= record.View.StartedAt || !record.View.Kind.Heals))
        {
            runner.Cancel(id, stop.ToCancellation());
        }

        return true;
    }

    private void Resume(string id, LeaseClaim claim, ObservedState world)
    {
        var view = log.Find(id)!;
        ImmutableArray<OperationStep> steps = [];
        try
        {
            steps = registry.OriginOf(id)!.Again.Draft(world).Resume(view.Steps)
                ?? throw OperationRefusedException.NotPossible("this version of the program has different steps");
        }
        catch (Exception e)
        {
            runner.Fail(id, $"interrupted by a restart: {e.Message}");
        }

        if (!world.IsLab && !IsHandover(view, claim))
        {
            log.Change(id, view.Kind.MarkInterrupted);
            steps = view.Kind.Cause is null ? steps : [.. steps.Select(Unattended.WithoutWrite)];
        }

        // What a later operation has changed in the same way is not this one's to take back.
        var repeated = view.IsRunning ? [] : OperationOrder.RepeatedIn(view, log.Current);
        steps = [.. steps.Select(step => repeated.Contains(step.Lane) ? step with { Rollback = null } : step)];

        // The runner also rolls back an operation that has ended, stores it and releases its Leases.
        runner.Start(view, steps, claim, isResumed: true);
    }

    /// <summary>Returns whether this replica has seen the former holder at work a moment ago, so that DemoApp never stopped.</summary>
    private bool IsHandover(OperationView view, LeaseClaim claim)
    {
        var recently = time.GetUtcNow() - options.Lease - Unattended.MaxGap;
        return leases.LastSignOfLife(claim) > recently || (view.StartedAt > runningSince && view.StartedAt > recently);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Operation {Id} has no owner; this replica takes over")]
        public static partial void TakenOver(ILogger logger, string id);
    }
}
