using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Stories;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using Xunit;

namespace DemoApp.Tests.Features.Operations.Kinds;

/// <summary>A plan promises only what the setup can do.</summary>
public sealed class OwnSetupPlanTests
{
    private static readonly ObservedState Sound = Worlds.Of(Worlds.Seen("a"), Worlds.Seen("b"));
    private static readonly TestdbHealth Down = Worlds.Health("a", TestdbStatus.Refused);

    [Theory]
    [InlineData(true, "Never reached")]
    [InlineData(false, "Not at the start")]
    public void Story_TellsAWrongAddressFromAnOutage(bool neverAnswered, string title) =>
        Assert.Equal(title, new StoryRequest().Draft(With(Down with { NeverAnswered = neverAnswered })).Refusal?.Title);

    [Fact]
    public void BrokenTunnel_IsNoReasonToRepair()
    {
        var world = With(Down with { TunnelError = "forbidden" });

        OperationRequest[] requests = [new RepairRequest("a"), new BreakRequest(["a"]), new StoryRequest()];
        Assert.All(requests, request => Assert.Equal("Port-forward broken", request.Draft(world).Refusal?.Title));
        AssertResetRunsNoRladmin(world);
    }

    [Fact]
    public void Reset_OfAPlainRedis_RunsNoRladmin() =>
        AssertResetRunsNoRladmin(With(Down) with { Clusters = Sound.Clusters.SetItem(0, Sound.Clusters[0] with { Rec = null }) });

    [Fact]
    public void Break_OfASharedDatabase_CountsOnNoOtherCluster()
    {
        var world = Sound with { Routes = [Sound.Routes[0] with { SameServerAs = ["b"] }, Sound.Routes[1] with { SameServerAs = ["a"] }] };

        var draft = new BreakRequest(["a"]).Draft(world);

        Assert.Equal("a", draft.Refusal?.Confirm);
        Assert.DoesNotContain("b keeps serving.", draft.WillHappen);
    }

    [Theory]
    [InlineData("repair", "pods/exec")]
    [InlineData("federate", "services")]
    public void Break_WithATimeLimit_NeedsThePermissionsOfItsRemedy(string then, string resource) => Assert.Contains(
        new BreakRequest(["a"], TimeLimit: "PT2M", Then: then).Draft(Sound).Starts.SelectMany(step => step.Needs),
        need => need.RuleResource == resource);

    [Fact]
    public void Story_InOneCluster_PromisesNoFailover()
    {
        var world = Worlds.Of(Worlds.Seen("a"));

        Assert.Null(StorySettings.From(new(), world).Away(world));
    }

    [Theory]
    [InlineData(true, "resyncs from b", "only_configuration")]
    [InlineData(false, "ActiveActive=true", "recover all")]
    public void Repair_OfADatabaseFromCrdbCli_ResyncsIfItIsDeclaredActiveActive(bool isDeclared, string plan, string command)
    {
        var config = new ClusterConfig("a", null, null, "redis", "a", "testdb") { IsActiveActive = isDeclared };
        var databases = SnapshotBuilder.Build(Sound.Clusters[0], config, new()).Databases;
        var world = With(Down) with { Clusters = [.. Sound.Clusters.Select(cluster => cluster with { Databases = databases })] };

        var draft = new RepairRequest("a").Draft(world);

        Assert.Contains(plan, string.Join(' ', draft.WillHappen), StringComparison.Ordinal);
        Assert.EndsWith(command, draft.Kubectl[0].Split(';')[0], StringComparison.Ordinal);
    }

    private static ObservedState With(TestdbHealth health) => Sound with { Testdb = Sound.Testdb.SetItem(0, health) };

    private static void AssertResetRunsNoRladmin(ObservedState world)
    {
        var draft = ResetKind.Request.Draft(world);

        Assert.Equal(StepRole.Idle, draft.Steps.First(step => step.Id == "recover-database").Role);
        Assert.Contains(draft.WillHappen, line => line.StartsWith("Reset cannot fix this", StringComparison.Ordinal));
    }
}
