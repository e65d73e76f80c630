using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using DemoApp.Features.Operations.Kinds.Federations;
using DemoApp.Features.Operations.Model;
using DemoApp.Kubernetes;
using DemoApp.Kubernetes.Federation;
using DemoApp.Lab.KubeApi;
using k8s;
using k8s.Models;
using Microsoft.Extensions.Logging.Abstractions;
using Xunit;

namespace DemoApp.Tests.Features.Operations.Kinds.Federations;

/// <summary>Linkerd names its federated Service after the database's. The test plays Linkerd, on the lab's API server.</summary>
[CiTier]
public sealed class LinkerdServiceNameTests
{
    private const string Namespace = "default";
    private const string Member = "mirror.linkerd.io/federated";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Database_NamedShopdb_IsFederatedAndUnfederated()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = new CertificateRequest("CN=a", key, HashAlgorithmName.SHA256).CreateSelfSigned(now, now.AddDays(1));
        var options = new KubeApiOptions { ClusterName = "a", Port = 0, Certificate = certificate, Token = "test" };
        await using var server = new KubeApiServer(options, TimeProvider.System, NullLoggerFactory.Instance);
        await server.StartAsync(Ct);
        var kubeconfig = Path.GetTempFileName();
        await File.WriteAllTextAsync(kubeconfig, Kubeconfig(server.Address), Ct);
        using var api = new k8s.Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(kubeconfig));
        using var apis = new ClusterApis([new("a", kubeconfig, "a", Namespace, "a", "shopdb")], TimeProvider.System);
        using var clusters = new ClusterWatchers(apis, TimeProvider.System, NullLogger<ClusterWatcher>.Instance);
        await InstallAsync(api);
        await clusters.StartAsync(Ct);
        try
        {
            await Until.SeenAsync(
                "Linkerd's endpoint", () => clusters.Current[0],
                cluster => cluster is { Federations: [{ Product: FederationProduct.Linkerd }], Endpoints: [_] });
            await FederateAndUnfederateAsync(api, clusters, apis.Home.Commands);
        }
        finally
        {
            await clusters.StopAsync(Ct);
            File.Delete(kubeconfig);
        }
    }

    private static async Task FederateAndUnfederateAsync(k8s.Kubernetes api, ClusterWatchers clusters, ClusterCommands commands)
    {
        var linkerd = new LinkerdProvider();
        var steps = linkerd.Steps(clusters.Current[0]).ToArray();
        await ActAsync(steps[0]);
        Assert.True(await IsMemberAsync());
        Assert.Equal("waiting for Linkerd to write the Service shopdb-federated", steps[1].Check!(World(), false).Detail);

        var mirror = Service("shopdb-federated");
        mirror.Metadata.Labels = new Dictionary<string, string> { ["mirror.linkerd.io/mirrored-service"] = "true" };
        await api.CoreV1.CreateNamespacedServiceAsync(mirror, Namespace, cancellationToken: Ct);
        await Until.SeenAsync("the step's end", () => steps[1].Check!(World(), false), progress => progress.Over);
        Assert.Equal("10.0.0.1:11069", Assert.Single(clusters.Current[0].Federated!.Value).Address);
        Assert.True(FederationRemoval.HasWork(clusters.Current[0], World()));

        var removal = linkerd.RemovalSteps(clusters.Current[0]).ToArray();
        Assert.Equal(["removed", "left to the mesh"], [(await ActAsync(removal[0])).Detail, (await ActAsync(removal[1])).Detail]);
        Assert.False(await IsMemberAsync());
        await api.CoreV1.DeleteNamespacedServiceAsync("shopdb-federated", Namespace, cancellationToken: Ct);
        await Until.SeenAsync(
            "the removal", () => FederationSteps.WaitUntilGone(clusters.Current[0], "Linkerd").Check!(World(), false), step => step.Over);

        ObservedState World() => Worlds.Of(clusters.Current);

        Task<StepProgress> ActAsync(OperationStep step) =>
            step.Act!(new(World(), commands, Services: null!), Ct);

        async Task<bool> IsMemberAsync() =>
            (await api.CoreV1.ReadNamespacedServiceAsync("shopdb", Namespace, cancellationToken: Ct)).GetLabel(Member) == "member";
    }

    private static async Task InstallAsync(k8s.Kubernetes api)
    {
        var links = JsonElement.Parse("""
            {"apiVersion":"apiextensions.k8s.io/v1","kind":"CustomResourceDefinition","metadata":{"name":"links.multicluster.linkerd.io"},
             "spec":{"group":"multicluster.linkerd.io","scope":"Namespaced","names":{"plural":"links","kind":"Link"},
                     "versions":[{"name":"v1alpha3","served":true,"storage":true,"schema":{"openAPIV3Schema":{"type":"object"}}}]}}
            """);
        await api.CustomObjects.CreateClusterCustomObjectAsync(
            links, "apiextensions.k8s.io", "v1", "customresourcedefinitions", cancellationToken: Ct);
        await api.CoreV1.CreateNamespacedServiceAsync(Service("shopdb"), Namespace, cancellationToken: Ct);
        V1EndpointSubset subset = new() { Addresses = [new() { Ip = "10.0.0.1" }], Ports = [new() { Port = 11069 }] };
        await api.CoreV1.CreateNamespacedEndpointsAsync(
            new() { Metadata = new() { Name = "shopdb" }, Subsets = [subset] }, Namespace, cancellationToken: Ct);
    }

    private static V1Service Service(string name) =>
        new() { Metadata = new() { Name = name }, Spec = new() { Ports = [new() { Port = 11069 }] } };

    private static string Kubeconfig(Uri server) => $$$"""
        current-context: a
        contexts: [{name: a, context: {cluster: a, user: a}}]
        clusters: [{name: a, cluster: {server: '{{{server}}}', insecure-skip-tls-verify: true}}]
        users: [{name: a, user: {token: test}}]
        """;
}
