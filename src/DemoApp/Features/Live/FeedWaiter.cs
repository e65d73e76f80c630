using System.Threading.Tasks.Sources;

namespace DemoApp.Features.Live;

/// <summary>
/// One who follows the feed and has all of it: sleeps until there is more. Used again for each sleep, so that a hall of thousands costs
/// no garbage.
/// </summary>
internal sealed class FeedWaiter : IValueTaskSource
{
    private ManualResetValueTaskSourceCore<bool> bell;
    private int asleep;

    /// <summary>To be awaited once.</summary>
    public ValueTask SleepAsync()
    {
        bell.Reset();
        Volatile.Write(ref asleep, 1);
        return new(this, bell.Version);
    }

    /// <summary>What it does next is done here, up to its first pause. Who is awake already is left alone.</summary>
    public void Wake()
    {
        if (Interlocked.Exchange(ref asleep, 0) == 1)
        {
            bell.SetResult(true);
        }
    }

    void IValueTaskSource.GetResult(short token) => bell.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource.GetStatus(short token) => bell.GetStatus(token);

    void IValueTaskSource.OnCompleted(Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        bell.OnCompleted(continuation, state, token, flags);
}
