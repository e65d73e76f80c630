using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using DemoApp.Kubernetes.Resources;
using k8s.Models;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Kubernetes.Federation;

/// <summary>What is behind the federated service, by what each product writes into a cluster.</summary>
public sealed class FederatedStatusTests
{
    private const string Mirrored = """{"metadata":{"name":"testdb-federated","labels":{"mirror.linkerd.io/mirrored-service":"true"}},"spec":{}}""";
    private const string Calicos =
        """{"metadata":{"name":"testdb-federated","annotations":{"federation.tigera.io/serviceSelector":"federation == \"yes\""}},"spec":{}}""";

    private static readonly ClusterConfig Config = new("a", null, null, "redis", "a", "testdb");

    [Fact]
    public void CalicosService_WithoutEndpoints_IsNotFederatedYet() =>
        Assert.Null(FederatedStatus.EndpointsOf(Config, new() { Federated = Tables.Create<V1Service>(Calicos) }));

    [Fact]
    public void Import_WithSlices_HasTheirEndpoints()
    {
        var seen = new ClusterTables
        {
            Imports = Tables.Create<PartialObject>("""{"metadata":{"name":"testdb"}}"""),
            Slices = Tables.Create<V1EndpointSlice>(
                """{"metadata":{"name":"x","labels":{"multicluster.kubernetes.io/service-name":"testdb"}},"ports":[{"port":11069}],"endpoints":[{"addresses":["10.0.0.1"]}]}"""),
        };

        Assert.Equal([new("10.0.0.1:11069", null, true)], FederatedStatus.EndpointsOf(Config, seen)!.Value);
        Assert.False(FederatedStatus.IsMeshed(Config, seen));
        Assert.True(FederatedStatus.IsMeshed(Config, seen with { Slices = Tables.Create<V1EndpointSlice>() }));
    }

    /// <summary>Linkerd keeps the addresses to itself: the program knows them from testdb of the clusters that take part.</summary>
    [Fact]
    public void MeshedClusters_HaveTheDatabasesOfEachOther_AndNobodyElses()
    {
        var seen = new ClusterTables { Federated = Tables.Create<V1Service>(Mirrored) };
        Assert.Empty(FederatedStatus.EndpointsOf(Config, seen)!.Value);
        Assert.True(FederatedStatus.IsMeshed(Config, seen));
        Assert.False(FederatedStatus.IsOfOthers(seen));

        var joined = FederatedStatus.Join(
        [
            Cluster("a") with { IsMeshed = true, Federated = [new("10.0.0.1:11069", "a-0", true)], Endpoints = ["10.0.0.1:11069"] },
            Cluster("b") with { IsMeshed = true, Federated = [], Endpoints = ["10.0.0.2:11069"] },
            Cluster("c") with { Endpoints = ["10.0.0.3:11069"] },
        ]);
        Assert.Equal([new("10.0.0.1:11069", "a-0", true), new("10.0.0.2:11069", "b", true)], joined[0].Federated!.Value);
        Assert.Equal(["10.0.0.1:11069", "10.0.0.2:11069"], joined[1].Federated!.Value.Select(one => one.Address));
        Assert.Null(joined[2].Federated);
    }
}
