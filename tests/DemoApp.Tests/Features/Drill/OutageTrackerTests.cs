using DemoApp.Features.Drill;
using Xunit;

namespace DemoApp.Tests.Features.Drill;

public sealed class OutageTrackerTests
{
    /// <param name="checks">A character a second: + is up, - is down, and a space has no check.</param>
    [Theory]
    [InlineData("++----++", false, new double[0])]
    [InlineData("++-----++", false, new[] { 5d })]
    [InlineData("------", false, new[] { 5d })]
    [InlineData("+---+---+---+", false, new double[0])]
    [InlineData("+- - - +-------+", false, new[] { 6d, 7d })]
    [InlineData("+-                    +", false, new double[0])]
    [InlineData("---------+", true, new double[0])]
    [InlineData("---------+------+", true, new[] { 6d })]
    public void Interruption_IsAnOutage_IfItWasSeenToLastLongerThanTheLimit(string checks, bool isResumed, double[] expected)
    {
        var tracker = new OutageTracker([], TimeSpan.FromSeconds(4), isResumed);
        foreach (var (second, check) in checks.Index().Where(check => check.Item != ' '))
        {
            tracker.Observe("a", "shop", isUp: check == '+', DateTimeOffset.UnixEpoch.AddSeconds(second));
        }

        Assert.Equal(expected, tracker.Outages.Select(outage => outage.Seconds));
    }

    [Fact]
    public void Outage_FromBeforeARestart_IsKept()
    {
        var tracker = new OutageTracker([new("a", "shop", 9)], TimeSpan.FromSeconds(4), isResumed: true);
        tracker.Observe("a", "shop", isUp: true, DateTimeOffset.UnixEpoch);

        Assert.Equal([new("a", "shop", 9)], tracker.Outages.ToArray());
    }
}
