using System.Threading.RateLimiting;

namespace DemoApp.Platform;

/// <summary>
/// Keeps a limiter for each key. So does <see cref="PartitionedRateLimiter"/>, but its timer fires ten times a second, which would be half
/// of an idle lab's wake-ups. This one refills a bucket when it is asked, and forgets unused limiters when new keys arrive.
/// </summary>
/// <param name="create">A limiter must have no timer and no queue, because it is never disposed.</param>
internal sealed class KeyedLimiter<TKey>(Func<TKey, RateLimiter> create)
    where TKey : notnull
{
    private const int MinSweepCount = 1_000;

    private readonly Lock gate = new();
    private readonly Dictionary<TKey, RateLimiter> limiters = [];
    private int sweepAtCount = MinSweepCount;

    public RateLimitLease AttemptAcquire(TKey key)
    {
        lock (gate)
        {
            if (!limiters.TryGetValue(key, out var limiter))
            {
                SweepIfDueLocked();
                limiter = limiters[key] = create(key);
            }
            return Refill(limiter).AttemptAcquire();
        }
    }

    private static RateLimiter Refill(RateLimiter limiter)
    {
        (limiter as ReplenishingRateLimiter)?.TryReplenish();
        return limiter;
    }

    /// <summary>A limiter with all its permits is like a new one. The count doubles between sweeps, so they cost each key little.</summary>
    private void SweepIfDueLocked()
    {
        if (limiters.Count < sweepAtCount)
        {
            return;
        }
        foreach (var (key, limiter) in limiters)
        {
            if (Refill(limiter).IdleDuration is not null)
            {
                limiters.Remove(key);
            }
        }
        sweepAtCount = Math.Max(MinSweepCount, 2 * limiters.Count);
    }
}
