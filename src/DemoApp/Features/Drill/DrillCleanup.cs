using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Kubernetes;

namespace DemoApp.Features.Drill;

/// <summary>Restores the lab after a drill that was cancelled or has failed, and so never reached its own last step.</summary>
internal sealed partial class DrillCleanup(
    DrillStore store, DrillRunner runner, OperationLog log, OperationEngine engine, TimeProvider time, ILogger<DrillCleanup> logger)
    : BackgroundService
{
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(200);

    private (DrillRecord Drill, OperationView Operation)? Abandoned =>
        store.Last is { IsCleanedUp: false } drill && log.Find(drill.Id) is { IsRunning: false } operation ? (drill, operation) : null;

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        new Upkeep(log, time).RunAsync(() => Abandoned is not null, CleanUpAsync, Delay, stoppingToken);

    private async Task CleanUpAsync(CancellationToken ct)
    {
        if (Abandoned is not var (drill, operation))
        {
            return;
        }

        var status = operation.Status == OperationStatus.Cancelled ? DrillStatus.GivenUp : DrillStatus.Failed;
        store.Update(drill.Id, now => now.End(status, operation.FinishedAt ?? time.GetUtcNow()));
        try
        {
            await runner.CleanUpAsync(drill, ct);

            // Whoever started another operation since, or pressed the emergency stop, has taken charge of the lab.
            if (log.Stop is null && !log.Current.Any(other => other.StartedAt >= operation.FinishedAt))
            {
                await engine.StartAsync(ResetKind.Request, new("the drill") { IsAutomatic = true }, key: null, ct);
            }
        }
        catch (OperationRefusedException e) when (e.Refusal.Operation is not null)
        {
            // The reset that cancelled the drill is still running.
        }
        catch (Exception e) when (e is ApiAnswerException or OperationRefusedException)
        {
            Log.NotRestored(logger, e.Message);
            await Task.Delay(ApiCalls.Usual, time, ct);
            return;
        }

        store.Update(drill.Id, now => now with { IsCleanedUp = true });
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Cannot restore the lab after the drill: {Reason}")]
        public static partial void NotRestored(ILogger logger, string reason);
    }
}
