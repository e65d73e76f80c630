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

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("apis/apps/v1/namespaces/redis/deployments", Operator, "Deployment redis-enterprise-operator")]
    [InlineData("apis/app.redislabs.com/v1/namespaces/redis/redisenterpriseclusters", Rec, "RedisEnterpriseCluster shop")]
    public async Task Lab_BesideARealRedisEnterprise_StopsAndChangesNoCluster(string collection, string manifest, string found)
    {
        await using var lab = await LabOverGiven.PrepareAsync();
        var second = new ManifestSender(lab.B.Client);
        await second.CreateAsync("api/v1/namespaces", LabManifests.Text("namespace.yaml", ("NAMESPACE", "redis")), Ct);
        await second.CreateAsync("apis/apiextensions.k8s.io/v1/customresourcedefinitions", LabManifests.Text("rec-crd.yaml"), Ct);
        await lab.B.KubectlAsync("wait --for=condition=Established crd --all");
        await second.CreateAsync(collection, manifest, Ct);

        var code = Environment.ExitCode;
        using var log = await lab.OtherAsync(".lab");
        Environment.ExitCode = code;

        Assert.Single(log.With($"cluster kind-b has a real Redis Enterprise ({found} in namespace redis)"));
        Assert.DoesNotContain((await lab.A.Client.CoreV1.ListNamespaceAsync(cancellationToken: Ct)).Items, ns => ns.Name() == "redis");
        Assert.Equal("", await lab.B.KubectlAsync("get leases,nodes,statefulsets -o name"));
    }
}
