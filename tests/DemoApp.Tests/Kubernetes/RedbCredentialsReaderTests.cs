using System.Text;
using System.Text.Json;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Resources;
using DemoApp.Tests.Running;
using k8s;
using k8s.Models;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

/// <summary>Asked of the lab's API server.</summary>
[CiTier]
public sealed class RedbCredentialsReaderTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string Cluster = "demo-clustera";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private ClusterApis Clusters => program.Services.GetRequiredService<ClusterApis>();

    [Fact]
    public async Task Database_WithASecret_SaysPortAndPassword()
    {
        using var client = new k8s.Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(Clusters.Home.Config.Kubeconfig, Cluster));
        await client.CoreV1.CreateNamespacedSecretAsync(
            new V1Secret { Metadata = new() { Name = "shop-password" }, Data = new Dictionary<string, byte[]> { ["password"] = Encoding.UTF8.GetBytes("pässword") } },
            "redis", cancellationToken: Ct);
        using var redb = JsonDocument.Parse(
            """
            {
              "apiVersion": "app.redislabs.com/v1alpha1", "kind": "RedisEnterpriseDatabase", "metadata": { "name": "shop" },
              "spec": { "databasePort": 12000, "databaseSecretName": "shop-password" }
            }
            """);
        await client.CustomObjects.CreateNamespacedCustomObjectAsync(
            redb.RootElement, "app.redislabs.com", "v1alpha1", "redis", "redisenterprisedatabases", cancellationToken: Ct);

        Assert.Equal(new(12000, "pässword", RequiresTls: false), await Clusters.Home.Credentials.ReadAsync("shop", withPassword: true, Ct));
    }

    [Fact]
    public async Task ActiveActiveDatabase_WithoutARedb_TakesThePortFromItsServiceAndThePasswordFromItsSecret()
    {
        using var client = new k8s.Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(Clusters.Home.Config.Kubeconfig, Cluster));
        await client.CoreV1.CreateNamespacedSecretAsync(
            new V1Secret { Metadata = new() { Name = "global" }, StringData = new Dictionary<string, string> { ["password"] = "shared" } },
            "redis", cancellationToken: Ct);
        await client.CoreV1.CreateNamespacedServiceAsync(
            new V1Service { Metadata = new() { Name = "geo" }, Spec = new() { Ports = [new() { Port = 13000 }] } },
            "redis", cancellationToken: Ct);
        using var reaadb = JsonDocument.Parse(
            """
            {
              "apiVersion": "app.redislabs.com/v1alpha1", "kind": "RedisEnterpriseActiveActiveDatabase", "metadata": { "name": "geo" },
              "spec": {
                "participatingClusters": [{ "name": "demo-clustera" }],
                "globalConfigurations": { "databaseSecretName": "global", "tlsMode": "enabled" }
              }
            }
            """);
        await client.CustomObjects.CreateNamespacedCustomObjectAsync(
            reaadb.RootElement, "app.redislabs.com", "v1alpha1", "redis", "redisenterpriseactiveactivedatabases", cancellationToken: Ct);

        using var geo = new ClusterApis(
            [Clusters.Home.Config with { Service = "geo" }], TimeProvider.System);
        Assert.Equal(new(13000, "shared", RequiresTls: true), await geo.Home.Credentials.ReadAsync("geo", withPassword: true, Ct));
    }

    [Theory]
    [InlineData("""{"spec":{"databasePort":12000,"databaseServicePort":6379},"status":{"internalEndpoints":[{"port":12000}]}}""", 6379)]
    [InlineData("""{"spec":{"tlsMode":"enabled"},"status":{"internalEndpoints":[{"port":12000}]}}""", 12000)]
    [InlineData("""{"spec":{"globalConfigurations":{"databasePort":12000}}}""", 12000)]
    [InlineData("""{"spec":{"tlsMode":"replica_ssl"}}""", null)]
    public void Database_NamesThePortOfItsService(string database, int? port)
    {
        using var document = JsonDocument.Parse(database);
        Assert.Equal(port, RedbCredentials.FindPort(ResourceJson.Read<DatabaseResource>(document.RootElement).Model));
    }

    [Fact]
    public async Task Database_WithoutASecret_AsksForNoPassword() =>
        Assert.Equal(new(11069, "", RequiresTls: false), await Clusters.Home.Credentials.ReadAsync("testdb", withPassword: true, Ct));

    [Fact]
    public async Task Database_ThatIsNotThere_IsSaid()
    {
        var error = await Assert.ThrowsAsync<ApiAnswerException>(() => Clusters.Home.Credentials.ReadAsync("nothing", withPassword: true, Ct));
        Assert.Equal("namespace redis in demo-clustera has no REDB or REAADB named nothing", error.Message);
    }

    [Fact]
    public async Task Secret_ThatMayNotBeRead_NamesTheRightAndIsNotNeededWithoutIt()
    {
        var config = Clusters.Home.Config with { Context = $"{Cluster}-view" };
        using var viewer = new ClusterApis([config], TimeProvider.System);
        var error = await Assert.ThrowsAsync<ApiAnswerException>(() => viewer.Home.Credentials.ReadAsync("testdb", withPassword: true, Ct));
        Assert.Equal("not allowed: get secrets/redb-testdb in namespace redis of demo-clustera (verb missing: get)", error.Message);
        Assert.Equal(new(11069, null, RequiresTls: false), await viewer.Home.Credentials.ReadAsync("testdb", withPassword: false, Ct));
    }

    [Fact]
    public async Task Database_WithoutAPortOrAService_HasNoPortYet()
    {
        using var client = new k8s.Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(program.Kubeconfig, Cluster));
        using var reaadb = JsonDocument.Parse(
            """
            { "apiVersion": "app.redislabs.com/v1alpha1", "kind": "RedisEnterpriseActiveActiveDatabase", "metadata": { "name": "new" },
              "spec": { "participatingClusters": [{ "name": "demo-clustera" }] } }
            """);
        await client.CustomObjects.CreateNamespacedCustomObjectAsync(
            reaadb.RootElement, "app.redislabs.com", "v1alpha1", "redis", "redisenterpriseactiveactivedatabases", cancellationToken: Ct);
        using var apis = new ClusterApis([Clusters.Home.Config with { Service = "new" }], TimeProvider.System);

        var error = await Assert.ThrowsAsync<ApiAnswerException>(() => apis.Home.Credentials.ReadAsync("new", withPassword: false, Ct));

        Assert.Equal("database new in demo-clustera has no port yet", error.Message);
    }
}
