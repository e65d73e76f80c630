using System.Net;
using DemoApp.Features.Sites;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using DemoApp.Kubernetes.Resources;
using DemoApp.Platform.Files;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using DemoApp.Tests.Features.Operations;
using DemoApp.Tests.Kubernetes;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Features.Sites;

public sealed class DerivedAddressTests
{
    [Theory]
    [InlineData("Calico", null, "testdb-federated.redis.svc:11069")]
    [InlineData("Calico", 15000, "testdb-federated.redis.svc:15000")]
    [InlineData("MultiClusterServices", null, "testdb.redis.svc.clusterset.local:12345")]
    [InlineData("Linkerd", null, "testdb-federated.redis.svc:12345")]
    [InlineData("Cilium", null, "")]
    public void DocumentedOverlay_ReachesTheFederatedService_WithoutASetting(string product, int? existingPort, string address)
    {
        var settings = ManifestFiles.Text("k8s/overlays/two-clusters/clusters.env")
            .Replace("__", ":", StringComparison.Ordinal).Replace("11069", "12345", StringComparison.Ordinal).Split('\n');
        var sites = Target.Bind(new ConfigurationBuilder().AddCommandLine(settings).Build()).Clusters
            .Select(SiteSettings.ToSite).ToArray();
        var clusters = sites.Select(site => Worlds.Seen(site.Name) with
        {
            Federations = [new(Enum.Parse<FederationProduct>(product), "", "")],
            FederatedPort = existingPort,
        });

        ClusterFollower.DeriveFederatedAddresses(sites, [.. clusters]);

        var endpoints = sites.SelectMany(site => site.TargetsOf(TestdbRoute.Federated, []))
            .Select(target => (DnsEndPoint)target.Access.Read().EndPoints[0]);
        Assert.Equal(address, string.Join(' ', endpoints.Select(endpoint => $"{endpoint.Host}:{endpoint.Port}")));
    }

    [Fact]
    public void CalicosPort_IsThatOfTheManifest() => Assert.Equal(FederatedAddress.CalicoPort, FederatedService.Read().Spec.Ports[0].Port);

    [Theory]
    [InlineData("RedisDefaultPort", "null", 6379)]
    [InlineData("RedisDefaultPort", "7000", 7000)]
    [InlineData("DatabasePortForward", "null", 12000)]
    public void ServicePort_FollowsTheRecsPolicy(string policy, string servicePort, int port)
    {
        var recs = Tables.Create<RecResource>(
            $$"""{"metadata":{"name":"a"},"spec":{"servicesRiggerSpec":{"databaseServicePortPolicy":"{{policy}}"} } }""");
        var databases = Tables.Create<DatabaseResource>(
            $$"""{"metadata":{"name":"a"},"spec":{"databasePort":12000,"databaseServicePort":{{servicePort}} } }""");

        Assert.Equal(port, RedbCredentials.FindPort(databases.Find("a")!, recs.Find("a")));
    }
}
