using DemoApp.Features.Diagnosis;
using DemoApp.Features.Reports.Model;
using DemoApp.Kubernetes;
using DemoApp.Redis;
using DemoApp.Tests.Features.Operations;
using Xunit;

namespace DemoApp.Tests.Features.Diagnosis;

public sealed class EndpointCountTests
{
    private static readonly ClusterSnapshot Empty = Worlds.Seen("a");

    private static readonly ClusterSnapshot Federated = Empty with
    {
        Endpoints = ["10.0.0.1:6379"],
        Federated = [new("10.0.0.1:6379", null, true), new("10.1.0.1:6379", null, true), new("10.2.0.1:6379", null, false)],
    };

    [Theory]
    [InlineData(TestdbRoute.Own, 1)]
    [InlineData(TestdbRoute.Federated, 2)]
    [InlineData(TestdbRoute.Group, null)]
    public void Count_IsOfTheShopsService(string route, int? expected) => AssertCount(expected, Observe(Federated, route));

    [Fact]
    public void EmptyList_CountsOnlyIfItWasObserved()
    {
        ClusterSnapshot[] unknown =
        [
            Empty with { Rec = null },
            Empty with { Connected = false },
            Empty with { IsListed = false },
            Empty with { Stale = [new("endpointslices", null, "timeout")] },
            Empty with { NotAllowed = [new(new("list", "discovery.k8s.io", "endpointslices"), "a", "redis", false, null)] },
        ];

        AssertCount(0, Observe(Empty));
        Assert.All(unknown, cluster => AssertCount(null, Observe(cluster)));
    }

    [Fact]
    public void ShopThatIsServed_IsNotSaidToLackAnEndpoint() => AssertCount(null, Observe(Empty) with { Shop = TestdbStatus.Serving });

    [Fact]
    public void HiddenCause_HasNoCount() => AssertCount(null, Observe(Empty).WithoutCause());

    [Fact]
    public void FederatedService_IsMissing_OnlyIfTheShopUsesIt_AndItIsKnownNotToExist()
    {
        ClusterFacts[] observed =
        [
            Observe(Empty, TestdbRoute.Federated),
            Observe(Empty),
            Observe(Federated, TestdbRoute.Federated),
            Observe(Empty with { FederatedUid = "without-endpoints" }, TestdbRoute.Federated),
            Observe(Empty with { IsListed = false }, TestdbRoute.Federated),
            Observe(Empty with { NotAllowed = [new(new("list", "", "services"), "a", "redis", false, null)] }, TestdbRoute.Federated),
        ];

        Assert.Equal([true, false, false, false, false, false], observed.Select(facts => Replay(facts).LacksService));
    }

    [Fact]
    public void EmptyService_IsAnObstacle_OnlyBesideAnActiveDatabase_AndNotIfTheCauseIsHidden()
    {
        var database = new DatabaseSnapshot(Empty.Database, IsPersistent: true, IsActiveActive: true);
        var active = Empty with { Pods = Facts.Parse("ok").Quorum.Pods, Databases = [database] };
        ClusterFacts[] others =
        [
            Observe(active).WithoutCause(),
            Observe(active with { Endpoints = Federated.Endpoints }),
            Observe(active with { Databases = [] }),
            Observe(active with { Databases = [database with { IsInRecovery = true }] }),
        ];

        Assert.Equal(Obstacle.NoEndpoint, Replay(Observe(active, TestdbRoute.Group)).Obstacle);
        Assert.All(others, facts => Assert.Equal(Obstacle.None, Replay(facts).Obstacle));
    }

    private static ClusterDiagnosis Replay(ClusterFacts live) =>
        ClusterDiagnosis.Next(null, RecordedFacts.From(live).ToFacts("a"), DateTimeOffset.UnixEpoch);

    private static ClusterFacts Observe(ClusterSnapshot cluster, string route = TestdbRoute.Own) =>
        ClusterFacts.From(cluster, Worlds.Health("a", TestdbStatus.Refused), route, TestdbStatus.Refused);

    /// <summary>A replay has to show what the room saw.</summary>
    private static void AssertCount(int? expected, ClusterFacts live) => Assert.All(
        [live, RecordedFacts.From(live).ToFacts("a")],
        facts => Assert.Equal(expected, ClusterDiagnosis.Next(null, facts, DateTimeOffset.UnixEpoch).Endpoints));
}
