using System.Threading.Channels;

namespace DemoApp.Platform.Background;

/// <summary>
/// Work that must not be dropped. An item that fails or throws is tried again after its own <see cref="Backoff"/>, so it holds up no other.
/// </summary>
internal sealed class RetryQueue<T>(string name, TimeProvider time, ILogger logger) where T : notnull
{
    private readonly Channel<T> queue = Channel.CreateUnbounded<T>(new() { SingleReader = true });
    private readonly Dictionary<T, (TimeSpan Pause, ITimer Timer)> retries = [];
    private readonly ErrorBoundary boundary = new(logger);

    /// <summary>The item is tried at once, also if it is waiting for a retry.</summary>
    public void Add(T item) => queue.Writer.TryWrite(item);

    /// <param name="process">Logs the errors that it expects. Any other counts as <see cref="AttemptResult.NotYet"/>.</param>
    public async Task RunAsync(Func<T, Task<AttemptResult>> process, CancellationToken ct)
    {
        while (await queue.Reader.WaitToReadAsync(ct))
        {
            // An item that was added several times meanwhile is processed once.
            HashSet<T> items = [];
            while (queue.Reader.TryRead(out var item))
            {
                items.Add(item);
            }

            foreach (var item in items)
            {
                var result = AttemptResult.NotYet;
                await boundary.RunAsync(name, async () => result = await process(item), ct);
                Reschedule(item, result);
            }
        }
    }

    private void Reschedule(T item, AttemptResult result)
    {
        if (retries.Remove(item, out var last))
        {
            last.Timer.Dispose();
        }
        if (result != AttemptResult.Done)
        {
            var pause = Backoff.NextPause(result, last.Pause);
            retries[item] = (pause, time.CreateTimer(_ => Add(item), null, pause, Timeout.InfiniteTimeSpan));
        }
    }
}
