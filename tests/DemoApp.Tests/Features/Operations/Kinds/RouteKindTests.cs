using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Kinds;

public sealed class RouteKindTests
{
    private static readonly ObservedState World = Of(Cluster("a"), Cluster("b"));

    [Fact]
    public void Draft_WithoutACluster_IsOfAllOfThem()
    {
        var draft = Draft(null, "testdb-federated", World);

        Assert.Equal(["a", "b"], draft.Clusters);
        Assert.All(
            draft.Kubectl,
            line => Assert.EndsWith("patch configmap demoapp-route --type merge --patch 'data: {service: testdb-federated}'", line, StringComparison.Ordinal),
            throwIfEmpty: true);
    }

    [Theory]
    [InlineData("nowhere", 422)]
    public void Draft_OfAServiceThereIsNot_IsRefused(string service, int status) =>
        Assert.Equal(status, Assert.Throws<OperationRefusedException>(() => Draft("a", service, World)).Refusal.Status);

    [Fact]
    public void Draft_ThroughAFederationThereIsNotYet_SaysWhatThePageWouldShow()
    {
        Assert.Contains(Draft("a", "testdb-federated", World).WillHappen, sentence => sentence.Contains("will see 500", StringComparison.Ordinal));
        var federated = Of(Cluster("a") with { Federated = [] });
        Assert.DoesNotContain(Draft("a", "testdb-federated", federated).WillHappen, sentence => sentence.Contains("will see 500", StringComparison.Ordinal));
    }

    [Fact]
    public void Draft_WhereTheApiServerDoesNotAnswer_SwitchesOnlyThisReplica()
    {
        var draft = Draft("a", "testdb-federated", Of(Cluster("a") with { Connected = false }));

        Assert.Null(draft.Refusal);
        Assert.Contains("only this replica", draft.WillHappen[^1], StringComparison.Ordinal);
    }

    [Fact]
    public void Look_EndsOnceRequestsTakeTheService_NotWhenTheConfigMapIsSeen()
    {
        var look = Draft("a", "testdb-federated", World).Steps[1].Check!;

        Assert.False(look(World, false).UnderWay);
        var seen = Of(Cluster("a") with { Route = "testdb-federated" });
        Assert.Equal((true, false), (look(seen, false).UnderWay, look(seen, false).Over));
        Assert.True(look(seen with { Routes = [new("a", "testdb-federated", [])] }, true).Over);
    }

    [Fact]
    public void Route_ThatSomeoneTakesBack_IsReportedAsReverted() =>
        Assert.True(Draft("a", "testdb-federated", World).Steps[1].Check!(Of(Seen("a")), true).IsSuspect);

    private static OperationDraft Draft(string? cluster, string service, ObservedState world) =>
        new RouteKind().Draft(new RouteRequest(Cluster: cluster, Service: service), world);
}
