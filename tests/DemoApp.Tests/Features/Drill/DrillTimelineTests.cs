using DemoApp.Features.Drill;
using Xunit;

namespace DemoApp.Tests.Features.Drill;

public sealed class DrillTimelineTests
{
    [Fact]
    public void Shop_ThatKeepsChanging_HasALineForEachState_BetweenTwoActions()
    {
        DrillEvent[] events =
        [
            .. Alternate(from: 0, count: 100), new(40.5, "shop", "b", "the shop fails"), new(100, "change", "a", "patch redb"),
            .. Alternate(from: 101, count: 2),
        ];

        var lines = DrillTimeline.Summarize(events).Select(entry => $"{entry.Seconds} {entry.Cluster}: {entry.Text}");

        Assert.Equal(
            [
                "0 a: the shop is slow (50 times in 1 min 39 s)", "1 a: the shop works (49 times in 1 min 38 s)", "40.5 b: the shop fails",
                "99 a: the shop works", "100 a: patch redb", "101 a: the shop is slow", "102 a: the shop works",
            ],
            lines);
    }

    [Fact]
    public void FewChanges_AndRepeatedActions_AreAllListed()
    {
        DrillEvent[] events = [.. Alternate(from: 0, count: 6), .. Enumerable.Repeat(new DrillEvent(9, "change", "a", "delete pod"), 10)];

        Assert.Equal(events, DrillTimeline.Summarize(events));
    }

    private static IEnumerable<DrillEvent> Alternate(int from, int count) =>
        Enumerable.Range(0, count).Select(n => new DrillEvent(from + n, "shop", "a", n % 2 == 0 ? "the shop is slow" : "the shop works"));
}
