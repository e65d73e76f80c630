using System.Threading.Channels;

namespace DemoApp.Testing;

/// <summary>A clock that stands still, reports each short delay and ends it at once. Longer timers, such as timeouts, never fire.</summary>
internal sealed class RecordingClock(TimeSpan maxDelay) : TimeProvider
{
    private readonly Channel<TimeSpan> delays = Channel.CreateUnbounded<TimeSpan>();
    private readonly TestClock stopped = new();
    private TimeSpan lastTimer;

    public override long GetTimestamp() => 0;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        lastTimer = dueTime;
        if (dueTime == Timeout.InfiniteTimeSpan || dueTime > maxDelay)
        {
            // A timer of the system would fire once its owner changes it.
            return stopped.CreateTimer(callback, state, dueTime, period);
        }

        delays.Writer.TryWrite(dueTime);
        return System.CreateTimer(callback, state, TimeSpan.Zero, period);
    }

    /// <summary>Waits for the next delays, and returns them in milliseconds.</summary>
    public Task<int[]> NextDelaysAsync(int count)
    {
        List<int> seen = [];
        return Until.EndedAsync($"{count} delays of at most {maxDelay}", ReadAsync(), () => (seen, "and then a timer of", lastTimer));

        async Task<int[]> ReadAsync()
        {
            while (seen.Count < count)
            {
                seen.Add((int)(await delays.Reader.ReadAsync()).TotalMilliseconds);
            }
            return [.. seen];
        }
    }
}
