using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Features.Workshop;
using DemoApp.Platform.Background;

namespace DemoApp.Features.Reports.Storage;

/// <summary>Copies the figures of a team's outage from its report into the team's progress.</summary>
internal sealed class TeamFigures(ProgressStore progress, RunBook runs, ReportShelf reports, TimeProvider time, ILogger<TeamFigures> logger)
    : LoopService(time, logger)
{
    protected override async Task RunAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromSeconds(1), Time);
        while (progress.IsTeam && await timer.WaitForNextTickAsync(stoppingToken))
        {
            await MeasureAsync(stoppingToken);
        }
    }

    private static OutageFigures ReadFigures(Report report, OutageRecord outage)
    {
        var began = outage.BeganAt.ToUnixTimeMilliseconds() / 1000.0;
        var bands =
            from site in report.Bands ?? []
            where site.Site == outage.Cluster
            from span in site.Shop
            where span.To > began
            select new OutageBand(span.State, Math.Round(Math.Max(0, span.From - began), 1), Math.Round(span.To - began, 1));
        var downtime = report.Sites.Where(site => site.Site == outage.Cluster).Max(site => ReportFigures.Downtime(report, site));
        return new(report.Id, downtime, [.. bands]);
    }

    private async Task MeasureAsync(CancellationToken ct)
    {
        if (progress.Record is not { Outage: { IsMeasured: false } outage } before || outage != before.Result)
        {
            return;
        }

        var isRunning = outage.Status == TeamOutageStatus.Running;
        var id = (isRunning ? runs.Current?.Run.Id : null) ?? outage.Figures?.Report;
        // A drill that begins at once becomes a part of the outage's run.
        var report = id is null || before.IsDrilling ? null : await reports.FindAsync(id, ct);
        var figures = report is null ? outage.Figures : ReadFigures(report, outage);
        var isMeasured = !isRunning && report is not { Status: "running" };
        progress.Update(record => record.Outage is { IsMeasured: false } open && open.BeganAt == outage.BeganAt
            ? record with { Outage = open with { Figures = figures, IsMeasured = isMeasured } }
            : record);
    }
}
