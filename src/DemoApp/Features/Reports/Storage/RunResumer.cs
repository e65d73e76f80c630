using System.Collections.Immutable;
using DemoApp.Features.Live;
using DemoApp.Features.Operations;
using DemoApp.Features.Reports.Documents;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Kubernetes;
using DemoApp.Platform.Files;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// Reads the newest report at startup. If DemoApp stopped during its run, the rest of that outage is recorded too. If the run had ended,
/// the screens get its ending back.
/// </summary>
internal sealed class RunResumer(
    IReportKeeper store, RunBook runs, SecondLog seconds, RequestTallies tallies, ClusterHistories histories,
    ObservationStream observations, ReportOptions options, TimeProvider time) : BackgroundService
{
    private const int MaxAttempts = 30;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);

    /// <summary>After a longer pause the report would be mostly a gap, so a new run starts.</summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(10);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        for (var attempt = 0; attempt < MaxAttempts && !runs.IsVerified; attempt++)
        {
            try
            {
                if ((await store.IdsAsync(stoppingToken)).FirstOrDefault() is { } id
                    && await store.FindAsync(id, stoppingToken) is { Start.IsDefault: false } report)
                {
                    RestoreEnding(report);
                    if (report.Status == "stopped")
                    {
                        Resume(report);
                    }
                }
                return;
            }
            catch (ApiAnswerException)
            {
                // The API server may still be starting.
                await Task.Delay(RetryInterval, time, stoppingToken);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or NewerFormatException)
            {
                // The list of reports logs why this one cannot be read.
                return;
            }
        }
    }

    /// <summary>A lesson stores the ending that it has started from, so its own report does not count.</summary>
    private void RestoreEnding(Report report)
    {
        if (report.Lesson is null && report.IsAbout(tallies.All.Select(tally => tally.Site), options.Mode)
            && EventAnnotations.FindOutage(report, Replay(report), DateTimeOffset.MaxValue).Ending is { } ending)
        {
            histories.StoredEnding = ending with { Report = report.Id };
            observations.ObserveClusters();
        }
    }

    private void Resume(Report report)
    {
        var stored = report.Seconds;
        var canContinue = time.GetUtcNow() - report.EndedAt < MaxPause && stored is { Step: 1, At.IsDefault: false, Sites.IsDefault: false }
            && stored.Sites.Select(site => site.Site).SequenceEqual(tallies.All.Select(tally => tally.Site));
        if (canContinue)
        {
            seconds.Restore(stored.At.Select((at, i) => new Second(at, [.. stored.Sites.Select(site => site.Row(i))])));
        }
        histories.LeftBroken = FindUnrepaired(report);
        var marks = report.Sites.Where(site => site.Times.BrokenAt is not null)
            .ToImmutableSortedDictionary(site => site.Site, site => site.Times);
        var run =
            new Run(report.Id, report.BeganAt, report.Cause, report.By, 0, marks) { Hurt = true, CauseLabel = report.CauseLabel };
        runs.Resume(report, new(run, canContinue));
    }

    private static string[] FindUnrepaired(Report report) =>
        [.. Replay(report).Diagnoses.Where(cluster => cluster.Value.OpenIncident is { Recovery: true }).Select(cluster => cluster.Key)];

    private static RecordedClusters Replay(Report report)
    {
        var clusters = new RecordedClusters(report.Start, report.BeganAt);
        foreach (var change in report.Events)
        {
            clusters.Apply(change);
        }

        return clusters;
    }
}
