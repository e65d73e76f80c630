using System.Text.RegularExpressions;
using DemoApp.Features.Operations.Kinds;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using DemoApp.Platform.Targets;
using DemoApp.Redis;
using Microsoft.Extensions.Configuration;
using Xunit;
using static DemoApp.Tests.Features.Operations.Worlds;

namespace DemoApp.Tests.Features.Operations.Kinds;

/// <summary>Real databases are not called testdb. Only the routes and the federated Service keep that name.</summary>
public sealed partial class DatabaseNameTests
{
    [Theory]
    [InlineData(null, null, null, "testdb", "testdb")]
    [InlineData("shopdb", null, null, "shopdb", "shopdb")]
    [InlineData(null, "shopdb", null, "shopdb", "shopdb")]
    [InlineData("shopdb", null, "redis-12000", "shopdb", "redis-12000")]
    public void Names_ThatAreNotSet_FollowTheRedb(string? redb, string? database, string? service, string expected, string expectedService)
    {
        var settings = new Dictionary<string, string?> { ["0:Redb"] = redb, ["0:Database"] = database, ["0:Service"] = service };
        var config = ClusterConfig.From(
            ClusterSettings.Bind(new ConfigurationBuilder().AddInMemoryCollection(settings).Build().GetSection("0"), []));

        Assert.Equal((expected, expectedService), (config.Database, config.Service));
    }

    [Theory]
    [InlineData(nameof(FederationProduct.Calico))]
    [InlineData(nameof(FederationProduct.MultiClusterServices))]
    [InlineData(nameof(FederationProduct.Linkerd))]
    [InlineData(nameof(FederationProduct.Cilium))]
    public void Plans_OfEveryKind_UseTheConfiguredNames(string product)
    {
        var healthy = World(Enum.Parse<FederationProduct>(product));
        var down = healthy with { Testdb = [Health("a", TestdbStatus.Silent), Health("b", TestdbStatus.Serving)] };
        OperationRequest[] requests =
        [
            new BreakRequest(["a"], TimeLimit: "60", Then: "repair"), new KillPodsRequest(Cluster: "a", Pods: 1),
            new KillPodsRequest(Cluster: "a", Pods: 3), new ScaleRequest(Cluster: "a", Nodes: 5),
                new FederateRequest(["a"]), new UnfederateRequest(["a"]),
            new RouteRequest(Service: "testdb-federated"), new RepairRequest(Cluster: "a"), new ResetRequest(),
        ];

        var texts = requests.SelectMany(request => Texts(request, healthy).Concat(Texts(request, down))).ToArray();

        Assert.DoesNotContain(texts, DefaultName().IsMatch);
        Assert.DoesNotContain(texts, text => text.Contains("also hosts", StringComparison.Ordinal));
        Assert.Contains(texts, text => text.Contains("rladmin recover db shopdb only_configuration", StringComparison.Ordinal));
        // The manifests name the namespace redis, so kubectl would refuse them here.
        Assert.DoesNotContain(texts, text => text.Contains("apply -f k8s/", StringComparison.Ordinal));
    }

    [Fact]
    public void Route_WithoutAConfigMap_IsStillCalledTestdb()
    {
        var config = new ClusterConfig("a", null, null, "shop", "a", "shopdb");
        var tables = new ClusterTables { Routes = Kubernetes.Tables.Create<k8s.Models.V1ConfigMap>() };

        Assert.Equal("testdb", SnapshotBuilder.Build(ClusterSnapshot.Unseen(config), config, new() { Tables = tables }).Route);
    }

    private static IEnumerable<string> Texts(OperationRequest request, ObservedState world)
    {
        var draft = request.Draft(world);
        return
        [
            .. draft.WillHappen, draft.Refusal?.Detail ?? "",
            .. draft.Steps.Select(step => $"{step.Name} {step.Command} {step.Timeout?.Why} {string.Join(' ', step.Needs)}"),
        ];
    }

    private static ObservedState World(FederationProduct product)
    {
        return Of(Site("a"), Site("b"));

        ClusterSnapshot Site(string name) => Cluster(name) with
        {
            Database = "shopdb",
            Service = "redis-12000",
            Namespace = "shop",
            Databases = [new("shopdb", IsPersistent: true, IsActiveActive: true)],
            Federations = [new(product, ServiceExport.Group, "v1alpha1")],
            Pods = [.. Enumerable.Range(0, 3).Select(
                n => new PodSnapshot($"{name}-{n}", "2/2", "Running", "0", "1m", null) { IsNode = true })],
        };
    }

    [GeneratedRegex("(?<!{service: )testdb(?!-federated)")]
    private static partial Regex DefaultName();
}
