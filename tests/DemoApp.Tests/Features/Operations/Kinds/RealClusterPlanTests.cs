using DemoApp.Commands;
using DemoApp.Features.Diagnosis;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Features.Talk.Setup;
using DemoApp.Features.Talk.Stories;
using DemoApp.Kubernetes;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Tests.Features.Operations.FailureMatrix;
using Xunit;

namespace DemoApp.Tests.Features.Operations.Kinds;

/// <summary>On real clusters, a plan, the check and the banner state only what was observed or is certain.</summary>
public sealed class RealClusterPlanTests
{
    private static readonly ClusterSnapshot Cluster = Worlds.Seen("a") with
    {
        Pods = [.. Enumerable.Range(0, 3).Select(n => new PodSnapshot($"a-{n}", "2/2", "Running", "0", "1m", null) { IsNode = true })],
    };

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Plans_PromiseA504AndAnOrderOfPods_OnlyInTheLab(bool isLab)
    {
        var world = Worlds.Of(Cluster, Worlds.Seen("b")) with { IsLab = isLab };

        OperationRequest[] requests = [new BreakRequest(["a"]), new StoryRequest()];
        Assert.All(requests, request => Assert.Equal(isLab, request.Draft(world).WillHappen.Any(IsPromise)));

        static bool IsPromise(string line) =>
            line.Contains("one by one", StringComparison.Ordinal) || line.Contains("stays silent", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(false, "group", "patch configmap")]
    [InlineData(true, "group", "create configmap")]
    [InlineData(true, "testdb", null)]
    public void RouteLine_CreatesTheConfigMap_WhereThereIsNone(bool lacksMap, string service, string? words)
    {
        var line = RouteKind.Steps(Cluster with { LacksRouteMap = lacksMap }, service).First().Command;

        Assert.Equal(words, line is null ? null : string.Join(' ', line.Split(' ')[5..7]));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void Check_OfADatabaseThatRefuses_NamesTheRepairFirst_UnlessItHasAnEndpoint(bool hasEndpoint, bool namesRepair)
    {
        var cluster = Cluster with { Endpoints = hasEndpoint ? ["10.0.0.1:11069"] : [] };

        var remedy = SetupRules.Database(cluster, NeverAnswered(cluster)).Remedy!;

        Assert.Equal(namesRepair, remedy.Split("Clusters:0")[0].Contains("rladmin recover", StringComparison.Ordinal));
    }

    [Fact]
    public void Check_OfTheLab_SuspectsNoAddress() => Assert.DoesNotContain(
        "Testdb", SetupRules.Database(Cluster, NeverAnswered(Cluster) with { IsLab = true }).Remedy, StringComparison.Ordinal);

    [Fact]
    public void Check_OfAFederation_Passes_ButLeavesTheProofOfTheLinkToARehearsal()
    {
        var check = SetupRules.Failover(new FederateRequest(["a"]), Worlds.Of(Worlds.Seen("a"), Worlds.Seen("b")));

        Assert.Equal(CheckStatus.Pass, check.Status);
        Assert.EndsWith("Only a rehearsal proves that they are linked.", check.Summary, StringComparison.Ordinal);
    }

    [Fact]
    public void Banner_NamesTheRepair_AndSaysNothingOfADatabaseThatWasNotProbedYet()
    {
        Assert.Contains("rladmin recover", BrokenClusters.DescribeAtStart(NeverAnswered(Cluster))[^1], StringComparison.Ordinal);
        Assert.Empty(BrokenClusters.DescribeAtStart(NeverAnswered(Cluster) with { Testdb = [Worlds.Health("a", TestdbStatus.Unknown)] }));
    }

    [Fact]
    [CiTier]
    public async Task Cluster_ThatWasBrokenBeforeTheStart_AwaitsARepair_IfItsRedbSaysSo()
    {
        await using var lab = await TestLab.StartAsync(TargetKind.Clusters);
        await lab.Replica.Get<ObservedStates>().Commands(Scenario.A).Rec.RecoverAsync(TestContext.Current.CancellationToken);
        await lab.UntilAsync("the end of the recovery", AwaitsRepair);

        await lab.RestartAsync();

        await lab.UntilAsync("the same phase after the restart", AwaitsRepair);

        bool AwaitsRepair() => lab.Replica.State.Diagnoses[Scenario.A].Phase == ClusterPhase.AwaitingRepair;
    }

    private static ObservedState NeverAnswered(ClusterSnapshot cluster) =>
        Worlds.Of(cluster) with { Testdb = [Worlds.Health("a", TestdbStatus.Refused) with { NeverAnswered = true }] };
}
