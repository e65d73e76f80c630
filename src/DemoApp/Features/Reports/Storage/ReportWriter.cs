using System.Threading.Channels;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Runs;
using DemoApp.Kubernetes;
using Microsoft.Extensions.Hosting;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// Writes the record of each run when it ends, and now and then while it goes on: where the program ends without a word, little is lost.
/// A place that cannot be written loses its own records only.
/// </summary>
internal sealed partial class ReportWriter(
    RunBook runs, ReportBuilder builder, IReportKeeper keeper, TimeProvider time, ILogger<ReportWriter> logger) : BackgroundService
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan LongestPause = TimeSpan.FromMinutes(1);

    /// <summary>In order, so that the end of a run is written last. Null: the run that goes on, as it is when its turn comes.</summary>
    private readonly Channel<Report?> unwritten = Channel.CreateUnbounded<Report?>(new() { SingleReader = true });
    private Task writing = Task.CompletedTask;
    private volatile Report? last;
    private string? notKept;

    /// <summary>The run that ended last since the start; null: none has.</summary>
    public Report? Last => last;

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        runs.Ended += OnEnded;
        writing = WriteAsync();
        return base.StartAsync(cancellationToken);
    }

    /// <summary>A run that goes on ends here, and is kept as far as it was seen.</summary>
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
        using var timer = new PeriodicTimer(LookEvery, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            // Applications may be back later than their testdb, and with it the run's end.
            if (last is { } ended && builder.Follow(ended) is { } later && Interlocked.CompareExchange(ref last, later, ended) == ended)
            {
                unwritten.Writer.TryWrite(later);
            }
            if (runs.Current is { Run: { Hurt: true } run } && time.GetUtcNow() is var now && now >= next)
            {
                // The longer it lasts, the larger its record is, and the less the last seconds matter.
                var pause = (now - run.BeganAt) / 60;
                next = now + (pause < LongestPause ? pause : LongestPause);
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
                await keeper.KeepAsync(report, CancellationToken.None);
                notKept = null;
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ApiAnswerException)
            {
                // Tried again and again while the run goes on: said once, and once more at its end.
                if (ended is not null || notKept != report.Id)
                {
                    Log.NotKept(logger, report.Id, e.Message);
                }
                notKept = report.Id;
            }
        }
    }

    /// <summary>As it is to be found if nothing comes after it.</summary>
    private Report? Unfinished() => runs.Current is { } page
        ? builder.Build(page, new(page.Run, time.GetUtcNow(), RunBook.Interrupted)) : null;

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save report {Id}: {Why}")]
        public static partial void NotKept(ILogger logger, string id, string why);
    }
}
