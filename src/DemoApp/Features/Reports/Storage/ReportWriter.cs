using System.Collections.Immutable;
using System.Threading.Channels;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Platform;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// Saves each run's report when the run ends, and periodically before that, so that a crash loses little. Among replicas, the leader of the
/// <see cref="SharedRun"/> saves it, and the others read what it has saved.
/// </summary>
internal sealed partial class ReportWriter(
    RunBook runs, ReportBuilder builder, IReportKeeper store, ReplicaRegistry replicas, TimeProvider time, ILogger<ReportWriter> logger)
    : BackgroundService
{
    private const int MaxRecent = 3;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxSaveInterval = TimeSpan.FromMinutes(1);

    /// <summary>A share stays published for as long as its report can change.</summary>
    private static readonly TimeSpan ShareTime = TimeSpan.FromMinutes(5);

    private readonly Channel<bool> wakes = Channel.CreateBounded<bool>(1);
    private readonly HashSet<string> failing = [];
    private volatile ImmutableList<EndedRun> recent = [];
    private DateTimeOffset nextSave;

    /// <summary>
    /// The reports of the last runs that ended here, the newest first. One that waits for other replicas is still running.
    /// </summary>
    public IEnumerable<Report> Recent => recent.Select(run => run.Final
        ?? replicas.Find(run.Share).Merge(run.Own with { Status = "running", EndedAt = null, Ended = null, EndReason = null }));

    public bool IsWaitingForReplicas => recent.Any(run => run.Final is null);

    /// <summary>Builds the current run's report, with what the other replicas have shared so far.</summary>
    public Report BuildCurrent(RunPage page) =>
        replicas.IsSharing ? replicas.Find(builder.BuildShare(page, null)).Merge(builder.Build(page, null)) : builder.Build(page, null);

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        runs.Ended += OnEnded;
        return base.StartAsync(cancellationToken);
    }

    /// <summary>Ends the current run and saves what was observed so far.</summary>
    public override async Task StopAsync(CancellationToken cancellationToken)
    {
        await base.StopAsync(cancellationToken);
        runs.Stop(time.GetUtcNow());
        runs.Ended -= OnEnded;
        await SyncAsync(isStopping: true, cancellationToken);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            // An aborted write could arrive after the final one.
            await SyncAsync(isStopping: false, CancellationToken.None);
            using var poll = new LinkedTimeout(IsWaitingForReplicas ? PollInterval / 4 : PollInterval, time, stoppingToken);
            await ((Task)wakes.Reader.ReadAsync(poll.Token).AsTask()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private void OnEnded(RunPage page, RunEnd end)
    {
        var run = new EndedRun(builder.Build(page, end), builder.BuildShare(page, end));
        run.Final = replicas.Find(run.Share).IsAlone ? run.Own : null;
        recent = [run, .. recent.Take(MaxRecent - 1)];
        wakes.Writer.TryWrite(true);
    }

    private async Task SyncAsync(bool isStopping, CancellationToken ct)
    {
        // The current run is read first, so that a run which ends meanwhile is saved as ended last.
        var page = runs.Current is { Run.Hurt: true } current ? current : null;
        if (page is not null)
        {
            await TryAsync($"report {page.Run.Id}", () => SaveCurrentAsync(page, ct));
        }
        foreach (var run in recent.Reverse())
        {
            await TryAsync($"report {run.Own.Id}", () => SaveEndedAsync(run, isStopping, ct));
        }
        if (replicas.IsSharing)
        {
            await TryAsync("this replica's share of the reports", () => replicas.PublishAsync(ListShares(), isStopping, ct));
        }
    }

    private RunShare[] ListShares()
    {
        RunShare[] open = runs.Current is { Run.Hurt: true } page ? [builder.BuildShare(page, null)] : [];
        var ended = recent.Select(run => run.Share).Where(share => time.GetUtcNow() - share.EndedAt < ShareTime);
        return [.. ended.UnionBy(open, share => share.Id)];
    }

    /// <summary>Saves the run as interrupted, which is correct if the program stops before the next save.</summary>
    private async Task SaveCurrentAsync(RunPage page, CancellationToken ct)
    {
        var (now, shared) = (time.GetUtcNow(), replicas.Find(builder.BuildShare(page, null)));
        runs.Rename(page.Run.Id, shared.Id);
        var isDue = now >= nextSave || nextSave - now > MaxSaveInterval;
        if (isDue && replicas.KnowsPeers && shared is { IsAgreed: true, IsLeader: true, SavedByPeerAt: null })
        {
            // A long run is saved less often, because its report is larger and its last seconds matter less.
            var pause = (now - page.Run.BeganAt) / 60;
            nextSave = now + (pause < MaxSaveInterval ? pause : MaxSaveInterval);
            await store.KeepAsync(shared.Merge(builder.Build(page, new(page.Run, now, EndReason.Interrupted))), ct);
        }
    }

    private async Task SaveEndedAsync(EndedRun run, bool isStopping, CancellationToken ct)
    {
        var shared = replicas.Find(run.Share);
        // A leader whose run lasted longer has the whole outage, so it saves its own report once.
        var hasMore = run.Final is null && shared.IsLeader && shared.SavedByPeerAt < run.Own.EndedAt;
        if (shared.SavedByPeerAt > run.StoredAt && !hasMore && await store.FindAsync(shared.Id, ct) is { Status: "ended" } saved)
        {
            (run.Final, run.Stored, run.StoredAt) = (saved, saved, shared.SavedByPeerAt.Value);
        }
        else if (run.Final is null && (shared.ShouldEnd || (isStopping && shared.IsLeader)))
        {
            run.Final = shared.Merge(run.Own);
        }
        else if (run == recent[0] && run.Final is not null && shared.IsLeader)
        {
            // Applications may reconnect after the run has ended.
            run.Final = builder.Follow(run.Final) ?? run.Final;
        }

        if (run.Final is { } report && !ReferenceEquals(report, run.Stored))
        {
            await store.KeepAsync(report, ct);
            (run.Stored, run.StoredAt) = (report, time.GetUtcNow());
            run.Share = run.Share with { SavedAt = report.Status == "ended" ? run.StoredAt : null };
        }
    }

    /// <summary>No error ends the saving. It is repeated, so a failure is logged only the first time.</summary>
    private async Task TryAsync(string what, Func<Task> save)
    {
        try
        {
            await save();
            failing.Remove(what);
        }
        catch (Exception e)
        {
            if (failing.Add(what))
            {
                Log.NotKept(logger, what, e.Message);
            }
        }
    }

    /// <param name="own">The report as this replica alone has recorded it.</param>
    private sealed class EndedRun(Report own, RunShare share)
    {
        public Report Own => own;

        public RunShare Share { get; set; } = share;

        /// <summary>Null while it waits for other replicas.</summary>
        public Report? Final { get; set; }

        public Report? Stored { get; set; }

        public DateTimeOffset StoredAt { get; set; }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save {What}: {Why}")]
        public static partial void NotKept(ILogger logger, string what, string why);
    }
}
