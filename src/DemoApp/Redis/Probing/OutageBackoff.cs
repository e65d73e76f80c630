namespace DemoApp.Redis.Probing;

/// <summary>
/// How often a database that is down is asked: quickly at first, and less the longer it lasts, since an outage may last as long as the
/// talk. When something around the database changes, it is asked quickly again for a while: that is how a repair is noticed at once.
/// </summary>
internal sealed class OutageBackoff(TimeSpan quickest, TimeProvider time)
{
    /// <summary>From here on the pause grows with the outage.</summary>
    private static readonly TimeSpan QuickAtFirst = TimeSpan.FromSeconds(90);

    /// <summary>A pod that has become ready may take a moment until its database answers.</summary>
    private static readonly TimeSpan QuickAfterChange = TimeSpan.FromSeconds(10);

    /// <summary>Where no cluster is watched, the page's return is late by this much at most.</summary>
    private static readonly TimeSpan Slowest = TimeSpan.FromMilliseconds(500);

    private TaskCompletionSource changed = NewSignal();
    private long began = time.GetTimestamp();
    private long changedAt = time.GetTimestamp();

    /// <summary>The pause from now to the next question.</summary>
    public TimeSpan Pause
    {
        get
        {
            var now = time.GetTimestamp();
            var grown = quickest * (time.GetElapsedTime(began, now) / QuickAtFirst);
            return grown <= quickest || time.GetElapsedTime(Volatile.Read(ref changedAt), now) < QuickAfterChange ? quickest
                : grown < Slowest ? grown
                : quickest < Slowest ? Slowest : quickest;
        }
    }

    /// <summary>The database answered a moment ago, or has just been found down: the outage is counted from now.</summary>
    public void Begin() => began = time.GetTimestamp();

    /// <summary>Something changed that may bring the database back.</summary>
    public void Hurry()
    {
        Volatile.Write(ref changedAt, time.GetTimestamp());
        Interlocked.Exchange(ref changed, NewSignal()).TrySetResult();
    }

    /// <summary>Ends when it is time for the next question.</summary>
    public async Task WaitAsync(CancellationToken cancellationToken)
    {
        using var enough = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        await Task.WhenAny(Volatile.Read(ref changed).Task, Task.Delay(Pause, time, enough.Token));
        await enough.CancelAsync();
        cancellationToken.ThrowIfCancellationRequested();
    }

    private static TaskCompletionSource NewSignal() => new(TaskCreationOptions.RunContinuationsAsynchronously);
}
