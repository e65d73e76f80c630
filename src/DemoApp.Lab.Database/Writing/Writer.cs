using DemoApp.Lab.Database.Files;
using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>
/// The one writer of a site. All that waits is taken as one batch: run on the primary, written to the log of every live node with one
/// call each, and only then answered. So what was acknowledged is on every live volume with room, whatever happens next. A batch that finds
/// room nowhere is undone.
/// </summary>
internal sealed partial class Writer : IDisposable
{
    /// <summary>
    /// Commands of a batch, as long as jobs are small. The first waits for the last; and while one half of the clients is worked for, the
    /// other half reads its answers and asks anew.
    /// </summary>
    private const int Most = 256;

    private readonly WriteQueue waiting;
    private readonly List<WriteJob> jobs = [];
    private readonly List<Action> after = [];
    private readonly LargeWriteScheduler large;
    private readonly Commit commit;
    private readonly ILogger logger;
    private readonly Action<Exception> failed;
    private bool ended;
    private long logBytes;

    /// <param name="primary">Driven by this writer alone.</param>
    /// <param name="volume">The one that the state was read from.</param>
    /// <param name="disk">Told whether writes can be saved.</param>
    /// <param name="failed">Told when the writer ends by itself: nothing is answered after that.</param>
    /// <param name="time">The clock.</param>
    /// <param name="logger">For why it ended.</param>
    public Writer(Primary primary, Volume volume, DiskState disk, Action<Exception> failed, TimeProvider time, ILogger logger)
    {
        (Primary, Disk, this.failed, this.logger) = (primary, disk, failed, logger);
        commit = new Commit(new LiveVolumes(primary.Replica, disk, time), volume, primary.Records);
        waiting = new WriteQueue(Work);
        large = new LargeWriteScheduler(primary, Volumes, waiting.Add);
        Outgoing.Start(primary.Replica.Context.Contiguous[primary.Replica.Self]);
    }

    public Primary Primary { get; }

    public DiskState Disk { get; }

    public OutgoingLog Outgoing => commit.Outgoing;

    /// <summary>Only for code that runs by <see cref="AskAsync{T}"/>.</summary>
    public LiveVolumes Volumes => commit.Volumes;

    /// <summary>The size of the log since the last snapshot, as of the last batch. Any thread may read it.</summary>
    public long LogBytes => Volatile.Read(ref logBytes);

    public LogBuilder Records => commit.Records;

    public AfterCommit AfterCommit { get; } = new();

    public void Add(WriteJob job) => waiting.Add(job);

    /// <summary>Runs a job that only reads on the calling thread, which saves two thread switches.</summary>
    /// <returns>False if the writer is busy. The job must then be added.</returns>
    public bool TryRead(WriteJob job)
    {
        if (!waiting.IsEmpty || !Monitor.TryEnter(jobs))
        {
            return false;
        }

        try
        {
            // Serving a blocked client is a write, which only a batch may do.
            if (ended || Primary.Blocked.HasWrittenKeys)
            {
                return false;
            }

            Primary.BeginBatch();
            Primary.Execute(job);
            Primary.EndBatch();
            return true;
        }
        finally
        {
            Monitor.Exit(jobs);
        }
    }

    /// <summary>Does something with the state, between batches. What it adds to the log is on disk when the call returns.</summary>
    /// <param name="ask">What to do.</param>
    /// <param name="staged">A value of what it adds that is on the disks already.</param>
    public Task<T> AskAsync<T>(Func<Primary, T> ask, StagedValue? staged = null)
    {
        var question = new Question<T>(ask) { Staged = staged };
        waiting.Add(question);
        return question.Task;
    }

    /// <inheritdoc cref="AskAsync{T}"/>
    public Task AskAsync(Action<Primary> ask, StagedValue? staged = null) => AskAsync(primary =>
    {
        ask(primary);
        return true;
    }, staged);

    /// <summary>Nothing that waits or comes is answered any more.</summary>
    public void Dispose()
    {
        Primary.Scripts.Cancellation.Abort();
        lock (jobs)
        {
            ended = true;
            Fail(new ObjectDisposedException(nameof(Writer)));
            Primary.Dispose();
        }
    }

    private void Work()
    {
        lock (jobs)
        {
            Batch();
        }
    }

    private void Batch()
    {
        while (!waiting.IsEmpty)
        {
            if (ended)
            {
                Fail(new ObjectDisposedException(nameof(Writer)));
                return;
            }

            var question = waiting.Dequeue(jobs, Most, large);
            try
            {
                Volumes.ProbeIfDue(Records.Tail);
                Primary.Limits.DiskRefusal = Disk.Refusal;
                if (jobs.Count > 0)
                {
                    RunJobs();
                }

                if (question is not null)
                {
                    Ask(question);
                }
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                ended = true;
                Log.Stopped(logger, e);
                Fail(e);
                failed(e);
                return;
            }

            Answer();
        }
    }

    private void RunJobs()
    {
        AfterCommit.BeginBatch();
        Primary.BeginBatch();
        foreach (var job in jobs)
        {
            Primary.Execute(job);
        }

        if (CommitBatch(null) is { } failure)
        {
            jobs.ForEach(job => Primary.Refuse(job, DiskState.FormatRefusal(failure)));
        }

        AfterCommit.EndBatch();
    }

    private void Ask(IQuestion question)
    {
        using var staged = question.Staged;
        Primary.BeginBatch();
        var done = question.Answer(Primary);
        after.Add(CommitBatch(staged) is { } failure ? () => question.Fail(new DiskFullException(failure)) : done);
    }

    /// <returns>Null if the batch is on disk. Otherwise the error; the batch is then rolled back.</returns>
    private Exception? CommitBatch(StagedValue? staged)
    {
        Primary.EndBatch();
        var failure = commit.Run(staged);
        if (failure is not null)
        {
            Primary.RollBack(Volumes.Directory);
            commit.GiveUp();
        }

        Volatile.Write(ref logBytes, Volumes.LogBytes);
        Primary.Blocked.Notify(failure is null ? null : DiskState.FormatRefusal(failure));
        return failure;
    }

    private void Answer()
    {
        Answers.Give(jobs);
        foreach (var done in after)
        {
            done();
        }

        jobs.Clear();
        after.Clear();
    }

    private void Fail(Exception e)
    {
        waiting.Fail(e);
        foreach (var job in jobs)
        {
            job.Fail(e);
        }

        jobs.Clear();
        after.Clear();
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Critical, Message = "The database writer stopped")]
        public static partial void Stopped(ILogger logger, Exception e);
    }
}
