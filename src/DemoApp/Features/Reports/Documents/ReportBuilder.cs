using System.Collections.Immutable;
using DemoApp.Features.Audience;
using DemoApp.Features.Operations;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Requests;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Reports.Seconds;
using DemoApp.Redis.Applications;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Puts a run's record together from what is remembered. Asks no cluster and no database.</summary>
internal sealed class ReportBuilder(
    EventLog log, SecondLog seconds, RequestTallies tallies, OperationLog operations, AudienceView audience,
    ApplicationRegistry applications, TimeProvider time, ReportOptions options)
{
    /// <summary>Seconds before the break that are shown too: what it was like.</summary>
    private const int Before = 15;

    public Report Build(RunPage page, RunEnd? end)
    {
        var run = end?.Run ?? page.Run;
        var until = end?.At ?? time.GetUtcNow();
        var began = run.BeganAt.ToUnixTimeSeconds();
        var rows = seconds.Between(began - Before - 1, until.ToUnixTimeSeconds());
        ImmutableArray<string> names = [.. tallies.All.Select(tally => tally.Site)];
        return new(
            run.Id, options.Mode, end is null ? "running" : end.How is RunBook.Stopped or RunBook.Interrupted ? "stopped" : "ended",
            run.BeganAt, end?.At, end?.How, run.Cause, run.By,
            [.. names.Select((name, n) => SiteOf(name, run, [.. rows.Where(row => row.At >= began).Select(row => row.Sites[n].Requests)],
            page.Latencies[n]))],
            WritesSince(page.WritesBefore),
            [.. operations.Current.Reverse().Where(o => o.StartedAt >= run.BeganAt && o.StartedAt <= until).Select(o =>
                new OperationReport(o.Id, o.Kind, o.Status, o.Clusters, o.By, o.StartedAt, o.FinishedAt))],
            page.Start, [.. log.After(run.FirstEvent).Where(e => e.At <= until)], SecondColumns.Of(names, rows))
        {
            Applications = ReportApplications.Of(applications.Current, run.BeganAt, until),
        };
    }

    /// <inheritdoc cref="ReportApplications.Follow"/>
    public Report? Follow(Report ended) => ReportApplications.Follow(ended, applications.Current, time.GetUtcNow());

    private static SiteReport SiteOf(string name, Run run, IEnumerable<RequestCounts> requests, LatencyHistogram latencies)
    {
        var marks = run.Sites.GetValueOrDefault(name) ?? new SiteMarks();
        return new(
            name, marks, SiteDurations.Of(marks), RequestsReport.Of(requests.Aggregate(default(RequestCounts), (sum, next) => sum + next)),
            latencies.Percentile(0.5), latencies.Percentile(0.99));
    }

    /// <returns>Null: no attendee wrote anything.</returns>
    private WritesReport? WritesSince(WriteCounts before)
    {
        var now = audience.Current.Writes;
        return now.Acknowledged == before.Acknowledged
            ? null
            : new(now.Acknowledged - before.Acknowledged, now.NotHere, Math.Max(0, now.Late - before.Late),
                Math.Max(0, now.Lost - before.Lost));
    }
}
