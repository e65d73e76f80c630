using DemoApp.Features.Operations.Engine;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;
using DemoApp.Platform.Targets;
using DemoApp.Tests.Features.Operations.FailureMatrix;
using DemoApp.Tests.ResultTables;
using Xunit;

namespace DemoApp.Tests.Features.Operations;

public sealed class UnattendedTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public Task Story_OnALaptopThatSleptBeforeTheBreak_WaitsForAPerson() =>
        Story_InterruptedBeforeItsBreak_WaitsForAPersonOnRealClusters("Clusters", "sleep", pauses: true);

    [Theory]
    [CiTier]
    [InlineData("Clusters", "restart", true)]
    [InlineData("Clusters", "takeover", false)]
    [InlineData("Lab", "restart", false)]
    public async Task Story_InterruptedBeforeItsBreak_WaitsForAPersonOnRealClusters(string target, string interruption, bool pauses)
    {
        await using var lab = await TestLab.StartAsync(Enum.Parse<TargetKind>(target));
        var first = lab.Replica;
        var id = await lab.StartStoryAsync(new StoryRequest(Pause: "PT20S"));
        await lab.AdvanceAsync(TimeSpan.FromSeconds(2));

        if (interruption == "sleep")
        {
            lab.Clock.Advance(TimeSpan.FromMinutes(5));
        }
        else if (interruption == "takeover")
        {
            await lab.AddReplicaAsync();
            await lab.AdvanceAsync(TestLab.Lease);
            await lab.RemoveAsync(first);
        }
        else
        {
            await lab.RestartAsync();
        }

        await lab.UntilAsync("a pause or a break", () => HasBroken() || lab.Replica.Log.Find(id)!.Status == OperationStatus.Paused);
        Assert.Equal(!pauses, HasBroken());

        lab.Replica.Log.UpdateIfRunning(id, view => StoryCommands.Obey(view, StoryCommand.Resume, lab.Clock.GetUtcNow()));
        await lab.UntilAsync("the break", HasBroken);

        bool HasBroken() => lab.Replica.Log.Current.Any(view => view.Kind is BreakKind);
    }

    [Fact]
    [CiTier]
    public async Task Break_WhosePatchWasNeverSent_IsNotSentAfterARestart()
    {
        await using var lab = await TestLab.StartAsync(TargetKind.Clusters);
        var first = lab.Replica;
        first.Intercept = (_, request, _, send) =>
        {
            if (request.Method == HttpMethod.Patch && request.RequestUri!.AbsolutePath.Contains("redisenterpriseclusters"))
            {
                first.Kill();
            }

            return send();
        };
        var id = (await lab.WaitAsync(first.Engine.StartAsync(new BreakRequest([Scenario.A]), TestLab.Presenter, null, Ct))).Id;
        await lab.UntilAsync("the patch", () => first.IsDead);
        await lab.AdvanceAsync(TimeSpan.FromSeconds(1));

        await lab.RestartAsync();
        await lab.UntilAsync("the end of the break", () => lab.Replica.Log.Find(id) is { IsRunning: false });

        Assert.Contains("does not start a failure", lab.Replica.Log.Find(id)!.Result, StringComparison.Ordinal);
        Assert.True(lab.Replica.State.Serves(Scenario.A));
    }

    [Theory]
    [InlineData("ok", true)]
    [InlineData("recovering", false)]
    public async Task Write_AfterAnInterruption_FailsUnlessItsFailureHasBegun(string row, bool fails)
    {
        var step = new OperationStep("a", "patch", "patch", "kubectl patch") { Act = (_, _) => throw new InvalidOperationException() };

        var progress = await Unattended.WithoutWrite(step).Act!(new(Situation.Play(row).World, Commands: null!, Services: null!), Ct);

        Assert.Equal((true, fails), (progress.Over, progress.HasFailed));
    }
}
