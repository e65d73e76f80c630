using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Resources;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

/// <summary>What a cluster's ConfigMap demoapp-route says, out of the API server's table.</summary>
public sealed class RouteOfClusterTests
{
    private static readonly ClusterConfig Config = new("demo-clustera", null, null, "redis", "demo-clustera", "testdb");

    [Theory]
    [InlineData("""{"service":"testdb-federated"}""", "testdb-federated")]
    [InlineData("""{"service":" no such thing"}""", " no such thing")]
    [InlineData("""{"other":"x"}""", "testdb")]
    [InlineData("null", "testdb")]
    public void Route_OfTheConfigMap_IsItsServiceVerbatim(string data, string expected) =>
        Assert.Equal(expected, RouteOf($$"""{"metadata":{"name":"demoapp-route"},"data":{{data}} }"""));

    [Fact]
    public void Route_WithoutAConfigMap_IsTestdb() => Assert.Equal("testdb", RouteOf());

    [Fact]
    public void Route_NotListedYet_StaysWhatItWas() =>
        Assert.Equal("testdb-federated", Build(ClusterSnapshot.Unseen(Config) with { Route = "testdb-federated" }, ResourceTable<V1ConfigMap>.Empty).Route);

    private static string? RouteOf(params string[] maps) => Build(ClusterSnapshot.Unseen(Config), Tables.Create<V1ConfigMap>(maps)).Route;

    private static ClusterSnapshot Build(ClusterSnapshot before, ResourceTable<V1ConfigMap> routes) =>
        SnapshotBuilder.Build(before, Config, new() { Tables = new() { Routes = routes } });
}
