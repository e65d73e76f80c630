namespace DemoApp;

/// <summary>
/// Lets slow background checks wake at the same moments. In an idle program, waking threads and refilling the processor's caches cost
/// more than the checks themselves.
/// </summary>
internal static class Cadence
{
    private static readonly TimeSpan Slow = TimeSpan.FromSeconds(1);

    /// <summary>A timer may fire one tick of the system clock early (16 ms on Windows). The check must not run twice then.</summary>
    private static readonly TimeSpan Early = TimeSpan.FromMilliseconds(20);

    /// <summary>The time until the next multiple of the interval. An interval below one second is returned unchanged.</summary>
    public static TimeSpan UntilNext(this TimeProvider time, TimeSpan interval)
    {
        if (interval < Slow)
        {
            return interval;
        }
        var left = interval - TimeSpan.FromTicks(time.GetElapsedTime(0).Ticks % interval.Ticks);
        return left > Early ? left : left + interval;
    }
}
