using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace DemoApp.Features.Operations.Storage;

/// <summary>
/// Resumes operations that nobody runs: those of a replica that died, and this program's own from before its restart. One that cannot be
/// resumed fails, and says where it stopped.
/// </summary>
internal sealed partial class TakeoverController(
    OperationLog log, OperationRegistry registry, OperationClaims claims, OperationRunner runner, OperationOptions options,
    TimeProvider time, ILogger<TakeoverController> logger) : IOperationController
{
    /// <summary>Limits how often the leases of each operation are read.</summary>
    private readonly ConcurrentDictionary<string, long> lastPolls = new(StringComparer.Ordinal);

    public async Task ReconcileAsync(OperationView view, ObservedState world, CancellationToken ct)
    {
        if (view is not { IsRunning: true, Kept: true } || registry.IsMine(view.Id) || !world.Clusters[0].Connected)
        {
            lastPolls.TryRemove(view.Id, out _);
            return;
        }

        if (time.GetElapsedTime(lastPolls.GetOrAdd(view.Id, time.GetTimestamp())) < options.Renewal / 2)
        {
            return;
        }

        lastPolls[view.Id] = time.GetTimestamp();
        if (await claims.TryAsync(view.Id, OperationClaims.NamesOf(view.Clusters, view.Subject), ct) is not ({ } claim, _))
        {
            return;
        }

        // The former holder may have made progress since the watch last delivered the record.
        if (!claim.IsHeld || await registry.FindAsync(view.Id, ct) is not { View.IsRunning: true } record)
        {
            if (claim.IsHeld && registry.IsUnreadable(view.Id))
            {
                // Nobody runs it, and its end will never be read. Left running, it would block other operations on this replica.
                runner.Finish(view.Id, OperationStatus.Failed, "its record is unreadable, so its outcome is not known");
            }

            await claim.DisposeAsync();
            return;
        }

        Log.TakenOver(logger, view.Id);
        Resume(record, claim, world);

        // A cancellation that was stored during the takeover found nothing to cancel. Reading the record again delivers it.
        await registry.FindAsync(view.Id, ct);
    }

    private void Resume(OperationRecord record, OperationClaim claim, ObservedState world)
    {
        var view = record.View;
        registry.Adopt(view.Id, record.Origin);
        runner.Register(view.Id);
        if (record.Cancel is { } by)
        {
            runner.Cancel(view.Id, new(by));
        }
        else if (log.Stop is { } stop && (stop.Since >= view.StartedAt || !view.Kind.Heals))
        {
            runner.Cancel(view.Id, stop.ToCancellation());
        }

        ImmutableArray<OperationStep> steps = [];
        try
        {
            steps = record.Origin.Again.Draft(world).Resume(view.Steps)
                ?? throw OperationRefusedException.NotPossible("this version of the program has different steps");
        }
        catch (Exception e)
        {
            runner.Finish(view.Id, OperationStatus.Failed, $"interrupted by a restart: {e.Message}");
        }

        // The runner also stores an operation that has ended, rolls it back and releases its leases.
        runner.Start(view, steps, claim, again: true);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Operation {Id} has no owner; this replica takes over")]
        public static partial void TakenOver(ILogger logger, string id);
    }
}
