using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using k8s;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Kubernetes.Federation;

/// <summary>Somebody has labelled the database's Service by hand, as the manifest of the federated Service says.</summary>
[CiTier]
public sealed class FederationCommandsTests : IAsyncLifetime
{
    private WatchedCluster cluster = null!;
    private ClusterApi api = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private FederationCommands Commands => new(api.Calls);

    public async ValueTask InitializeAsync()
    {
        cluster = await WatchedCluster.StartAsync();
        api = new(cluster.Config, TimeProvider.System);
        await CreateServiceAsync("testdb", "federation: 'yes'");
    }

    public ValueTask DisposeAsync()
    {
        api.Dispose();
        return cluster.DisposeAsync();
    }

    [Theory]
    [InlineData("nobody", "NotOurs")]
    [InlineData("somebody else", "NotOurs")]
    [InlineData("the manifest", "Done")]
    [InlineData("federate", "NotOurs")]
    public async Task Label_IsRemoved_OnlyIfItWasSetForDemoAppsManifest(string creator, string removal)
    {
        await (creator switch
        {
            "somebody else" => CreateServiceAsync("testdb-federated", "team: other"),
            "the manifest" => CreateServiceAsync("testdb-federated", "app.kubernetes.io/managed-by: demoapp"),
            "federate" => Commands.CreateCalicoServiceAsync("federation", Ct),
            _ => Task.CompletedTask,
        });

        Assert.Equal(removal, $"{await Commands.RemoveLabelAsync("federation", "yes", isPartOfManifest: true, dryRun: false, Ct)}");

        var database = await cluster.Client.CoreV1.ReadNamespacedServiceAsync("testdb", WatchedCluster.Namespace, cancellationToken: Ct);
        Assert.Equal(removal == "Done", database.GetLabel("federation") is null);
    }

    [Theory]
    [InlineData("app.kubernetes.io/managed-by: demoapp", true)]
    [InlineData("team: other", false)]
    public async Task Service_OfAnotherProduct_IsReplacedOnce_AndOnlyIfItIsDemoApps(string label, bool isReplaced)
    {
        await CreateServiceAsync("testdb-federated", label);

        var first = await Commands.CreateCalicoServiceAsync("federation", Ct);
        var second = await Commands.CreateCalicoServiceAsync("federation", Ct);

        Assert.Equal((isReplaced, false), (first, second));
    }

    [Theory]
    [InlineData(false, "Done")]
    [InlineData(true, "NotThere")]
    public async Task Deletion_SaysWhetherTheServiceWasStillThere(bool isRaced, string removal)
    {
        await Commands.CreateCalicoServiceAsync("federation", Ct);
        using var raced = new ClusterApi(cluster.Config with { CreateHandler = () => new DeletesTwice() }, TimeProvider.System);

        var result = await new FederationCommands((isRaced ? raced : api).Calls).DeleteServiceAsync(dryRun: false, Ct);

        Assert.Equal(removal, $"{result}");
    }

    [Fact]
    public async Task Export_IsDeletedOnce()
    {
        var exports = new FederationApi(FederationProduct.MultiClusterServices, ServiceExport.Group, "v1");
        await cluster.DefineAsync(exports.Group, ServiceExport.Plural, "ServiceExport");
        await Commands.ExportAsync(exports, Ct);

        var first = await Commands.StopExportAsync(exports, dryRun: false, Ct);
        var second = await Commands.StopExportAsync(exports, dryRun: false, Ct);

        Assert.Equal((Removal.Done, Removal.NotThere), (first, second));
    }

    private Task<V1Service> CreateServiceAsync(string name, string label)
    {
        var service = KubernetesYaml.Deserialize<V1Service>($$"""
            metadata: { name: {{name}}, labels: { {{label}} } }
            spec: { ports: [{ port: 6379 }] }
            """);
        return cluster.Client.CoreV1.CreateNamespacedServiceAsync(service, WatchedCluster.Namespace, cancellationToken: Ct);
    }

    /// <summary>Stands for somebody who deletes the object just before DemoApp does.</summary>
    private sealed class DeletesTwice : DelegatingHandler
    {
        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            if (request.Method == HttpMethod.Delete)
            {
                (await base.SendAsync(request, cancellationToken)).Dispose();
            }
            return await base.SendAsync(request, cancellationToken);
        }
    }
}
