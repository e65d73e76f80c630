using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;
using Xunit;
using static DemoApp.Tests.Features.Operations.FailureMatrix.Scenario;
using static DemoApp.Tests.Features.Operations.FailureMatrix.TestLab;

namespace DemoApp.Tests.Features.Talk.Stories;

public sealed class StoryRunnerTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Talk_ObeysAPressOnEitherReplica_UntilItIsStopped()
    {
        await using var lab = await StartAsync();
        var owner = lab.Replica;
        var id = await lab.StartStoryAsync(new StoryRequest(A, Pause: "next"));
        var (mailbox, other) = (owner.Get<StoryMailbox>(), await lab.AddReplicaAsync());

        Assert.Equal(OperationStatus.Paused, (await mailbox.SendAsync(id, StoryCommand.Pause, Ct)).Status);
        Assert.Null(FindBreak());

        await other.Get<StoryMailbox>().SendAsync(id, StoryCommand.Next, Ct);
        await lab.UntilAsync("the break", () => FindBreak() is not null);
        Assert.Equal((id, "presenter (story)"), (FindBreak()!.Parent, FindBreak()!.By));

        await lab.WaitAsync(owner.Engine.CancelAsync(id, Presenter.Name, Ct));
        await lab.UntilAsync("the story's end", () => !owner.Log.Find(id)!.IsRunning);
        await Assert.ThrowsAsync<OperationRefusedException>(() => mailbox.SendAsync(id, StoryCommand.Next, Ct));

        OperationView? FindBreak() => owner.Log.Current.SingleOrDefault(view => view.Kind is BreakKind);
    }
}
