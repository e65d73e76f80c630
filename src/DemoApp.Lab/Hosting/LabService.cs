using DemoApp.Lab.Database;
using DemoApp.Lab.Network;
using k8s.Autorest;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting;

/// <summary>Starts the control planes once the host has started, and stops the clusters with it.</summary>
internal sealed partial class LabService(
    LabPlan plan, LabClusters clusters, TimeProvider time, ILoggerFactory loggers, IHostApplicationLifetime lifetime) : BackgroundService
{
    private readonly ILogger logger = loggers.CreateLogger<LabService>();

    /// <summary>
    /// The head start of the first page over the controllers. The page needs a little over half as long as the start has taken so far,
    /// whether the program is precompiled or not.
    /// </summary>
    private TimeSpan PageFirst => TimeSpan.FromMilliseconds(Math.Clamp(clusters.Age.TotalMilliseconds * 0.6, 200, 600));

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await clusters.DisposeAsync();
    }

    public override void Dispose()
    {
        base.Dispose();
        plan.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        Log.Starting(logger, plan.Options.Clusters, plan.Directory.Root);
        foreach (var damage in plan.Directory.Damage)
        {
            Log.Damaged(logger, damage);
        }

        try
        {
            await clusters.ResumedAsync(loggers);
            if (await clusters.HavePagesAsync())
            {
                await HostStartedAsync(stoppingToken);
                await Task.Delay(PageFirst, time, stoppingToken);
            }

            await clusters.StartAsync(stoppingToken);
            Log.Started(logger, plan.Options.Clusters);
            await clusters.WatchClaimsAsync(stoppingToken);
        }
        catch (Exception e) when (!stoppingToken.IsCancellationRequested &&
            e is DatabaseStartException or PortTakenException or IOException or HttpRequestException or HttpOperationException)
        {
            Log.Failed(logger, e is HttpOperationException { Response.Content: { Length: > 0 } said } ? said : e.Message);
            Environment.ExitCode = 1;
            lifetime.StopApplication();
        }
    }

    private async Task HostStartedAsync(CancellationToken ct)
    {
        var started = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var _ = lifetime.ApplicationStarted.Register(started.SetResult);
        await started.Task.WaitAsync(ct);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Lab: starting {Clusters} clusters, files under {Directory}")]
        public static partial void Starting(ILogger logger, int clusters, string directory);

        [LoggerMessage(Level = LogLevel.Information, Message = "Lab: the Kubernetes APIs of {Clusters} clusters answer")]
        public static partial void Started(ILogger logger, int clusters);

        [LoggerMessage(Level = LogLevel.Error, Message = "Lab: {Damage}")]
        public static partial void Damaged(ILogger logger, string damage);

        [LoggerMessage(Level = LogLevel.Critical, Message = "Lab: {Problem}")]
        public static partial void Failed(ILogger logger, string problem);
    }
}
