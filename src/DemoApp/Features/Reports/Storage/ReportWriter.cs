using System.Threading.Channels;
using DemoApp.Features.Live;
using DemoApp.Features.Reports.Figures;
using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Runs;
using DemoApp.Kubernetes;
using DemoApp.Platform;
using DemoApp.Platform.Background;

namespace DemoApp.Features.Reports.Storage;

/// <summary>
/// Saves each run's report when the run ends, and periodically before that, so that a crash loses little. Among replicas, the leader of the
/// <see cref="SharedRun"/> saves it, and the others read what it has saved.
/// </summary>
internal sealed partial class ReportWriter(
    RunBook runs, ReportBuilder builder, ReportStore store, ReplicaRegistry replicas, EndedRuns ended, TimeProvider time,
    ILogger<ReportWriter> logger) : LoopService(time, logger)
{
    private const int MaxRecent = 3;
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxSaveInterval = TimeSpan.FromMinutes(1);

    /// <summary>A share stays published for as long as its report can change.</summary>
    private static readonly TimeSpan ShareTime = TimeSpan.FromMinutes(5);

    private readonly Channel<bool> wakes = Channel.CreateBounded<bool>(1);
    private readonly RepeatedProblems problems = new();
    private readonly Dictionary<string, (TimeSpan Pause, long FailedAt)> retries = [];
    private ImmutableList<EndedRun> recent = [];
    private DateTimeOffset nextSave;

    /// <summary>The reports of the last runs that ended in this replica, the newest first.</summary>
    public IEnumerable<Report> Recent => recent.Select(ReportOf);

    public bool IsWaitingForReplicas => recent.Any(run => run.State == SaveState.Waiting);

    /// <summary>Builds the current run's report, with what the other replicas have shared so far.</summary>
    public Report BuildCurrent(RunPage page)
    {
        if (!replicas.IsSharing)
        {
            return builder.Build(page, end: null);
        }

        var shared = replicas.Find(builder.BuildShare(page, end: null));
        return shared.Merge(builder.Build(page, end: null));
    }

    public override Task StartAsync(CancellationToken cancellationToken)
    {
        runs.Ended += OnEnded;
        replicas.FollowRoom();
        return base.StartAsync(cancellationToken);
    }

    /// <summary>Ends the current run at a shutdown, and saves what was observed so far.</summary>
    public async Task FinishAsync(CancellationToken cancellationToken)
    {
        await StopAsync(cancellationToken);
        runs.Stop(Time.GetUtcNow());
        runs.Ended -= OnEnded;
        retries.Clear();
        await SyncAsync(isStopping: true, cancellationToken);
    }

    protected override async Task RunAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested)
        {
            // An aborted write could arrive after the final one.
            await SyncAsync(isStopping: false, CancellationToken.None);
            using var poll = new LinkedTimeout(IsWaitingForReplicas ? PollInterval / 4 : PollInterval, Time, stoppingToken);
            Task runEnded = wakes.Reader.ReadAsync(poll.Token).AsTask();
            await runEnded.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (runEnded.IsCompletedSuccessfully)
            {
                retries.Clear();
            }
        }
    }

    /// <summary>A run that waits for other replicas is shown as still running.</summary>
    private Report ReportOf(EndedRun run)
    {
        if (run.State != SaveState.Waiting)
        {
            return run.Report;
        }

        var running = run.Report with { Status = "running", EndedAt = null, Ended = null, EndReason = null };
        return replicas.Find(run.Share).Merge(running);
    }

    private void OnEnded(RunPage page, RunEnd end)
    {
        if (TryBuild(page.Run.Id, () => BuildEnded(page, end)) is not { } run)
        {
            return;
        }
        ImmutableInterlocked.Update(ref recent, all => [run, .. all.Take(MaxRecent - 1)]);
        ended.Add(run.Report.Id, run.Share.BeganAt, run.Report.EndedAt);
        wakes.Writer.TryWrite(true);
    }

    private EndedRun BuildEnded(RunPage page, RunEnd end)
    {
        var run = new EndedRun(builder.Build(page, end), builder.BuildShare(page, end)) { OpenedAt = page.Run.OpenedAt };
        var shared = replicas.Find(run.Share);
        return shared.IsAlone ? run.WithUnsaved(shared.Merge(run.Report)) : run;
    }

    /// <returns>Null if it throws. The run is then given up, because the same data would fail again.</returns>
    private T? TryBuild<T>(string id, Func<T> build) where T : class
    {
        T? built = null;
        if (!Boundary.Run("building a report", () => built = build()))
        {
            Log.GivenUp(Logger, id);
        }
        return built;
    }

    private async Task SyncAsync(bool isStopping, CancellationToken ct)
    {
        // The current run is read first, so that a run which ends meanwhile is saved as ended last.
        if (runs.Current is { Run.Hurt: true } page)
        {
            await SaveWithBackoffAsync($"report {page.Run.Id}", () => SaveCurrentAsync(page, ct));
        }
        foreach (var run in recent.Reverse())
        {
            await SaveWithBackoffAsync($"report {run.Share.Id}", () => SaveEndedAsync(run, isStopping, ct));
        }
        if (replicas.IsSharing)
        {
            await SaveWithBackoffAsync("this replica's share of the reports", () => replicas.PublishAsync(ListShares(), isStopping, ct));
        }
    }

    private RunShare[] ListShares()
    {
        RunShare[] open = runs.Current is { Run.Hurt: true } page ? [builder.BuildShare(page, end: null)] : [];
        var shares = recent.Select(run => run.Share).Where(share => Time.GetUtcNow() - share.EndedAt < ShareTime);
        return [.. shares.UnionBy(open, share => share.Id)];
    }

    /// <summary>Saves the run as interrupted, which is correct if the program stops before the next save.</summary>
    private async Task SaveCurrentAsync(RunPage page, CancellationToken ct)
    {
        var now = Time.GetUtcNow();
        var shared = replicas.Find(builder.BuildShare(page, end: null));
        runs.Rename(page.Run.Id, shared.Id);
        var wasClockSetBack = nextSave - now > MaxSaveInterval;
        if (now < nextSave && !wasClockSetBack)
        {
            return;
        }

        if (replicas.KnowsPeers && shared is { IsAgreed: true, IsLeader: true, SavedByPeerAt: null })
        {
            var interrupted = builder.Build(page, new RunEnd(page.Run, now, EndReason.Interrupted));
            await SaveAsync(shared.Merge(interrupted), page.Run.OpenedAt, ct);
            // A long run is saved less often, because its report is larger and its last seconds matter less.
            var pause = (now - page.Run.BeganAt) / 60;
            nextSave = now + (pause < MaxSaveInterval ? pause : MaxSaveInterval);
        }
    }

    private async Task SaveEndedAsync(EndedRun run, bool isStopping, CancellationToken ct)
    {
        var shared = replicas.Find(run.Share);
        if (run.ChooseStep(shared, isStopping) == SaveStep.Adopt && await store.FindAsync(shared.Id, ct) is { Status: "ended" } saved)
        {
            Replace(run.WithAdopted(saved, shared.SavedByPeerAt!.Value));
            return;
        }

        var step = run.ChooseStep(shared, isStopping, canAdopt: false);
        var report = step switch
        {
            SaveStep.Complete => TryBuild(run.Share.Id, () => shared.Merge(run.Report)),
            SaveStep.Save => run.Report,
            // The applications' figures are those of the last outage.
            SaveStep.Follow when run.Share.Id == recent[0].Share.Id => builder.Follow(run.Report),
            _ => null,
        };
        if (report is not null)
        {
            // Viewers get the report even if the store fails.
            var unsaved = run.WithUnsaved(report);
            Replace(unsaved);
            var alreadyStored = await SaveAsync(report, run.OpenedAt, ct);
            var now = Time.GetUtcNow();
            Replace(alreadyStored is null ? unsaved.AsSaved(now) : unsaved.WithAdopted(alreadyStored, now));
        }
        else if (step == SaveStep.Complete)
        {
            // The report cannot be built. The run is dropped, because lessons would otherwise wait for it for ever.
            ImmutableInterlocked.Update(ref recent, all => all.RemoveAll(other => other.Share.BeganAt == run.Share.BeganAt));
        }
    }

    /// <summary>Saves the report, unless its run had already ended when this replica opened it.</summary>
    /// <returns>The finished report that stays in the store; null if this one was saved.</returns>
    private async Task<Report?> SaveAsync(Report report, DateTimeOffset openedAt, CancellationToken ct)
    {
        // No run ends sooner than this, so one that was opened in time needs no read.
        var wasOpenedLate = openedAt - report.BeganAt >= RunMachine.Hold;
        if (wasOpenedLate && await store.FindAsync(report.Id, ct) is { Status: "ended" } stored && stored.EndedAt <= openedAt)
        {
            return stored;
        }

        await store.SaveAsync(report, ct);
        return null;
    }

    private void Replace(EndedRun next)
    {
        ImmutableInterlocked.Update(ref recent, all => all.ConvertAll(run => run.Share.BeganAt == next.Share.BeganAt ? next : run));
        ended.Add(next.Report.Id, next.Share.BeganAt, next.Report.EndedAt);
    }

    /// <summary>Every poll repeats the saving. After an error of the store, it is skipped until its backoff is over.</summary>
    private async Task SaveWithBackoffAsync(string what, Func<Task> save)
    {
        if (retries.TryGetValue(what, out var last) && Time.GetElapsedTime(last.FailedAt) < last.Pause)
        {
            return;
        }

        try
        {
            await save();
            retries.Remove(what);
            problems.Clear(what);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ApiAnswerException or OperationCanceledException)
        {
            var result = e is ApiAnswerException refusal ? refusal.Result : AttemptResult.Failed;
            retries[what] = (result.NextPause(last.Pause), Time.GetTimestamp());
            problems.LogOnce(what, () => Log.NotKept(Logger, what, e.Message));
        }
        catch (Exception e)
        {
            Boundary.Report($"saving {what}", e);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Warning, Message = "Could not save {What}: {Why}")]
        public static partial void NotKept(ILogger logger, string what, string why);

        [LoggerMessage(Level = LogLevel.Error, Message = "Gave up report {Id}, which cannot be built. The next outage gets its own report")]
        public static partial void GivenUp(ILogger logger, string id);
    }
}
