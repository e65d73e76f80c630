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
    [InlineData(100, 100.9, 101)]
    [InlineData(100, 3700, 3699)]
    [InlineData(3699, 100, 99)]
    [InlineData(0, 1_800_000_000, 1_799_999_999)]
    public void Second_OfATickEarlyOrLate_FollowsTheLast(long last, double now, long next) =>
        Assert.Equal(next, SecondCloser.Next(last, DateTimeOffset.UnixEpoch.AddSeconds(now)));

    [Fact]
    public void Log_BeyondTwoHours_ForgetsTheOldest()
    {
        var log = new SecondLog();
        for (var at = 1; at <= SecondLog.Kept + 10; at++)
        {
            log.Add(new(at, []));
        }
        Assert.Equal(SecondLog.Kept, log.Between(0).Length);
        Assert.Equal(11, log.Between(0)[0].At);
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
}
