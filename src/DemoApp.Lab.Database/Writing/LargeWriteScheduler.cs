using Microsoft.Extensions.Logging;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Moves large writes to the background, and defers other jobs on their keys until they finish. Only the writer uses it.</summary>
/// <param name="enqueue">Adds a job or a finished <see cref="LargeWrite"/> to the writer's queue.</param>
internal sealed class LargeWriteScheduler(Primary primary, LiveVolumes volumes, LogBuilder log, Action<object> enqueue, ILogger logger)
{
    private readonly List<WriteJob> pending = [];
    private readonly KeyLocks locks = new();
    private Task lastTask = Task.CompletedTask;

    /// <returns>True if the scheduler took the job, because it is large or names a locked key.</returns>
    public bool TryDefer(WriteJob job)
    {
        if (locks.TryDefer(job))
        {
            return true;
        }

        if (job.IsInTurn || !LargeWrite.IsLarge(job, primary))
        {
            return false;
        }

        // Later jobs on this key wait from now on; earlier ones finish before StartPending.
        locks.Acquire(GetKey(job));
        pending.Add(job);
        return true;
    }

    /// <summary>Starts the pending writes. They run one after another, because each needs much memory.</summary>
    public void StartPending()
    {
        foreach (var job in pending)
        {
            if (LargeWrite.TryCreate(job, primary, log, logger) is { } write)
            {
                var targets = volumes.Current.ToArray();
                lastTask = lastTask.ContinueWith(_ =>
                {
                    write.Run(targets);
                    enqueue(write);
                }, TaskScheduler.Default);
            }
            else
            {
                job.IsInTurn = true;
                enqueue(job);
                Release(GetKey(job));
            }
        }

        pending.Clear();
    }

    /// <summary>Requeues the jobs that waited for the write's key.</summary>
    public void Complete(LargeWrite write) => Release(write.Key);

    /// <summary>Removes and returns all pending and deferred jobs, so that the writer can fail them.</summary>
    public IReadOnlyList<WriteJob> Drain()
    {
        WriteJob[] all = [.. pending, .. locks.Clear()];
        pending.Clear();
        return all;
    }

    private static byte[] GetKey(WriteJob job) => job.Commands[0].Args[1];

    private void Release(byte[] key)
    {
        foreach (var job in locks.Release(key))
        {
            enqueue(job);
        }
    }
}
