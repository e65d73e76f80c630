using DemoApp.Lab.Database.ActiveActive;
using DemoApp.Lab.Database.ActiveActive.Codecs;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Keys that large writes are at work on beside the writer. Jobs that name one of them wait; all others go on.</summary>
internal sealed class HeldKeys
{
    private readonly Dictionary<byte[], List<WriteJob>> waiting = new(ByteKeys.Instance);

    /// <summary>True: the job waits until the key is free.</summary>
    public bool Delays(WriteJob job)
    {
        if (waiting.Count == 0)
        {
            return false;
        }

        foreach (var command in job.Commands)
        {
            foreach (var word in command.Args)
            {
                if (!ValueSink.IsLarge(word) && waiting.TryGetValue(word, out var jobs))
                {
                    jobs.Add(job);
                    return true;
                }
            }
        }

        return false;
    }

    public void Hold(byte[] key) => waiting.Add(key, []);

    /// <returns>The jobs that waited, in their order.</returns>
    public IReadOnlyList<WriteJob> Free(byte[] key) => waiting.Remove(key, out var jobs) ? jobs : [];

    /// <summary>All that wait for any key; none is held any more.</summary>
    public IReadOnlyList<WriteJob> Clear()
    {
        WriteJob[] all = [.. waiting.Values.SelectMany(jobs => jobs)];
        waiting.Clear();
        return all;
    }
}
