using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Hosting;

/// <summary>
/// Starts the lab in three steps. The databases start before the host's other services. The control planes start after those and the web
/// server, because a page needs only a database. The host counts as started when the controllers run.
/// </summary>
internal sealed partial class LabService(
    LabPlan plan, LabClusters clusters, LabFailure failure, TimeProvider time, ILogger<LabService> logger,
    IHostApplicationLifetime lifetime) : BackgroundService, IHostedLifecycleService, IAsyncDisposable
{
    private readonly TaskCompletionSource servicesStarted = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>
    /// How long the host's start waits for the controllers. A given API server may be slow or away, and the lab's own waits while its
    /// disk is full. After this time the lab goes on starting in the background.
    /// </summary>
    private TimeSpan ReadyTimeout => TimeSpan.FromSeconds(plan.IsGuest ? 10 : 60);

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        Log.Starting(logger, plan.Options.Clusters, plan.Directory.Root);
        foreach (var damage in plan.Directory.Damage)
        {
            Log.Damaged(logger, damage);
        }

        try
        {
            await clusters.StartDatabasesAsync(cancellationToken);
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            failure.StopProgram(e);
            return;
        }

        await base.StartAsync(cancellationToken);
    }

    public async Task StartedAsync(CancellationToken cancellationToken)
    {
        servicesStarted.SetResult();
        try
        {
            await clusters.Ready.WaitAsync(ReadyTimeout, time, cancellationToken);
        }
        catch (TimeoutException)
        {
            Log.NotReady(logger, ReadyTimeout.TotalSeconds);
        }
        catch (OperationCanceledException) when (lifetime.ApplicationStopping.IsCancellationRequested)
        {
            // The other services have started. Returning lets the host stop them in order; an exception would only dispose them.
        }
        catch (Exception e) when (!cancellationToken.IsCancellationRequested)
        {
            failure.StopProgram(e);
        }
    }

    public Task StoppingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        await clusters.DisposeAsync();
    }

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>A host whose start was interrupted disposes its services without stopping them.</summary>
    public async ValueTask DisposeAsync()
    {
        await StopAsync(CancellationToken.None);
        Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await servicesStarted.Task.WaitAsync(stoppingToken);
        try
        {
            await clusters.StartControlPlanesAsync(stoppingToken);
            Log.Started(logger, plan.Options.Clusters);
            await clusters.WatchClaimsAsync(stoppingToken);
        }
        catch (Exception e) when (!stoppingToken.IsCancellationRequested)
        {
            failure.StopProgram(e);
        }
        catch (Exception e) when (e is not OperationCanceledException)
        {
            // The host waits only so long for a start that it has cancelled, and then disposes what that start still uses.
            Log.Interrupted(logger, e.Message);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Information, Message = "Lab: starting {Clusters} clusters, files under {Directory}")]
        public static partial void Starting(ILogger logger, int clusters, string directory);

        [LoggerMessage(Level = LogLevel.Information, Message = "Lab: the Kubernetes APIs of {Clusters} clusters answer")]
        public static partial void Started(ILogger logger, int clusters);

        [LoggerMessage(Level = LogLevel.Warning, Message = "Lab: the clusters are not ready after {Seconds} s. The lab keeps trying")]
        public static partial void NotReady(ILogger logger, double seconds);

        [LoggerMessage(Level = LogLevel.Debug, Message = "Lab: the start was interrupted: {Error}")]
        public static partial void Interrupted(ILogger logger, string error);

        [LoggerMessage(Level = LogLevel.Error, Message = "Lab: {Damage}")]
        public static partial void Damaged(ILogger logger, string damage);
    }
}
