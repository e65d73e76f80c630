using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Resources;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

public sealed class ServiceEndpointsTests
{
    private static readonly ResourceTable<V1Endpoints> Endpoints = Tables.Create<V1Endpoints>(
        """{"metadata":{"name":"testdb"},"subsets":[{"addresses":[{"ip":"10.0.0.9"}],"notReadyAddresses":[{"ip":"10.0.0.8"}],"ports":[{"port":11069}]}]}""");

    [Fact]
    public void Service_WithSlices_IsReadFromThemAndNotFromItsEndpoints()
    {
        var slices = Tables.Create<V1EndpointSlice>(
            """{"metadata":{"name":"testdb-x1","labels":{"kubernetes.io/service-name":"testdb"}},"ports":[{"port":11069}],"endpoints":[{"addresses":["10.0.0.1"],"targetRef":{"name":"a-0"},"conditions":{}}]}""",
            """{"metadata":{"name":"testdb-x2","labels":{"kubernetes.io/service-name":"testdb"}},"ports":[{"port":11069}],"endpoints":[{"addresses":["fd00::2"],"conditions":{"ready":false}}]}""",
            """{"metadata":{"name":"other-x1","labels":{"kubernetes.io/service-name":"other"}},"ports":[{"port":1}],"endpoints":[{"addresses":["10.0.0.3"]}]}""");

        Assert.Equal(
            [new("10.0.0.1:11069", "a-0", true), new("[fd00::2]:11069", null, false)], ServiceEndpoints.Find("testdb", slices, Endpoints)!.Value);
    }

    [Theory]
    [InlineData("""{"ready":false,"serving":true,"terminating":true}""", true)]
    [InlineData("""{"ready":false,"terminating":true}""", true)]
    [InlineData("""{"ready":false,"serving":false,"terminating":true}""", false)]
    [InlineData("""{"ready":false,"serving":true}""", false)]
    public void Endpoint_ServesWhileTerminating_AsForKubeProxy(string conditions, bool expected)
    {
        var slices = Tables.Create<V1EndpointSlice>($$"""
            {"metadata":{"name":"testdb-x1","labels":{"kubernetes.io/service-name":"testdb"} },"ports":[{"port":11069}],
             "endpoints":[{"addresses":["10.0.0.1"],"conditions":{{conditions}} }]}
            """);

        Assert.Equal(expected, Assert.Single(ServiceEndpoints.Find("testdb", slices, Endpoints)!.Value).ServesWhileTerminating);
    }

    [Fact]
    public void Service_WithoutSlices_IsReadFromItsEndpoints()
    {
        Assert.Equal(
            [new("10.0.0.9:11069", null, true), new("10.0.0.8:11069", null, false)], ServiceEndpoints.Find("testdb", Tables.Create<V1EndpointSlice>(), Endpoints)!.Value);
        Assert.Null(ServiceEndpoints.Find("testdb-federated", Tables.Create<V1EndpointSlice>(), Endpoints));
    }

    [Fact]
    public void Service_WhoseOnlySliceIsEmpty_HasNoEndpoints()
    {
        var slices = Tables.Create<V1EndpointSlice>("""{"metadata":{"name":"testdb-x1","labels":{"kubernetes.io/service-name":"testdb"}},"ports":null,"endpoints":null}""");
        Assert.Empty(ServiceEndpoints.Find("testdb", slices, Endpoints)!.Value);
    }
}
