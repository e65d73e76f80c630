using DemoApp.Features.Audience;
using Microsoft.Extensions.Time.Testing;
using Xunit;

namespace DemoApp.Tests.Features.Audience;

public sealed class RefreshRateTests
{
    private readonly FakeTimeProvider clock = new();

    [Theory]
    [InlineData(0, RefreshRate.StorySeconds)]
    [InlineData(5, 5)]
    public void Story_TurnsTheRefreshOn_AndRestoresIt(int before, int during)
    {
        var rate = new RefreshRate(new() { Refresh = before }, clock);
        rate.FollowStory("story-1");
        Assert.Equal(during, rate.Seconds);
        rate.FollowStory(null);
        Assert.Equal(before, rate.Seconds);
    }

    [Fact]
    public void Presenter_DuringAStory_CanTurnTheRefreshOff()
    {
        var rate = new RefreshRate(new(), clock);
        rate.FollowStory("story-1");
        rate.Choose(0);
        rate.FollowStory("story-1");
        Assert.Equal(0, rate.Seconds);
    }

    [Fact]
    public void StoredChoice_AppliesUnlessANewerOneWasMade()
    {
        var rate = new RefreshRate(new(), clock);
        var stored = new RefreshChoice(5, clock.GetUtcNow().AddMinutes(1));
        rate.Restore(stored);
        Assert.Equal(5, rate.Seconds);
        rate.Choose(1);
        rate.Restore(stored);
        Assert.Equal(1, rate.Seconds);
    }

    [Theory]
    [InlineData(Outcome.Ok, -0.1, true)]
    [InlineData(Outcome.Refused, -0.1, false)]
    [InlineData(Outcome.Refused, -60, true)]
    [InlineData(Outcome.Refused, 1, false)]
    public void Attendee_IsStale_UnlessTheirRequestMetTheCurrentState(object outcome, double secondsAfterChange, bool isStale)
    {
        var change = clock.GetUtcNow();
        var last = new AttendeeOutcome((Outcome)outcome, "a", change.AddSeconds(secondsAfterChange));
        Assert.Equal(isStale, last.IsStale(Outcome.Refused, change));
    }
}
