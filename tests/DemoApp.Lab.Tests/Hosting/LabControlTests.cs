using DemoApp.Lab.Database.Tests;
using DemoApp.Lab.Hosting;
using k8s;
using k8s.Autorest;
using k8s.Models;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Xunit;

namespace DemoApp.Lab.Tests.Hosting;

[CiTier]
public sealed class LabControlTests : IAsyncLifetime
{
    private const string Namespace = "redis";

    private readonly DirectoryInfo directory = Directory.CreateTempSubdirectory("demoapp-control-");
    private readonly LogLines logs = new();
    private IHost host = null!;
    private Kubernetes client = null!;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    private LabControl Control => host.Services.GetRequiredService<LabControl>();

    public async ValueTask InitializeAsync()
    {
        var builder = Host.CreateEmptyApplicationBuilder(new() { ContentRootPath = directory.FullName });
        builder.Configuration.AddInMemoryCollection(
            [new("Lab:KubernetesPort", "0"), new("Lab:TestdbPort", "0"), new("Lab:Pace", "0.02")]);
        builder.Services.AddSingleton<ILoggerFactory>(logs);
        var lab = builder.AddLab();
        host = builder.Build();
        await host.StartAsync(Ct);
        client = new(KubernetesClientConfiguration.BuildConfigFromConfigFile(lab.Kubeconfig));
    }

    public async ValueTask DisposeAsync()
    {
        client.Dispose();
        await host.StopAsync(CancellationToken.None);
        host.Dispose();
        logs.Dispose();
        directory.Delete(recursive: true);
    }

    [Fact]
    public async Task Writes_AreThoseThatAClientCommitted_WithoutTheirConsequences()
    {
        var scale = Merge("""{"spec":{"replicas":0}}""");
        await client.AppsV1.PatchNamespacedDeploymentAsync(
            scale, "redis-enterprise-operator", Namespace, dryRun: "All", cancellationToken: Ct);
        await client.AppsV1.PatchNamespacedDeploymentScaleAsync(scale, "demoapp", Namespace, cancellationToken: Ct);
        await client.AppsV1.PatchNamespacedDeploymentScaleAsync(scale, "demoapp", Namespace, cancellationToken: Ct);
        await Assert.ThrowsAsync<HttpOperationException>(() => client.CoreV1.DeleteNamespaceAsync("default", cancellationToken: Ct));
        await client.CoreV1.PatchNamespacedSecretAsync(
            Merge("""{"stringData":{"password":"new"}}"""), "demo-clustera", Namespace, cancellationToken: Ct);
        await client.CoreV1.DeleteNamespaceAsync(Namespace, cancellationToken: Ct);
        await WaitAsync(0, async () => (await client.CoreV1.ListNamespacedPodAsync(Namespace, cancellationToken: Ct)).Items.Count);

        Assert.Equal(
            [
                "update Deployment demoapp [spec.replicas, 0]", "update Secret demo-clustera [data.password, (hidden)]",
                "delete Namespace redis ",
            ],
            Control.TakeWrites().Select(write => $"{write.Verb} {write.Kind} {write.Name} {string.Join(' ', write.Fields)}"));
        Assert.Empty(Control.TakeWrites());

        // The controllers tried to create objects in the deleted namespace, which must not reach the user's terminal.
        Assert.Empty(logs.With("being terminated"));
    }

    [Fact]
    public async Task Checkpoint_UndoesChangesAdditionsAndDeletions()
    {
        var before = await DescribeAsync();
        Assert.True(Control.SaveCheckpoint("one"));
        await client.CoreV1.PatchNodeAsync(Merge("""{"spec":{"unschedulable":true}}"""), "lab-node", cancellationToken: Ct);
        await client.CoreV1.PatchNamespacedServiceAsync(
            Merge("""{"spec":{"selector":{"a":"b"}}}"""), "testdb", Namespace, cancellationToken: Ct);
        await client.CoreV1.PatchNamespacedPodAsync(
            Merge("""{"metadata":{"labels":{"a":"b"}}}"""), "demo-clustera-0", Namespace, cancellationToken: Ct);
        await client.CoreV1.CreateNamespacedServiceAsync(
            new() { Metadata = new() { Name = "mine", Finalizers = ["example.com/hold"] }, Spec = new() { Ports = [new() { Port = 1 }] } },
            Namespace, cancellationToken: Ct);
        await WaitAsync(before, RestoreAsync);

        await client.ApiextensionsV1.DeleteCustomResourceDefinitionAsync(
            "redisenterpriseclusters.app.redislabs.com", cancellationToken: Ct);
        await client.CoreV1.DeleteNamespaceAsync(Namespace, cancellationToken: Ct);
        await client.CoreV1.DeleteNodeAsync("lab-node", cancellationToken: Ct);
        await WaitAsync(before, RestoreAsync);

        Assert.Null(await Control.RestoreCheckpointAsync("another", keepsFailover: false, Ct));
    }

    [Fact]
    public async Task Checkpoint_LeavesTheFailover_UntilItIsAskedToTakeThatBackToo()
    {
        var before = await DescribeAsync();
        Assert.True(Control.SaveCheckpoint("one"));
        await client.CoreV1.PatchNodeAsync(Merge("""{"spec":{"unschedulable":true}}"""), "lab-node", cancellationToken: Ct);
        await client.CoreV1.PatchNamespacedServiceAsync(
            Merge("""{"metadata":{"labels":{"federation":"yes"}}}"""), "testdb", Namespace, cancellationToken: Ct);
        await client.CoreV1.PatchNamespacedConfigMapAsync(
            Merge("""{"data":{"service":"testdb-federated"}}"""), "demoapp-route", Namespace, cancellationToken: Ct);
        await client.CoreV1.CreateNamespacedServiceAsync(
            new() { Metadata = new() { Name = "testdb-federated" }, Spec = new() { Ports = [new() { Port = 1 }] } },
            Namespace, cancellationToken: Ct);

        await WaitAsync(0, async () => (await Control.RestoreCheckpointAsync("one", keepsFailover: true, Ct))!.Count);

        var services = (await client.CoreV1.ListNamespacedServiceAsync(Namespace, cancellationToken: Ct)).Items;
        var route = await client.CoreV1.ReadNamespacedConfigMapAsync("demoapp-route", Namespace, cancellationToken: Ct);
        Assert.Equal("yes", services.Single(service => service.Name() == "testdb").GetLabel("federation"));
        Assert.Contains(route.Data["service"], services.Select(service => service.Name()).Except(["testdb"]));
        Assert.NotEqual(true, (await client.CoreV1.ReadNodeAsync("lab-node", cancellationToken: Ct)).Spec.Unschedulable);
        await WaitAsync(before, RestoreAsync);
    }

    [Fact]
    public async Task Checkpoint_ThatIsDamaged_IsNamedOnceAndKept_AndRestoresNothing()
    {
        Assert.True(Control.SaveCheckpoint("one"));
        var files = directory.GetFiles("checkpoint.json", SearchOption.AllDirectories);
        string[] damage = ["""{"format":1,"id":"o""", """{"format":1,"id":"one","objects":{"api/v1/nodes/lab-node":null}}"""];
        await Task.WhenAll(files.Zip(damage, (file, text) => File.WriteAllTextAsync(file.FullName, text, Ct)));

        Assert.Null(await Control.RestoreCheckpointAsync("one", keepsFailover: false, Ct));
        Assert.Null(await Control.RestoreCheckpointAsync("one", keepsFailover: false, Ct));

        var copies = files.Select(file => Assert.Single(file.Directory!.GetFiles("checkpoint.json.damaged-*")));
        Assert.Equal(damage, copies.Select(copy => File.ReadAllText(copy.FullName)));
        Assert.All(files, file => Assert.Single(logs.With($"{file.FullName} was damaged")));
    }

    private static V1Patch Merge(string patch) => new(patch, V1Patch.PatchType.MergePatch);

    private static Task WaitAsync<T>(T expected, Func<Task<T>> read) =>
        Until.SeenAsync($"{expected}", read, (T actual) => Equals(expected, actual));

    private async Task<string> RestoreAsync() =>
        await Control.RestoreCheckpointAsync("one", keepsFailover: false, Ct) is [_, ..] pending
            ? string.Join(", ", pending) : await DescribeAsync();

    private async Task<string> DescribeAsync()
    {
        var services = await client.CoreV1.ListNamespacedServiceAsync(Namespace, cancellationToken: Ct);
        var pods = await client.CoreV1.ListNamespacedPodAsync(Namespace, labelSelector: "!a", cancellationToken: Ct);
        var node = await client.CoreV1.ReadNodeAsync("lab-node", cancellationToken: Ct);
        var ready = pods.Items.Count(pod => pod.Status.ContainerStatuses?.All(status => status.Ready) == true);
        var selectors = services.Items.Select(service => service.Name() + KubernetesJson.Serialize(service.Spec.Selector));
        return $"{node.Spec.Unschedulable} {ready} {string.Join(' ', selectors)}";
    }
}
