using DemoApp.Features.Reports.Model;
using DemoApp.Features.Reports.Seconds;
using Xunit;

namespace DemoApp.Tests.Features.Reports.Seconds;

public sealed class SecondsTests
{
    [Theory]
    [InlineData(100, 102.0, 101)]
    [InlineData(100, 101.999, 101)]
    [InlineData(100, 103.001, 101)]
    [InlineData(100, 100.9, 100)]
    [InlineData(100, 3700, 3699)]
    [InlineData(3699, 100, 99)]
    [InlineData(0, 1_800_000_000, 1_799_999_999)]
    public void Second_OfATickEarlyOrLate_FollowsTheLast_ButIsNeverInTheFuture(long last, double now, long next) =>
        Assert.Equal(next, SecondCloser.Next(last, DateTimeOffset.UnixEpoch.AddSeconds(now)));

    [Fact]
    public void Log_BeyondTwoHours_ForgetsTheOldest()
    {
        var log = new SecondLog();
        for (var at = 1; at <= 7210; at++)
        {
            log.Add(new(at, []));
        }
        Assert.Equal(7200, log.Between(0).Length);
        Assert.Equal(11, log.Between(0)[0].At);
    }

    [Fact]
    public void Seconds_UntilNow_HaveEveryRequest_WheneverTheTimerTicked() => Assert.All(Enumerable.Range(1, 200), seed =>
    {
        // A stall makes one tick late and the next ones early. Time synchronization can set the clock back.
        double[] intervals = [1, 1, 0.999, 1.001, 0.01, 0.3, 2.5, 4.1, 60, -1.5, -3];
        var (log, now, last, sent) = (new SecondLog(), DateTimeOffset.UnixEpoch.AddHours(1), 0L, 0);
        foreach (var interval in new Random(seed).GetItems(intervals, 12))
        {
            now = now.AddSeconds(interval);
            last = SecondCloser.Next(last, now);
            log.Add(Closed(last, ok: 1));
            Assert.Equal(++sent, log.Between(0, now.ToUnixTimeSeconds()).Sum(row => row.Sites[0].Requests.Ok));
        }
    });

    [Fact]
    public void Second_ClosedTwice_HasAllRequests_AndTheSlowerTime()
    {
        var log = new SecondLog();
        log.Add(Closed(100, ok: 2, ms: 9));
        log.Add(Closed(100, ok: 0, ms: null));
        log.Add(Closed(100, ok: 1, ms: 4));
        Assert.Equal(Closed(100, ok: 3, ms: 9).Sites, Assert.Single(log.Between(0)).Sites);
    }

    [Fact]
    public void Second_AfterTheClockWasSetFarBack_DoesNotGetTheLaterRequests()
    {
        var log = new SecondLog();
        log.Add(Closed(3700, ok: 2));
        log.Add(Closed(100, ok: 1));
        Assert.Equal([(100L, 1)], Counts(log));
    }

    [Fact]
    public void Second_AlsoRestoredFromAnotherReplica_IsListedOnce_WithItsOwnRequests()
    {
        var log = new SecondLog();
        log.Restore([Closed(99, ok: 5) with { ClosedAt = null }, Closed(100, ok: 5) with { ClosedAt = null }]);
        log.Add(Closed(100, ok: 1));
        Assert.Equal([(99L, 5), (100L, 1)], Counts(log));
    }

    [Fact]
    public void Columns_Halved_AddRequestsAndKeepTheWorse()
    {
        var seconds = new[] { (Ok: 1, Lag: (int?)null), (2, 5), (3, null) };
        var halved = SecondColumns.Of(["a"],
            [.. seconds.Select((s, n) => new Second(n, [new(new RequestCounts(s.Ok, 0, 0, 0, 0), s.Ok, null, s.Lag, null)]))]).Halved();
        Assert.Equal([0L, 2L], halved.At);
        Assert.Equal([3, 3], halved.Sites[0].Ok);
        Assert.Equal([2f, 3f], halved.Sites[0].P50);
        Assert.Equal([5, null], halved.Sites[0].LagMs);
    }

    [Theory]
    [InlineData(4, 5, 0, 3)]
    [InlineData(5, 4, 2, 0)]
    public void Second_LosesEachKindOfError_WhoseLastRequestBeganEarlier(int refusedAt, int silentAt, int refused, int silent)
    {
        var errors = new LastErrors(DateTimeOffset.FromUnixTimeSeconds(refusedAt), DateTimeOffset.FromUnixTimeSeconds(silentAt));
        var second = new SiteSecond(new(1, 2, 3, 0, 0), null, null, null, null) { LastErrors = errors };

        Assert.Equal(new(1, refused, silent, 0, 0), second.WithoutErrorsBefore(DateTimeOffset.FromUnixTimeSeconds(5)).Requests);
    }

    private static Second Closed(long at, int ok, float? ms = null) =>
        new(at, [new(new(ok, 0, 0, 0, 0), ms, ms, null, null)], DateTimeOffset.FromUnixTimeSeconds(at + 1));

    private static IEnumerable<(long At, int Ok)> Counts(SecondLog log) => log.Between(0).Select(row => (row.At, row.Sites[0].Requests.Ok));
}
