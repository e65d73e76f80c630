using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Locks the keys of large writes that run in the background. Only jobs that name a locked key have to wait.</summary>
internal sealed class KeyLocks
{
    private readonly Dictionary<byte[], List<WriteJob>> waiting = new(ByteKeys.Instance);

    /// <summary>Queues the job and returns true if it names a locked key.</summary>
    public bool TryDefer(WriteJob job)
    {
        if (waiting.Count == 0)
        {
            return false;
        }

        foreach (var command in job.Commands)
        {
            foreach (var argument in command.Args)
            {
                if (!ValueSink.IsLarge(argument) && waiting.TryGetValue(argument, out var jobs))
                {
                    jobs.Add(job);
                    return true;
                }
            }
        }

        return false;
    }

    public void Acquire(byte[] key) => waiting.Add(key, []);

    /// <returns>The jobs that waited for the key, in order.</returns>
    public IReadOnlyList<WriteJob> Release(byte[] key) => waiting.Remove(key, out var jobs) ? jobs : [];

    /// <summary>Releases all keys, and returns all waiting jobs.</summary>
    public IReadOnlyList<WriteJob> Clear()
    {
        WriteJob[] all = [.. waiting.Values.SelectMany(jobs => jobs)];
        waiting.Clear();
        return all;
    }
}
