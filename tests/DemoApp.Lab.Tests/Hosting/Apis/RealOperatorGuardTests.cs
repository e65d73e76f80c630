using DemoApp.Lab.Hosting;
using k8s;
using k8s.Models;
using Xunit;

namespace DemoApp.Lab.Tests.Hosting.Apis;

[CiTier]
public sealed class RealOperatorGuardTests
{
    private const string Operator = """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: redis-enterprise-operator}
        spec:
          selector: {matchLabels: {name: operator}}
          template:
            metadata: {labels: {name: operator}}
            spec: {containers: [{name: operator, image: "redislabs/operator:8.0.20-23"}]}
        """;

    private const string Rec = "{apiVersion: app.redislabs.com/v1, kind: RedisEnterpriseCluster, metadata: {name: shop}, spec: {nodes: 3}}";

    private const string Redb = "{apiVersion: app.redislabs.com/v1alpha1, kind: RedisEnterpriseDatabase, metadata: {name: testdb}}";

    private const string Mirror = """
        apiVersion: v1
        kind: Service
        metadata: {name: pay-east, labels: {mirror.linkerd.io/mirrored-service: "true"}}
        spec: {ports: [{port: 80}]}
        """;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("apis/apps/v1/namespaces/redis/deployments", Operator, "a real Redis Enterprise (Deployment redis-enterprise-operator")]
    [InlineData(
        "apis/app.redislabs.com/v1/namespaces/redis/redisenterpriseclusters", Rec, "a real Redis Enterprise (RedisEnterpriseCluster shop")]
    [InlineData("apis/app.redislabs.com/v1alpha1/namespaces/redis/redisenterprisedatabases", Redb, "redisenterprisedatabases/testdb")]
    [InlineData("api/v1/namespaces/redis/services", Mirror, "services/pay-east")]
    public async Task Lab_BesideObjectsThatItWouldTakeOver_StopsAndChangesNoCluster(string collection, string manifest, string found)
    {
        await using var lab = await LabOverGiven.PrepareAsync();
        var second = new ManifestSender(lab.B.Client);
        await second.CreateAsync("api/v1/namespaces", LabManifests.Text("namespace.yaml", ("NAMESPACE", "redis")), Ct);
        await second.CreateAsync("apis/apiextensions.k8s.io/v1/customresourcedefinitions", LabManifests.Text("rec-crd.yaml"), Ct);
        await second.CreateAsync("apis/apiextensions.k8s.io/v1/customresourcedefinitions", LabManifests.Text("redb-crd.yaml"), Ct);
        await lab.B.KubectlAsync("wait --for=condition=Established crd --all");
        await second.CreateAsync(collection, manifest, Ct);

        using var log = await lab.OtherAsync(".lab");

        Assert.Single(log.With($"cluster kind-b has {found} in namespace redis"));
        Assert.DoesNotContain((await lab.A.Client.CoreV1.ListNamespaceAsync(cancellationToken: Ct)).Items, ns => ns.Name() == "redis");
        Assert.Equal("", await lab.B.KubectlAsync("get leases,nodes,statefulsets -o name"));
    }
}
