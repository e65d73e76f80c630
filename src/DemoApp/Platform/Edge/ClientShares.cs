using System.Net;
using System.Threading.RateLimiting;
using Microsoft.Extensions.Caching.Memory;

namespace DemoApp.Platform.Edge;

/// <summary>
/// A bucket of tokens for each client. The framework's limiter of many clients ticks ten times a second for as long as the program runs;
/// here each bucket is filled when its client asks, and forgotten once it must be full again.
/// </summary>
internal sealed class ClientShares(ClientLimits limits) : IDisposable
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);
    private readonly TimeSpan full = Second * (1 + (limits.Burst / limits.RequestsPerSecond));
    private readonly MemoryCache buckets = new(new MemoryCacheOptions());

    /// <returns>False: there is nothing left, and the request is not counted.</returns>
    public bool TryTake(IPAddress client)
    {
        if (!buckets.TryGetValue(client, out TokenBucketRateLimiter? bucket))
        {
            // The cache may call for a new entry several times at once: the first requests of one client would have a bucket each.
            lock (buckets)
            {
                bucket = buckets.GetOrCreate(client, Fill);
            }
        }
        bucket!.TryReplenish();
        using var lease = bucket.AttemptAcquire();
        return lease.IsAcquired;
    }

    public void Dispose() => buckets.Dispose();

    private TokenBucketRateLimiter Fill(ICacheEntry entry)
    {
        entry.SlidingExpiration = full;
        return new(new()
        {
            TokenLimit = limits.Burst, TokensPerPeriod = limits.RequestsPerSecond, ReplenishmentPeriod = Second, AutoReplenishment = false,
        });
    }
}
