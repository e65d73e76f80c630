using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

public sealed class OperationViewTests
{
    [Fact]
    public void Observations_OfAViewWithoutAStory_AreCopied_AndTheStoryHasLeftNothing()
    {
        var other = Worlds.BreakOf(["a"]) with { Outdated = true };
        var story = Worlds.BreakOf(["a"]) with { Story = new(default, null, 1, null, Repeat: false, Rehearsal: false) };

        var merged = story.WithObservationsOf(other);

        Assert.True(merged.Outdated);
        Assert.Empty(merged.Story!.Left);
    }

    [Fact]
    public void OpenTimeLimit_YieldsToAStoredOne_UnlessThatHasFewerAttempts()
    {
        var waiting = new TimeLimitView(DateTimeOffset.UnixEpoch, new RepairKind(), TimeLimitStatus.Waiting, []);
        var started = waiting with { Status = TimeLimitStatus.Started, InProgress = true, Operations = ["1"] };
        var retrying = started with { Retrying = "busy" };

        Assert.Same(started, started.Merge(null));
        Assert.Same(started, started.Merge(waiting));
        Assert.Same(started, waiting.Merge(started));
        Assert.Same(retrying, started.Merge(retrying));
    }
}
