using DemoApp.Features.Operations.Stories;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DemoApp.Features.Operations.Storage;

/// <summary>
/// Goes on with operations nobody runs any longer: another replica's that died, or this program's own from before its restart. One
/// that cannot be gone on with says where it stopped.
/// </summary>
internal sealed partial class OperationTakeover(
    OperationLog log, OperationRegistry book, OperationKeeper keeper, OperationClaims claims, OperationRunner runner,
    ObservedStates worlds, OperationOptions options, TimeProvider time,
    ILogger<OperationTakeover> logger) : BackgroundService
{
    private IEnumerable<OperationView> Running => log.Current.Where(view => view is { IsRunning: true, Kept: true });

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        new Upkeep(log, time).RunAsync(() => Running.Any(), LookAsync, options.Renewal / 2, stoppingToken);

    private async Task LookAsync(CancellationToken ct)
    {
        foreach (var view in Running.Where(view => !book.IsMine(view.Id)))
        {
            await TryAsync(view, ct);
        }
    }

    private async Task TryAsync(OperationView view, CancellationToken ct)
    {
        // Only where the leases answer: who cannot ask takes nothing over.
        if (!worlds.Current.Clusters[0].Connected)
        {
            return;
        }
        var (claim, _) = await claims.TryAsync(view.Id, OperationClaims.NamesOf(view.Clusters, view.Subject), ct);
        if (claim is null)
        {
            return;
        }
        if (!claim.IsHeld || await book.FindAsync(view.Id, ct) is not { View.IsRunning: true } record)
        {
            await claim.DisposeAsync();
            return;
        }
        Log.TakenOver(logger, view.Id);
        book.Adopt(view.Id, record.Origin);
        // It may have been moved on by its former holder since it was last told.
        log.Learn(record.View);
        if (record.View.Story is not null)
        {
            // A presenter may have pressed a key while nobody ran the story.
            log.Change(view.Id, story => StoryCommands.Hear(story, record.Ask, record.Stage, time.GetUtcNow()));
        }
        await GoOnAsync(record, claim, ct);
    }

    private async Task GoOnAsync(OperationRecord record, OperationClaim claim, CancellationToken ct)
    {
        var id = record.View.Id;
        var cancellation = record.Cancel is { } by ? new Cancellation(by) : null;
        if (log.Stop is { } stop && OperationGuards.IsStoppedBy(stop, record.View))
        {
            cancellation ??= stop.ToCancellation();
        }
        if (cancellation is not null)
        {
            var why = $"{cancellation}; the cluster finishes what it has started";
            runner.Finish(id, OperationStatus.Cancelled, why, cancellation);
            await EndAsync(id, OperationStatus.Cancelled, why, claim, ct);
            return;
        }
        try
        {
            if (record.Origin.Again.Draft(worlds.Current).Resume(record.View.Steps) is { } steps)
            {
                runner.Start(record.View, steps, claim, again: true);

                // A cancellation that was stored during the takeover found nothing to cancel. Reading the record again delivers it.
                await book.FindAsync(id, ct);
                return;
            }
            await EndAsync(
                id, OperationStatus.Failed, "interrupted by a restart: this version of the program has different steps", claim, ct);
        }
        catch (OperationRefusedException e)
        {
            await EndAsync(id, OperationStatus.Failed, $"interrupted by a restart: {e.Message}", claim, ct);
        }
    }

    private async Task EndAsync(string id, OperationStatus status, string why, OperationClaim claim, CancellationToken ct)
    {
        runner.Finish(id, status, why);
        await keeper.CloseAsync(id, ct);
        await claim.DisposeAsync();
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Operation {Id} has no owner; this replica takes over")]
        public static partial void TakenOver(ILogger logger, string id);
    }
}
