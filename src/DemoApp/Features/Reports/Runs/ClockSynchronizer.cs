using DemoApp.Features.Operations.Model;
using DemoApp.Platform;
using DemoApp.Platform.Background;

namespace DemoApp.Features.Reports.Runs;

/// <summary>Follows a system clock that was set back, as soon as no operation or outage is being timed.</summary>
internal sealed class ClockSynchronizer(
    MonotonicClock clock, OperationLog operations, RunBook runs, TimeProvider time, ILogger<ClockSynchronizer> logger)
    : LoopService(time, logger)
{
    protected override async Task RunAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(5), Time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (runs.Current is null && !operations.Current.Any(operation => operation.IsRunning))
            {
                clock.Synchronize();
            }
        }
    }
}
