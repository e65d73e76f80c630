using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Platform;

namespace DemoApp.Composition;

/// <summary>Follows a system clock that was set back, as soon as no operation or outage is being timed.</summary>
internal sealed class ClockSynchronizer(MonotonicClock clock, OperationLog operations, RunBook runs) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(500), clock);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            if (runs.Current is null && !operations.Current.Any(operation => operation.IsRunning))
            {
                clock.Synchronize();
            }
        }
    }
}

internal static class ClockServices
{
    public static void AddClock(this IServiceCollection services)
    {
        var clock = new MonotonicClock(TimeProvider.System);
        services.AddSingleton(clock).AddSingleton<TimeProvider>(clock).AddHostedService<ClockSynchronizer>();
    }
}
