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

    /// <param name="primary">Driven by this writer alone.</param>
    /// <param name="volume">The one that the state was read from.</param>
    /// <param name="disk">Told whether writes can be saved.</param>
    /// <param name="failed">Told when the writer ends by itself: nothing is answered after that.</param>
    /// <param name="time">The clock.</param>
    /// <param name="logger">For why it ended.</param>
    public Writer(Primary primary, Volume volume, DiskState disk, Action<Exception> failed, TimeProvider time, ILogger logger)
    {
        (Primary, Disk, this.failed, this.logger) = (primary, disk, failed, logger);
        commit = new Commit(new LiveVolumes(primary.Replica, disk, time), volume);
        waiting = new WriteQueue(Work);
        large = new LargeWriteScheduler(primary, Volumes, Records, waiting.Add, logger);
        primary.Replica.Written = Keys.MarkWritten;
        Outgoing.Start(primary.Replica.Context.Contiguous[primary.Replica.Self]);
    }

    public Primary Primary { get; }

    public DiskState Disk { get; }

    public OutgoingLog Outgoing => commit.Outgoing;

    /// <summary>Only for code that runs by <see cref="AskAsync{T}"/>.</summary>
    public LiveVolumes Volumes => commit.Volumes;

    public LogBuilder Records => commit.Records;

    /// <summary>For those who wait for something in a key.</summary>
    public KeySignal Keys { get; } = new();

    public void Add(WriteJob job) => waiting.Add(job);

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
    public Task AskAsync(Action<Primary> ask) => AskAsync(primary =>
    {
        ask(primary);
        return true;
    });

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
                    Primary.Execute(jobs, Records);
                }

                if (commit.Run() is { } failure)
                {
                    Undo();
                    jobs.ForEach(job => job.Refuse(DiskState.FormatRefusal(failure)));
                }

                if (question is not null)
                {
                    Ask(question);
                }

                large.StartPending();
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

    private void Ask(IQuestion question)
    {
        using var staged = question.Staged;
        var done = question.Answer(Primary);
        if (commit.Run(staged) is { } failure)
        {
            Undo();
            after.Add(() => question.Fail(new DiskFullException(failure)));
        }
        else
        {
            after.Add(done);
        }

        if (question is LargeWrite write)
        {
            large.Complete(write);
        }
    }

    /// <summary>What was done and is on no disk must not be seen: whoever did it is told that it did not happen.</summary>
    private void Undo()
    {
        Primary.Return(Volumes.Directory, Records);
        commit.GiveUp();
    }

    private void Answer()
    {
        Keys.NotifyWaiters();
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
        foreach (var job in jobs.Concat(large.Drain()))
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
