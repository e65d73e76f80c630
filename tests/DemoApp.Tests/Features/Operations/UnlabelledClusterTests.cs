using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Lessons;
using DemoApp.Features.Talk.Setup;
using DemoApp.Features.Talk.Stories;
using DemoApp.Platform.Targets;
using DemoApp.Tests.Features.Operations.FailureMatrix;
using k8s;
using k8s.Models;
using Xunit;
using static DemoApp.Tests.Features.Operations.FailureMatrix.Scenario;

namespace DemoApp.Tests.Features.Operations;

/// <summary>The engine takes a lab for real clusters, and the first rec has lost its label.</summary>
[CiTier]
public sealed class UnlabelledClusterTests : IAsyncLifetime
{
    private TestLab lab = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public async ValueTask InitializeAsync()
    {
        lab = await TestLab.StartAsync(TargetKind.Clusters);
        Assert.True(lab.Replica.State.Cluster(A).Rec!.IsDisposable);
        var unlabel = new V1Patch("""{"metadata":{"labels":{"demoapp/disposable":null}}}""", V1Patch.PatchType.MergePatch);
        await lab.Home.CustomObjects.PatchNamespacedCustomObjectAsync(
            unlabel, "app.redislabs.com", "v1", TestLab.Namespace, "redisenterpriseclusters", A, cancellationToken: Ct);
        await lab.UntilAsync("a rec without the label", () => !lab.Replica.State.Cluster(A).Rec!.IsDisposable);
    }

    public ValueTask DisposeAsync() => lab.DisposeAsync();

    [Fact]
    public async Task Check_WarnsWithTheLineThatLabelsTheRec()
    {
        var report = await lab.WaitAsync(lab.Replica.Get<SetupChecker>().RunAsync(Ct));

        var checks = report.Checks.Where(check => check.Name == "disposable").ToArray();
        Assert.Equal([(A, CheckStatus.Warn), (B, CheckStatus.Pass)], checks.Select(check => (check.Cluster, check.Status)));
        Assert.EndsWith($"-n redis label rec {A} demoapp/disposable=true", checks[0].Remedy, StringComparison.Ordinal);
    }

    [Fact]
    public async Task TimeLimit_OfAConfirmedBreak_ResyncsWithoutAnotherQuestion()
    {
        await lab.RunAsync(new BreakRequest([A], Confirm: A, TimeLimit: "1", Then: RepairKind.Id));

        Assert.Equal([B], await WaitForSourcesAsync());
    }

    [Fact]
    public async Task Story_ThatIsConfirmedOnce_ResyncsAndEnds()
    {
        await lab.RunAsync(new StoryRequest(A, Pause: "0", Confirm: A));

        Assert.Equal([B], await WaitForSourcesAsync());
    }

    [Theory]
    [InlineData("lose-one-pod")]
    [InlineData("break-prepared")]
    [InlineData("cut-the-link")]
    public async Task Lesson_ThatIsConfirmedOnce_Ends(string id) =>
        Assert.True((await lab.RunAsync(new LessonRequest(id, A, Confirm: A))).Lesson!.AsAnnounced);

    /// <summary>A repair gets here without a confirmation if its plan was to read the disk, and a peer has come back since.</summary>
    [Fact]
    public async Task Repair_WithoutAConfirmation_KeepsTheDisk_AlthoughAPeerServes()
    {
        await lab.RunAsync(new BreakRequest([A], Confirm: A));
        var step = new RepairRequest(A).Draft(lab.Replica.State).Steps[0];

        var progress = await lab.WaitAsync(step.Act!(lab.Replica.Get<ObservedStates>().CreateContext(A), Ct));

        Assert.Contains("only_configuration", step.Command, StringComparison.Ordinal);
        Assert.Equal("restored from disk", progress.Detail);
    }

    private async Task<string[]> WaitForSourcesAsync()
    {
        await lab.UntilAsync("a repair", () => FindRepair() is not null);
        return DatabaseRecovery.ResyncedFrom.In(FindRepair()!).Single();

        Operation? FindRepair() => lab.Replica.Log.Current.FirstOrDefault(found => found is { Kind: RepairKind, IsRunning: false });
    }
}
