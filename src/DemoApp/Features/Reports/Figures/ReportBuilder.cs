using System.Collections.Immutable;
using DemoApp.Features.Applications;
using DemoApp.Features.Audience;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Features.Strategies;

namespace DemoApp.Features.Reports.Figures;

/// <summary>Puts a run's record together from what is remembered. Asks no cluster and no database.</summary>
internal sealed class ReportBuilder(
    EventLog log, SecondLog seconds, RequestTallies tallies, OperationLog operations, AudienceView audience,
    ApplicationRegistry applications, TimeProvider time, ReportOptions options, OutageHistory? outages = null)
{
    /// <summary>Seconds before the break that are shown too: what it was like.</summary>
    private const int Before = 15;

    public Report Build(RunPage page, RunEnd? end)
    {
        var run = end?.Run ?? page.Run;
        var until = end?.At ?? time.GetUtcNow();
        var rows = RowsOf(run, end);
        var during = rows.Where(row => IsDuring(row, run)).ToArray();
        ImmutableArray<string> names = [.. tallies.All.Select(tally => tally.Site)];
        var own = operations.Current.Reverse().Where(operation => operation.StartedAt <= until && Belongs(operation, page, run)).ToArray();
        var (writesBefore, writes) = (WriteLedger.Count(page.WritesBefore), audience.Current.Writes);
        var report = new Report(
            run.Id, options.Mode, end is null ? "running" : end.Reason is EndReason.Stopped or EndReason.Interrupted ? "stopped" : "ended",
            run.BeganAt, end?.At, end?.How, run.Cause, run.By ?? own.LastOrDefault(run.IsCausedBy)?.By,
            [.. names.Select((name, n) => SiteOf(name, run, end, [.. during.Select(row => (row.At, row.Sites[n]))], page.Latencies[n]))],
            WritesBetween(writesBefore, writes),
            [.. own.Select(o => new OperationReport(o.Id, o.Kind, o.Status, o.Clusters, o.By, o.StartedAt, o.FinishedAt))],
            page.Start, [.. log.After(run.FirstEvent).Where(e => e.At <= until)], SecondColumns.Of(names, rows))
        {
            CauseLabel = run.CauseLabel ?? run.Cause,
            EndReason = end?.Reason,
            WriteCoverage = CoverageBetween(writesBefore, writes, CountChecked(run)),
            Lesson = FindLesson(run.BeganAt)?.Id,
            Applications = ApplicationFigures.Of(applications.Current, run.BeganAt, until),
        };
        report = report with { Waits = FindWaits(report, until, page.BeforeRestart?.Waits) };
        return page.BeforeRestart is { } earlier ? Join(earlier, WithUnseenChanges(earlier, report)) : report;
    }

    /// <summary>The waits are those of the cluster that the headline is about.</summary>
    private OutageWaits? FindWaits(Report report, DateTimeOffset until, OutageWaits? beforeRestart)
    {
        if (ReportFigures.Subjects(report) is not [{ Site: var site }, ..])
        {
            return null;
        }
        OutageWaits?[] measured = [beforeRestart, outages?.FindLongest(site, report.BeganAt, until)];
        return measured.Where(waits => waits?.Site == site).MaxBy(waits => waits!.Shop?.Requests);
    }

    /// <summary>Returns what this process has counted itself, without the seconds that it has restored.</summary>
    public RunShare BuildShare(RunPage page, RunEnd? end)
    {
        var run = page.Run;
        var rows = RowsOf(run, end).Where(row => row.ClosedAt is not null).ToArray();
        var sites = tallies.All.Select((tally, n) => new SiteShare(
            tally.Site, run.Sites.GetValueOrDefault(tally.Site) ?? new(), page.Latencies[n].Buckets,
            RequestCounts.Sum(rows.Where(row => IsDuring(row, run)).Select(row => row.Sites[n].Requests)),
            rows.Where(row => row.Sites[n].Requests.Total > 0).ToDictionary(row => row.At, row => row.Sites[n].Requests.ToArray())));
        var findings = log.After(run.FirstEvent).Where(change => change.Kind == EventKind.Finding);
        return new(run.Id, run.BeganAt, end?.At, [.. sites], page.WritesBefore.ToShared(), audience.Ledger.ToShared(), [.. findings])
        {
            WritesChecked = CountChecked(run),
        };
    }

    /// <summary>A check from before a database stopped cannot show what that has lost.</summary>
    private long CountChecked(Run run) => audience.CountChecked(since: run.Sites.Values.Max(marks => marks.StoppedAt) ?? run.BeganAt);

    /// <summary>The run's first requests may be in the row of an earlier second, which was still open.</summary>
    private static bool IsDuring(Second row, Run run) => row.At >= run.BeganAt.ToUnixTimeSeconds() || row.ClosedAt > run.BeganAt;

    private ImmutableArray<Second> RowsOf(Run run, RunEnd? end)
    {
        var until = end?.At ?? time.GetUtcNow();
        var isHealed = end is { Reason: EndReason.Healthy or EndReason.Reset or EndReason.NextBreak };
        var last = isHealed ? LastSecondAfter(until) : until.ToUnixTimeSeconds();
        var rows = seconds.Between(run.BeganAt.ToUnixTimeSeconds() - Before - 1, last);
        // An observed run begins with its first symptom, and requests that began just before may fail for the same reason.
        return run.By is null ? rows : [.. rows.Select(row => WithoutEarlierErrors(row, run))];
    }

    /// <summary>What began before the run's operation, and failed, belongs to the outage before.</summary>
    private static Second WithoutEarlierErrors(Second row, Run run) =>
        IsDuring(row, run) ? row with { Sites = [.. row.Sites.Select(site => site.WithoutErrorsBefore(run.BeganAt))] } : row;

    /// <summary>A run that continues after a restart keeps the operations that it had.</summary>
    private static bool Belongs(OperationView operation, RunPage page, Run run) =>
        run.Includes(operation) || page.BeforeRestart?.Operations.Any(earlier => earlier.Id == operation.Id) == true;

    /// <summary>The first observation after a restart is no event, so a flag that was cleared meanwhile would stay set.</summary>
    private Report WithUnseenChanges(Report earlier, Report later)
    {
        var (before, after) = (RecordedClusters.AtEndOf(earlier).Current, log.GetBaseline());
        var at = later.Events.FirstOrDefault(change => change.At > earlier.EndedAt)?.At ?? later.BeganAt;
        var unseen = before.SelectMany(cluster => ClusterEvents.Between(cluster, after[cluster.Name], at))
            .Where(change => !later.Events.Any(seen => (seen.Cluster, seen.Kind) == (change.Cluster, change.Kind)));
        return later with { Events = [.. unseen, .. later.Events] };
    }

    /// <summary>Adds what was recorded before a restart. The seconds of that time are already back in the log.</summary>
    internal static Report Join(Report earlier, Report later)
    {
        var stopped = earlier.EndedAt ?? earlier.BeganAt;
        TimelineEvent[] events =
        [
            .. earlier.Events,
            new(0, stopped, EventKind.Reach, null, "DemoApp stopped; nothing was recorded until it restarted"),
            // The log also has the stored operations, which the earlier events already cover.
            .. later.Events.Where(e => e.At > stopped),
        ];
        return later with
        {
            Events = [.. events.Select((e, i) => e with { Sequence = i + 1 })],
            Writes = (earlier.Writes, later.Writes) is ({ } a, { } b)
                ? b with
                {
                    Acknowledged = a.Acknowledged + b.Acknowledged,
                    Late = a.Late + b.Late,
                    Lost = a.Lost + b.Lost,
                    Total = a.Total + b.Total,
                    // The cookies still show the writes that were counted as lost before the restart.
                    Uncounted = Math.Max(0, (b.Uncounted ?? 0) - a.Lost),
                }
                : earlier.Writes ?? later.Writes,
            WriteCoverage = (earlier.WriteCoverage, later.WriteCoverage) is ({ } first, { } second)
                ? new(first.Total + second.Total, first.Checked + second.Checked)
                : earlier.WriteCoverage ?? later.WriteCoverage,
            Sites =
            [
                .. later.Sites.Zip(
                    earlier.Sites, (now, then) => now.P50Ms is null ? now with { P50Ms = then.P50Ms, P99Ms = then.P99Ms } : now),
            ],
        };
    }

    /// <inheritdoc cref="ApplicationFigures.Follow"/>
    public Report? Follow(Report ended) => ApplicationFigures.Follow(ended, applications.Current, time.GetUtcNow());

    /// <summary>The visitor's result is recorded a few seconds late, so a report that ended at the repair would end on an error.</summary>
    private long LastSecondAfter(DateTimeOffset repaired)
    {
        var (earliest, latest) = ((repaired + RunMachine.Hold).ToUnixTimeSeconds(), (repaired + RunMachine.Apart).ToUnixTimeSeconds());
        return seconds.Between(earliest - 1, latest).Where(row => !row.IsShopFailing).Select(row => row.At).FirstOrDefault(latest);
    }

    private LessonView? FindLesson(DateTimeOffset at) => operations.Current
        .FirstOrDefault(operation => operation.Lesson is not null && operation.StartedAt <= at && (operation.FinishedAt ?? at) >= at)
        ?.Lesson;

    private static SiteReport SiteOf(string name, Run run, RunEnd? end, (long At, SiteSecond Second)[] rows, LatencyHistogram latencies)
    {
        var marks = run.Sites.GetValueOrDefault(name) ?? new SiteMarks();
        var requests = RequestsReport.Of(RequestCounts.Sum(rows.Select(row => row.Second.Requests)));
        // The visit of an earlier second may have failed before the run began.
        var visits = rows.Where(row => row.At >= run.BeganAt.ToUnixTimeSeconds()).Select(row => (row.At, row.Second.Visit));
        return new(name, marks, SiteDurations.Of(marks), requests, latencies.Percentile(0.5), latencies.Percentile(0.99))
        {
            Visitor = VisitorReport.From(visits, run.BeganAt, end?.At),
        };
    }

    /// <returns>Null if no attendee wrote anything, and no earlier write went missing.</returns>
    internal static WritesReport? WritesBetween(WriteCounts before, WriteCounts now)
    {
        var (acknowledged, lost) = (now.Acknowledged - before.Acknowledged, Math.Max(0, now.Lost - before.Lost));
        var uncounted = Math.Max(0, now.Uncounted - before.Uncounted);
        if (acknowledged == 0 && lost == 0 && uncounted == 0 && now.NotHere <= before.NotHere)
        {
            return null;
        }

        var total = CountAtRisk(before, now);
        return new(acknowledged, now.NotHere, Math.Max(0, now.Late - before.Late), lost) { Total = total, Uncounted = uncounted };
    }

    /// <returns>Null if there was no write to check.</returns>
    internal static WriteCoverage? CoverageBetween(WriteCounts before, WriteCounts now, long checkedWrites) =>
        CountAtRisk(before, now) is > 0 and var total ? new(total, checkedWrites) : null;

    /// <summary>A write that was lost before the run, and has stayed so, was no longer there to lose.</summary>
    private static long CountAtRisk(WriteCounts before, WriteCounts now) => now.Acknowledged - Math.Min(before.Lost, now.Lost);
}
