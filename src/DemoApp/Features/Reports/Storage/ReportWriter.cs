using System.Threading.Channels;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Kubernetes;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// Saves each run's report when the run ends, and periodically before that, so that a crash loses little. A store that cannot be written
/// loses only its own copies.
/// </summary>
internal sealed partial class ReportWriter(
    RunBook runs, ReportBuilder builder, IReportKeeper store, TimeProvider time, ILogger<ReportWriter> logger) : BackgroundService
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxSaveInterval = TimeSpan.FromMinutes(1);

    /// <summary>The queue keeps the order, so a run's final report is saved last. A null item stands for the current run.</summary>
    private readonly Channel<Report?> unwritten = Channel.CreateUnbounded<Report?>(new() { SingleReader = true });
    private Task writing = Task.CompletedTask;
    private volatile Report? last;
    private string? lastFailedId;

    /// <summary>The report of the last run that ended since startup, or null.</summary>
    public Report? Last => last;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        runs.Ended += OnEnded;
        writing = WriteAsync();
        return base.StartAsync(cancellationToken);
    }

    /// <summary>Ends the current run and saves what was observed so far.</summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        runs.Stop(time.GetUtcNow());
        unwritten.Writer.TryComplete();
        await writing.WaitAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        runs.Ended -= OnEnded;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var next = DateTimeOffset.MinValue;
        using var timer = new PeriodicTimer(PollInterval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            // Applications may reconnect after the run has ended, so its report is updated.
            if (last is { } ended && builder.Follow(ended) is { } later && Interlocked.CompareExchange(ref last, later, ended) == ended)
            {
                unwritten.Writer.TryWrite(later);
            }
            if (runs.Current is { Run: { Hurt: true } run }
                && time.GetUtcNow() is var now && (now >= next || next - now > MaxSaveInterval))
            {
                // A long run is saved less often, because its report is larger and its last seconds matter less.
                var pause = (now - run.BeganAt) / 60;
                next = now + (pause < MaxSaveInterval ? pause : MaxSaveInterval);
                unwritten.Writer.TryWrite(null);
            }
        }
    }

    private void OnEnded(RunPage page, RunEnd end) => unwritten.Writer.TryWrite(last = builder.Build(page, end));

    private async Task WriteAsync()
    {
        await foreach (var ended in unwritten.Reader.ReadAllAsync())
        {
            if ((ended ?? Unfinished()) is not { } report)
            {
                continue;
            }
            try
            {
                await store.KeepAsync(report, CancellationToken.None);
                lastFailedId = null;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ApiAnswerException)
            {
                // Saving repeats during a run, so a failure is logged only the first time and when the run ends.
                if (ended is not null || lastFailedId != report.Id)
                {
                    Log.NotKept(logger, report.Id, e.Message);
                }
                lastFailedId = report.Id;
            }
        }
    }

    /// <summary>Builds the current run's report as interrupted, which is correct if the program stops before the next save.</summary>
    private Report? Unfinished() => runs.Current is { } page
        ? builder.Build(page, new(page.Run, time.GetUtcNow(), EndReason.Interrupted)) : null;

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save report {Id}: {Why}")]
        public static partial void NotKept(ILogger logger, string id, string why);
    }
}
