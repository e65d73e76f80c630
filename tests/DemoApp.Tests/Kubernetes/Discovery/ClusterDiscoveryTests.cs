using System.Collections.Immutable;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Discovery;
using DemoApp.Platform.Targets;
using k8s;
using k8s.Models;
using Microsoft.Extensions.Configuration;
using Xunit;

namespace DemoApp.Tests.Kubernetes.Discovery;

public sealed class ClusterDiscoveryTests
{
    [Fact]
    public void SeveralRecsOrDatabases_AreListedWithTheirSetting()
    {
        var entry = Entries("0:Context=east")[0];

        List<string> errors = [];
        Assert.Null(ClusterDiscovery.ChooseRec(entry, [new("a", "redis"), new("b", "redis")], errors));
        Assert.Null(ClusterDiscovery.ChooseDatabase(entry, [new("cart", true), new("testdb", false)], errors));

        Assert.Equal(
            "Context east has several RedisEnterpriseClusters in namespace redis. Found a, b. Choose with --Clusters:0:Rec=a.",
            errors[0]);
        Assert.Equal(
            "Context east has several databases in namespace redis. Found cart, testdb. Choose with --Clusters:0:Database=cart.",
            errors[1]);
    }

    [Theory]
    [InlineData("a", "east", null, "a")]
    [InlineData("a b", "b", null, "b")]
    [InlineData("a b", "b", "a", "a")]
    [InlineData("a", "a", "missing", null)]
    public void Rec_IsTheConfiguredOne_OrTheOnlyOne_OrNamedAfterTheCluster(string found, string name, string? configured, string? chosen)
    {
        var entry = new ClusterSettings("Clusters:0") { Name = name, Rec = configured };
        ImmutableArray<FoundRec> recs = [.. found.Split(' ').Select(rec => new FoundRec(rec, "redis"))];

        Assert.Equal(chosen, ClusterDiscovery.ChooseRec(entry, recs, [])?.Rec);
    }

    [Fact]
    public void ConfiguredRedbAndName_AreKept()
    {
        var entry = new ClusterSettings("Clusters:0") { Discover = true, Name = "east", Rec = "rec", Redb = "orders", Database = "cart" };

        Assert.Equal("orders", ClusterDiscovery.ChooseDatabase(entry, [new("cart", true)], [])?.Redb);
        Assert.Equal("east", ClusterDiscovery.ChooseNames([entry])[0].Name);
    }

    [Theory]
    [InlineData("cart", "cart")]
    [InlineData("testdb", null)]
    public void ChosenDatabase_TakesItsPasswordFromKubernetes_OnlyIfAResourceDescribesIt(string database, string? redb)
    {
        var entry = Entries($"0:Database={database}")[0];

        entry = ClusterDiscovery.ChooseDatabase(entry, [new("cart", true), new("testdb", false)], [])!;
        Assert.Equal((database, redb), (entry.Database, entry.Redb));
    }

    [Fact]
    public void Names_AreValidAndDistinct_ForAnyRecs()
    {
        var random = new Random(1);
        for (var i = 0; i < 500; i++)
        {
            var entries = Entries($"0:Rec={NextName()}", $"1:Rec={NextName()}");

            entries = ClusterDiscovery.ChooseNames(entries);

            Assert.All(entries, entry => Assert.Matches("^[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$", entry.Name));
            Assert.NotEqual(entries[0].Name, entries[1].Name);
        }

        string NextName() => random.GetString("aaaA1-_:/@. ü", random.Next(1, 100));
    }

    [Theory]
    [InlineData("other", "rec other")]
    [InlineData("rec", "cluster-0 cluster-1")]
    public void Names_ComeFromTheRecs_AndNeverFromTheContexts(string secondRec, string names)
    {
        var entries = Entries("0:Rec=rec", $"1:Rec={secondRec}", "0:Context=arn:aws:eks:eu:1:cluster/East", "1:Context=gke_shop_west");

        entries = ClusterDiscovery.ChooseNames(entries);

        Assert.Equal(names, string.Join(' ', entries.Select(entry => entry.Name)));
    }

    [Fact]
    [CiTier]
    public async Task Database_WithoutAResource_IsFoundByTheServiceThatHasItsName()
    {
        const string Selector = "selector: {redis.io/bdb-1: '1'}";
        await using var cluster = await WatchedCluster.StartAsync();
        (string Name, string Spec)[] services =
        [
            ("cart", Selector), ("cart-headless", $"{Selector}, clusterIP: None"), ("cart-outside", $"{Selector}, type: NodePort"),
            ("redis-12000", Selector), ("testdb-federated", Selector), ("web", "selector: {app: web}"), ("manual", "type: ClusterIP"),
        ];
        foreach (var (name, spec) in services)
        {
            var service = KubernetesYaml.Deserialize<V1Service>(
                $$"""{metadata: {name: {{name}} }, spec: {ports: [{port: 1}], {{spec}} } }""");
            await cluster.Client.CoreV1.CreateNamespacedServiceAsync(
                service, WatchedCluster.Namespace, cancellationToken: TestContext.Current.CancellationToken);
        }
        using var api = new ClusterApi(cluster.Config, TimeProvider.System);

        var found = await new RedisResources(api.Calls).ListDatabasesAsync(TestContext.Current.CancellationToken);

        Assert.Equal(new("cart", HasResource: false), Assert.Single(found));
    }

    [Theory]
    [InlineData("team", null, true, true)]
    [InlineData("team", null, false, true)]
    [InlineData("team", "redis", true, false)]
    [InlineData("team", "team", true, false)]
    [InlineData("redis", null, true, false)]
    [InlineData("empty", null, true, false)]
    public async Task ContextNamespace_WithARec_StopsTheStart_UnlessANamespaceIsSet(
        string contextNamespace, string? setting, bool discovers, bool stops)
    {
        await using var server = await FakeApiServer.StartAsync(http => http.Request.Path.Value!.Split('/')[^2..] switch
        {
            [("team" or "redis") and var space, "redisenterpriseclusters"] =>
                FakeApiServer.RespondAsync(http, 200, $$$"""{"items":[{"metadata":{"name":"rec","namespace":"{{{space}}}"}}]}"""),
            _ => FakeApiServer.RespondAsync(http, 200, """{"items":[]}"""),
        });
        server.WriteKubeconfig(space: contextNamespace);
        var entry = Entries("0:Context=a", "0:Database=testdb", $"0:Kubeconfig={server.Config.Kubeconfig}")[0];

        List<string> errors = [];
        await ClusterDiscovery.CompleteAsync(
            [entry with { Namespace = setting, Discover = discovers }], errors, TestContext.Current.CancellationToken);

        const string Error = "Context a uses namespace team, which has the RedisEnterpriseCluster rec, but DemoApp's default is redis. "
            + "Choose with --Clusters:0:Namespace=team or --Clusters:0:Namespace=redis. "
            + "With --context, --namespace sets it for all clusters.";
        Assert.Equal(stops ? [Error] : [], errors);
    }

    [Theory]
    [InlineData("team", null, true, true)]
    [InlineData("team", null, false, true)]
    [InlineData("team", "redis", true, false)]
    [InlineData("default", null, true, false)]
    public async Task ContextNamespace_ThatMayNotBeListed_StopsTheStart_UnlessANamespaceIsSet(
        string contextNamespace, string? setting, bool discovers, bool stops)
    {
        await using var server = await FakeApiServer.StartAsync(http => http.Request.Path.Value!.Split('/')[^2..] switch
        {
            ["redis", "redisenterpriseclusters"] =>
                FakeApiServer.RespondAsync(http, 200, """{"items":[{"metadata":{"name":"rec","namespace":"redis"}}]}"""),
            _ => FakeApiServer.RespondAsync(http, 403, "no"),
        });
        server.WriteKubeconfig(space: contextNamespace);
        var entry = Entries("0:Context=a", "0:Database=testdb", $"0:Kubeconfig={server.Config.Kubeconfig}")[0];

        List<string> errors = [];
        await ClusterDiscovery.CompleteAsync(
            [entry with { Namespace = setting, Discover = discovers }], errors, TestContext.Current.CancellationToken);

        const string Error = "Context a uses namespace team, but DemoApp's default is redis. It may not list the RedisEnterpriseClusters "
            + "in team, so it cannot tell which namespace you mean. "
            + "Choose with --Clusters:0:Namespace=team or --Clusters:0:Namespace=redis. "
            + "With --context, --namespace sets it for all clusters.";
        Assert.Equal(stops ? [Error] : [], errors);
    }

    private static ImmutableArray<ClusterSettings> Entries(params string[] settings)
    {
        var configuration = new ConfigurationBuilder().AddCommandLine([.. settings.Select(setting => $"Clusters:{setting}")]).Build();
        return [.. Target.Bind(configuration).Clusters.Select(entry => entry with { Discover = true })];
    }
}
