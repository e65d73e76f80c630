using DemoApp.Kubernetes;
using DemoApp.Tests.Features.Operations;
using Xunit;

namespace DemoApp.Tests.Features.Diagnosis;

public sealed class ClusterHistoryTests
{
    private static readonly DateTimeOffset Start = DateTimeOffset.UnixEpoch.AddDays(10);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Replication_DuringAnOutage_IsTheStatusFromBeforeIt(bool wasUp)
    {
        var history = Observed.Nothing.Next(Cluster(isUp: wasUp), serves: true)
            .Next(Cluster(isUp: !wasUp, recovery: true), serves: true)
            .Next(Cluster(ready: 0, recovery: true), serves: false)
            .Next(Cluster(isUp: !wasUp), serves: false);

        Assert.Equal(wasUp, history.WasReplicating);
        Assert.Equal(!wasUp, history.Next(Cluster(isUp: !wasUp), serves: true).WasReplicating);
    }

    [Fact]
    public void Replication_WhileOnlyDemoAppCannotReachTheDatabase_StaysCurrent() => Assert.False(
        Observed.Nothing.Next(Cluster(isUp: true), serves: true).Next(Cluster(isUp: false), serves: false).WasReplicating);

    [Fact]
    public void Replication_OfAnOutageThatBeganUnobserved_IsNotKnown()
    {
        var blind = Observed.Nothing.Next(Cluster(isUp: true), serves: true).Next(Cluster() with { Connected = false }, serves: true);

        Assert.False(blind.Next(Cluster(isUp: true, ready: 0), serves: false).WasReplicating);
    }

    [Fact]
    public void QuorumLoss_DatesFromItsFirstObservationUntilTheQuorumReturns()
    {
        var lost = Observed.Nothing.Next(Cluster(ready: 1), serves: false);
        var later = Cluster(ready: 0) with { ObservedAt = Start.AddMinutes(5) };

        Assert.Equal(Start, lost.Next(later, serves: false).QuorumLostAt);
        Assert.Equal(later.ObservedAt, lost.Next(Cluster(ready: 2), serves: false).Next(later, serves: false).QuorumLostAt);
    }

    [Fact]
    public void QuorumLoss_WithOnePodUnreadyForDays_DatesFromTheSecondPod()
    {
        var cluster = Cluster(ready: 1);
        var pods = cluster.Pods.SetItem(1, cluster.Pods[1] with { UnreadySince = Start.AddDays(-3) });

        var unready = cluster with { Pods = pods.SetItem(2, pods[2] with { UnreadySince = Start.AddSeconds(-2) }) };
        Assert.Equal(Start.AddSeconds(-2), Observed.Nothing.Next(unready, serves: false).QuorumLostAt);
        Assert.Equal(Start, Observed.Nothing.Next(cluster with { Pods = pods.RemoveAt(2) }, serves: false).QuorumLostAt);
    }

    private static ClusterSnapshot Cluster(bool isUp = false, int ready = 3, bool recovery = false) => Worlds.Seen("a") with
    {
        ObservedAt = Start,
        Rec = new("a", "Running", "Valid", recovery) { Nodes = 3 },
        Databases = [new("testdb", IsPersistent: true, IsActiveActive: true) { IsReplicating = isUp }],
        Pods = [.. Enumerable.Range(0, 3).Select(
            n => new PodSnapshot($"a-{n}", n < ready ? "2/2" : "1/2", "Running", "0", "9d", null) { IsNode = true })],
    };
}
