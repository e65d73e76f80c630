using DemoApp.Features.Diagnosis;
using DemoApp.Features.Live;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Kubernetes;
using DemoApp.Platform.Background;
using DemoApp.Platform.Targets;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// Reads the newest report at startup. If DemoApp stopped during its run, the rest of that outage is recorded too. If the run had ended,
/// the screens get its ending back. Neither happens in a lab whose clusters were replaced since.
/// </summary>
internal sealed class RunResumer(
    ReportStore store, RunBook runs, SecondLog seconds, RequestTallies tallies, DiagnosisService diagnosis,
    ObservationStream observations, ClusterWatchers watchers, EndedRuns ended, Target target, IConfiguration configuration,
    TimeProvider time, ILogger<RunResumer> logger) : LoopService(time, logger)
{
    private const int MaxAttempts = 30;
    private static readonly TimeSpan RetryInterval = TimeSpan.FromSeconds(2);

    /// <summary>After a longer pause the report would be mostly a gap, so a new run starts.</summary>
    private static readonly TimeSpan MaxPause = TimeSpan.FromMinutes(10);

    protected override async Task RunAsync(CancellationToken stoppingToken)
    {
        Report? report = null;
        await Boundary.RunAsync("reading the newest report", async () => report = await FindResumableAsync(stoppingToken), stoppingToken);
        if (report is null || !Boundary.Run($"resuming report {report.Id}", () => Resume(report)))
        {
            // An outage that DemoApp has found at its start gets no run until this step.
            diagnosis.Stored = new Dictionary<string, ClusterDiagnosis>();
            runs.Step(new RunInput.Restarted(null), []);
        }
        if (report is not null)
        {
            await Boundary.RunAsync("listing the reports", () => RememberEndedRunsAsync(stoppingToken), stoppingToken);
        }
    }

    private async Task RememberEndedRunsAsync(CancellationToken ct)
    {
        foreach (var run in (await store.ListCachedAsync(ct)).Where(run => run.Status == "ended"))
        {
            ended.Add(run.Id, run.BeganAt, run.EndedAt);
        }
    }

    /// <summary>Returns the newest report, if it was recorded on the present clusters.</summary>
    private async Task<Report?> FindResumableAsync(CancellationToken ct)
    {
        var report = await ReadNewestAsync(ct);
        if (report is null || !report.IsAbout(tallies.All.Select(tally => tally.Site), target.Mode))
        {
            return null;
        }
        return target.IsLab && await WasLabResetAsync(report, ct) ? null : report;
    }

    /// <summary>The reports outlive Lab:Reset, so the starts after that one have to notice the new clusters too.</summary>
    private async Task<bool> WasLabResetAsync(Report report, CancellationToken ct)
    {
        if (configuration.GetValue("Lab:Reset", false))
        {
            return true;
        }

        await watchers.FirstSync.WaitAsync(ct);
        return RecordedClusters.AtEndOf(report).Current.Any(HasNewerRec);

        bool HasNewerRec(ClusterStart recorded) => recorded.Facts?.Rec?.CreatedAt < watchers.Find(recorded.Name)?.Rec?.CreatedAt;
    }

    private void Resume(Report report)
    {
        var clusters = RecordedClusters.AtEndOf(report);
        // A lesson stores the ending that it has started from, so its own report does not count.
        var hasEnding = report.Lesson is null && EventEnrichment.FindOutage(report, clusters, report.EndedAt ?? default).Ended;
        var stored = clusters.Diagnoses.Where(cluster => hasEnding || cluster.Value.OpenIncident is not null).ToDictionary();
        var interrupted = report.Status == "stopped" ? RestoreRun(report, stored) : null;
        if (interrupted is null)
        {
            RestartOpenIncidents(stored);
        }

        runs.Step(new RunInput.Restarted(interrupted), []);
        diagnosis.Stored = stored;
        observations.ObserveClusters();
    }

    /// <summary>Lets each open incident begin now, because the rest of its outage gets a run of its own.</summary>
    private void RestartOpenIncidents(Dictionary<string, ClusterDiagnosis> clusters)
    {
        foreach (var (name, cluster) in clusters.ToArray())
        {
            if (cluster.OpenIncident is { } incident)
            {
                clusters[name] = cluster with { Incident = incident with { BeganAt = Time.GetUtcNow(), ReadyBefore = null } };
            }
        }
    }

    private async Task<Report?> ReadNewestAsync(CancellationToken ct)
    {
        for (var attempt = 0; attempt < MaxAttempts; attempt++)
        {
            try
            {
                return await store.FindNewestAsync(ct);
            }
            catch (ApiAnswerException)
            {
                // The API server may still be starting.
                await Task.Delay(RetryInterval, Time, ct);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // The list of reports logs why their folder cannot be read.
                break;
            }
        }
        return null;
    }

    /// <returns>Null if the rest of the outage gets an incident and a run of its own.</returns>
    private InterruptedRun? RestoreRun(Report report, Dictionary<string, ClusterDiagnosis> clusters)
    {
        var stored = report.Seconds;
        var pause = Time.GetUtcNow() - report.EndedAt;
        // If the clock was set back meanwhile, the new seconds would overwrite the stored ones.
        var isRecent = pause < MaxPause && pause >= -TimeSpan.FromSeconds(SecondLog.MaxDrift);
        var hasEverySecond = stored.Step == 1;
        var hasSameSiteOrder = stored.Sites.Select(site => site.Site).SequenceEqual(tallies.All.Select(tally => tally.Site));
        // Everybody may read a run that goes on.
        if (!isRecent || !hasEverySecond || !hasSameSiteOrder || report.IsPrivate)
        {
            return null;
        }

        seconds.Restore(stored.At.Select((at, i) => new Second(at, [.. stored.Sites.Select(site => site.Row(i))])));
        foreach (var tally in tallies.All)
        {
            var response = report.Events.LastOrDefault(change => change.Kind == EventKind.Attendees && change.Cluster == tally.Site);
            tally.Resume(wasFailing: response is { Value: not "200" });
        }

        var times = report.Sites.Where(site => site.Times.BrokenAt is not null)
            .ToImmutableSortedDictionary(site => site.Site, site => site.Times);
        var run = new Run(report.Id, report.BeganAt, report.Cause, report.By, FirstEvent: 0, times)
        {
            Hurt = true,
            CauseLabel = report.CauseLabel,
            OpenedAt = Time.GetUtcNow(),
        };
        return new(run, [.. clusters.Keys.Where(name => clusters[name].OpenIncident is not null)], report);
    }
}
