namespace DemoApp.Redis.Probing;

/// <summary>
/// Slows the probing of a database as its outage goes on, because an outage may last a whole talk. After a change in the cluster it probes
/// quickly for a while, so that a repair is noticed at once.
/// </summary>
internal sealed class OutageBackoff(TimeSpan minInterval, TimeProvider time)
{
    /// <summary>The interval starts to grow after this time.</summary>
    private static readonly TimeSpan QuickAtFirst = TimeSpan.FromSeconds(90);

    /// <summary>Probing stays fast for this long, because a database may respond some time after its pod becomes ready.</summary>
    private static readonly TimeSpan QuickAfterChange = TimeSpan.FromSeconds(10);

    /// <summary>Bounds how late a recovery is noticed if no cluster is watched.</summary>
    private static readonly TimeSpan MaxInterval = TimeSpan.FromMilliseconds(500);

    private readonly Lock gate = new();
    private TaskCompletionSource changed = NewSignal();
    private long? hurriedAt;
    private long began = time.GetTimestamp();
    private long changedAt = time.GetTimestamp();

    /// <summary>The delay until the next probe.</summary>
    public TimeSpan Pause
    {
        get
        {
            var now = time.GetTimestamp();
            var grown = minInterval * (time.GetElapsedTime(began, now) / QuickAtFirst);
            var hasJustChanged = time.GetElapsedTime(Volatile.Read(ref changedAt), now) < QuickAfterChange;
            if (grown <= minInterval || hasJustChanged)
            {
                return minInterval;
            }
            var longest = minInterval < MaxInterval ? MaxInterval : minInterval;
            return grown < longest ? grown : longest;
        }
    }

    /// <summary>Restarts the backoff. Call it when the database responds or has just been found down.</summary>
    public void Begin() => began = time.GetTimestamp();

    /// <summary>
    /// Triggers a probe now, after a change that may have restored the database. Further changes within the interval wait for the timer,
    /// because a recovery makes hundreds of them.
    /// </summary>
    public void Hurry()
    {
        lock (gate)
        {
            var now = time.GetTimestamp();
            Volatile.Write(ref changedAt, now);
            if (hurriedAt is not { } last || time.GetElapsedTime(last, now) >= minInterval)
            {
                hurriedAt = now;
                Interlocked.Exchange(ref changed, NewSignal()).TrySetResult();
            }
        }
    }

    /// <summary>Waits until the next probe is due.</summary>
    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await Task.WhenAny(Volatile.Read(ref changed).Task, Task.Delay(Pause, time, enough.Token));
        await enough.CancelAsync();
        cancellationToken.ThrowIfCancellationRequested();
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
