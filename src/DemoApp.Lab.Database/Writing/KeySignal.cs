using DemoApp.Lab.Database.ActiveActive;

namespace DemoApp.Lab.Database.Writing;

/// <summary>Wakes blocked clients when one of their keys is written. It takes no lock while no client waits.</summary>
internal sealed class KeySignal
{
    private readonly Lock gate = new();
    private readonly Dictionary<byte[], List<KeyWait>> waiting = new(ByteKeys.Instance);
    private readonly List<byte[]> written = [];
    private volatile int count;

    /// <summary>Registers a wait that completes at the next write to one of the keys. The caller must dispose it.</summary>
    public KeyWait WaitFor(byte[][] keys)
    {
        var wait = new KeyWait(keys, Unregister);
        lock (gate)
        {
            foreach (var key in keys)
            {
                if (!waiting.TryGetValue(key, out var waits))
                {
                    waiting.Add(key, waits = []);
                }

                waits.Add(wait);
            }

            count++;
        }

        return wait;
    }

    /// <summary>Records a write. The writer calls <see cref="NotifyWaiters"/> once the write is visible and on disk.</summary>
    public void MarkWritten(byte[] key)
    {
        if (count > 0)
        {
            written.Add(key);
        }
    }

    /// <summary>Completes the waits for the written keys. Only the writer may call it.</summary>
    public void NotifyWaiters()
    {
        if (written.Count == 0)
        {
            return;
        }

        lock (gate)
        {
            foreach (var key in written)
            {
                waiting.GetValueOrDefault(key)?.ForEach(wait => wait.Complete());
            }
        }

        written.Clear();
    }

    private void Unregister(KeyWait wait)
    {
        lock (gate)
        {
            foreach (var key in wait.Keys)
            {
                if (waiting.TryGetValue(key, out var waits) && waits.Remove(wait) && waits.Count == 0)
                {
                    waiting.Remove(key);
                }
            }

            count--;
        }
    }
}

/// <inheritdoc cref="KeySignal.WaitFor"/>
internal sealed class KeyWait(byte[][] keys, Action<KeyWait> unregister) : IDisposable
{
    private readonly TaskCompletionSource completion = new(TaskCreationOptions.RunContinuationsAsynchronously);

    public byte[][] Keys => keys;

    public Task Task => completion.Task;

    public void Complete() => completion.TrySetResult();

    public void Dispose() => unregister(this);
}
