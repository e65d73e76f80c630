using System.Collections.Immutable;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Resources;
using DemoApp.Kubernetes.Watches;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

public sealed class SnapshotBuilderTests
{
    private static readonly ClusterConfig Config = new("a", null, null, "redis", "a", "testdb");
    private static readonly DateTimeOffset Now = new(2026, 1, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly ProbeStatus Reachable = new() { IsReachable = true, ObservedAt = Now };

    [Theory]
    [InlineData(true, 19, null, false)]
    [InlineData(false, 2, null, false)]
    [InlineData(false, 7, null, true)]
    [InlineData(false, 2, "watch", false)]
    [InlineData(false, 25, "watch", true)]
    [InlineData(false, 1, "list", true)]
    public void Watch_IsStale_IfItNeitherStreamsNorPolls(bool isStreaming, int age, string? failedVerb, bool isStale)
    {
        var error = failedVerb is null ? null : new WatchError(failedVerb, "timed out", IsForbidden: false);
        var pods = new WatchStatus { SyncedAt = Now.AddSeconds(-age), IsStreaming = isStreaming, Error = error };

        var snapshot = Build(Reachable, (ResourceQuery.Pods, pods));

        Assert.Equal((!isStale, isStale ? pods.SyncedAt : Now), (snapshot.IsCurrent, snapshot.ObservedAt));
    }

    [Fact]
    public void Cluster_AfterAnOutage_IsConnectedOnceItsWatchesHaveListed()
    {
        var back = Reachable with { PreviousError = "refused" };

        var behind = Build(back, (ResourceQuery.Pods, new() { Error = new("list", "refused", IsForbidden: false) }));
        var listed = Build(back, (ResourceQuery.Pods, new() { SyncedAt = Now }));

        Assert.Equal((false, "refused", 0), (behind.Connected, behind.Error, behind.Stale.Length));
        Assert.Equal((true, null), (listed.IsCurrent, listed.Error));
    }

    [Fact]
    public void ForbiddenResource_IsNotStale_AndIsMissingOnlyIfNothingReplacesIt()
    {
        var allowed = new WatchStatus { SyncedAt = Now };
        var forbidden = allowed with { Error = new("list", "forbidden", IsForbidden: true) };

        var replaced = Build(Reachable, (ResourceQuery.Slices, forbidden), (ResourceQuery.Endpoints, allowed), (ResourceQuery.Chaos, forbidden));
        var missing = Build(Reachable, (ResourceQuery.Slices, forbidden), (ResourceQuery.Endpoints, forbidden));

        Assert.Empty(replaced.NotAllowed);
        Assert.Equal(new("list", "discovery.k8s.io", "endpointslices"), Assert.Single(missing.NotAllowed).Need);
        Assert.True(missing.IsCurrent);
    }

    [Theory]
    [InlineData("""{"phase":"Pending"}""", 0)]
    [InlineData("""{"conditions":[null,{"type":"Ready","status":"False","lastTransitionTime":"2026-01-01T13:05:00+01:00"}]}""", 5)]
    [InlineData("""{"conditions":[{"type":"Ready","status":"True","lastTransitionTime":"2026-01-01T12:05:00Z"}]}""", null)]
    [InlineData("""{"conditions":[{"type":"Ready","status":"False","lastTransitionTime":"yesterday"}]}""", null)]
    [InlineData("""{"conditions":7}""", null)]
    public void Pod_IsUnready_SinceTheTimeInItsStatus(string status, int? minutes)
    {
        var pods = Tables.Create<V1Pod>($$"""{"metadata":{"name":"a-0","creationTimestamp":"2026-01-01T12:00:00Z"},"status":{{status}} }""");

        var snapshot = SnapshotBuilder.Build(ClusterSnapshot.Unseen(Config), Config, new() { Tables = new() { Pods = pods } });

        Assert.Equal(Now + (minutes * TimeSpan.FromMinutes(1)), Assert.Single(snapshot.Pods).UnreadySince);
    }

    [Fact]
    public void Database_ThatOnlyASettingDescribes_MayHaveAReplica()
    {
        var config = Config with { IsActiveActive = true };

        Assert.Null(Assert.Single(SnapshotBuilder.Build(ClusterSnapshot.Unseen(config), config, new()).Databases).HasReplica);
    }

    [Fact]
    public void Refresh_AfterAFailedProbe_ShowsTheError_AndKeepsThePods()
    {
        var pods = Tables.Create<V1Pod>("""{"metadata":{"name":"a-0"}}""");
        var reports = new ClusterReports { Probe = Reachable, Tables = new() { Pods = pods } };
        var built = SnapshotBuilder.Build(ClusterSnapshot.Unseen(Config), Config, reports);

        var refreshed = SnapshotBuilder.Refresh(built, Config, reports with { Probe = new() { Error = "refused" } });

        Assert.Equal((false, "refused"), (refreshed.Connected, refreshed.Error));
        Assert.Same(Assert.Single(built.Pods), Assert.Single(refreshed.Pods));
    }

    private static ClusterSnapshot Build(ProbeStatus probe, params (ResourceQuery Query, WatchStatus Status)[] watches)
    {
        var reports = new ClusterReports { Probe = probe, Watches = watches.ToImmutableDictionary(watch => watch.Query, watch => watch.Status) };
        return SnapshotBuilder.Build(ClusterSnapshot.Unseen(Config), Config, reports);
    }
}
