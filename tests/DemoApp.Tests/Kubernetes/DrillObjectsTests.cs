using DemoApp.Kubernetes;
using k8s;
using k8s.Models;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

[CiTier]
public sealed class DrillObjectsTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(true, null, true)]
    [InlineData(true, "ContainerCreating", true)]
    [InlineData(true, "ImagePullBackOff", false)]
    [InlineData(false, null, false)]
    public async Task Operator_Exists_IfAWorkloadHasAPodThatRunsOrStarts(bool hasOwner, string? waitsFor, bool exists)
    {
        await using var cluster = await WatchedCluster.StartAsync();
        var (core, space) = (cluster.Client.CoreV1, WatchedCluster.Namespace);
        var owner = await core.ReadNamespacedPodAsync("first", space, cancellationToken: Ct);
        var pod = KubernetesYaml.Deserialize<V1Pod>($$"""
            metadata: { name: operator, labels: { name: redis-enterprise-operator } }
            spec: { nodeName: {{DrillCommands.Node}}, containers: [{ name: main, image: operator }] }
            """);
        pod.Metadata.OwnerReferences =
            [new() { ApiVersion = "v1", Kind = "Pod", Name = "first", Uid = owner.Uid(), Controller = hasOwner }];
        pod = await core.CreateNamespacedPodAsync(pod, space, cancellationToken: Ct);
        if (waitsFor is not null)
        {
            pod.Status.ContainerStatuses = [new() { Name = "main", State = new() { Waiting = new() { Reason = waitsFor } } }];
            await core.ReplaceNamespacedPodStatusAsync(pod, pod.Name(), space, cancellationToken: Ct);
        }

        Assert.Equal(exists, (await DrillObjects.ReadAsync(cluster.Client, cluster.Config, Ct)).HasOperator);
    }
}
