using System.Threading.RateLimiting;
using DemoApp.Platform;
using Xunit;

namespace DemoApp.Tests.Platform;

public sealed class KeyedLimiterTests
{
    private const int ManyKeys = 5_000;

    [Fact]
    public void Key_WithoutPermits_LeavesOtherKeysTheirs()
    {
        var limiter = new KeyedLimiter<string>(_ => CreateBucket(tokens: 2, TimeSpan.FromDays(1)));

        Assert.Equal([true, true, false, true], "a a a b".Split(' ').Select(key => limiter.AttemptAcquire(key).IsAcquired));
    }

    [Fact]
    public async Task Bucket_ThatNobodyAsks_GetsTheTokensOfEveryPeriod()
    {
        var bucket = CreateBucket(tokens: 10, TimeSpan.FromMilliseconds(1));
        var limiter = new KeyedLimiter<int>(_ => bucket);
        Assert.True(bucket.AttemptAcquire(10).IsAcquired);

        await Task.Delay(TimeSpan.FromMilliseconds(50), TestContext.Current.CancellationToken);

        Assert.True(limiter.AttemptAcquire(0).IsAcquired);
        Assert.Equal(9, bucket.GetStatistics()!.CurrentAvailablePermits);
    }

    [Fact]
    public void ManyKeys_DisplaceOnlyTheLimitersThatHaveAllTheirPermits()
    {
        List<int> created = [];
        var limiter = new KeyedLimiter<int>(key =>
        {
            created.Add(key);
            return new ConcurrencyLimiter(new() { PermitLimit = 1 });
        });
        using var held = limiter.AttemptAcquire(0);

        foreach (var key in Enumerable.Range(1, ManyKeys))
        {
            limiter.AttemptAcquire(key).Dispose();
        }

        Assert.Equal((false, true), (limiter.AttemptAcquire(0).IsAcquired, limiter.AttemptAcquire(1).IsAcquired));
        Assert.Equal([.. Enumerable.Range(0, ManyKeys + 1), 1], created);
    }

    private static TokenBucketRateLimiter CreateBucket(int tokens, TimeSpan period) =>
        new(new() { TokenLimit = tokens, TokensPerPeriod = 1, ReplenishmentPeriod = period, AutoReplenishment = false });
}
