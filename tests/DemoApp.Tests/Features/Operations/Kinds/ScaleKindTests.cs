using DemoApp.Features.Operations;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Kubernetes;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Kinds;

public sealed class ScaleKindTests
{
    [Fact]
    public void Draft_ToFive_PatchesSpecNodesAndIsOverOnceFivePodsAreReady()
    {
        var draft = Draft(5, Of(Nodes(3)));

        Assert.Null(draft.Refusal);
        Assert.EndsWith("patch rec a --type merge --patch '{\"spec\":{\"nodes\":5}}'", Assert.Single(draft.Kubectl), StringComparison.Ordinal);
        Assert.Contains(draft.WillHappen, sentence => sentence.Contains("2 of 5 nodes may fail", StringComparison.Ordinal));
        var look = draft.Steps[1].Look!;
        Assert.Equal((false, "3 of 5 ready"), (look(Of(Nodes(3)), false).Over, look(Of(Nodes(3)), false).Detail));
        Assert.True(look(Of(Nodes(5)), true).Over);
    }

    [Theory]
    [InlineData(null, 400)]
    [InlineData(1, 422)]
    [InlineData(4, 422)]
    public void Draft_WithoutAnOddNumberOfNodes_IsRefused(int? nodes, int status) =>
        Assert.Equal(status, Assert.Throws<OperationRefusedException>(() => Draft(nodes, Of(Nodes(3)))).Refusal.Status);

    [Fact]
    public void Draft_ToFewerNodes_IsRefusedWhereTheOperatorRemovesNone()
    {
        Assert.Equal(422, Draft(3, Of(Nodes(5))).Refusal?.Status);
        Assert.Null(Draft(3, Of(Nodes(5)) with { CanRemoveNodes = true }).Refusal);
    }

    [Fact]
    public void Draft_OfAClusterThatRecovers_IsRefused() =>
        Assert.Equal(409, Draft(5, Of(Cluster("a", "Initializing", recovery: true))).Refusal?.Status);

    private static ClusterSnapshot Nodes(int count)
    {
        var cluster = Cluster("a");
        return cluster with
        {
            Rec = cluster.Rec! with { Nodes = count },
            Pods = [.. Enumerable.Range(0, count).Select(n => new PodSnapshot($"a-{n}", "2/2", "Running", "0", "1m", null) { IsNode = true })],
        };
    }

    private static OperationDraft Draft(int? nodes, ObservedState world) =>
        new ScaleKind().Draft(new("scale", Cluster: "a", Nodes: nodes), world);
}
