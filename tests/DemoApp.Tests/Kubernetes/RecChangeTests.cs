using System.Text.Json;
using DemoApp.Kubernetes;
using DemoApp.Tests.Running;
using k8s;
using k8s.Models;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Kubernetes;

/// <summary>Which changes of a rec are passed on to the timeline, the feed and the probers.</summary>
[FullTier]
public sealed class RecChangeTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private const string Cluster = "demo-clustera";

    [Theory]
    [InlineData("Running", true)]
    [InlineData("Error", false)]
    public void NewVersion_OfTheRec_IsTheSameStateIfItsCellsAre(string state, bool isSame) =>
        Assert.Equal(isSame, Tables("1", "Running").Fingerprint == Tables("2", state).Fingerprint);

    [Fact]
    public async Task Change_ThatNoCellShows_IsPassedOnIfTheSnapshotHasIt()
    {
        var ct = TestContext.Current.CancellationToken;
        var clusters = program.Services.GetRequiredService<ClusterWatchers>();
        await clusters.Looked.WaitAsync(ct);
        var before = clusters.Find(Cluster)!.Rec!.Generation;
        var told = new TaskCompletionSource<long?>(TaskCreationOptions.RunContinuationsAsynchronously);
        clusters.Changed += snapshot =>
        {
            if (snapshot is { Name: Cluster, Rec.Generation: var now } && now != before)
            {
                told.TrySetResult(now);
            }
        };

        using var client = new k8s.Kubernetes(KubernetesClientConfiguration.BuildConfigFromConfigFile(clusters.Home.Kubeconfig, Cluster));
        await client.CustomObjects.PatchNamespacedCustomObjectAsync(
            new V1Patch("""{"spec":{"persistentSpec":{"volumeSize":"2Gi"}}}""", V1Patch.PatchType.MergePatch),
            "app.redislabs.com", "v1", "redis", "redisenterpriseclusters", Cluster, cancellationToken: ct);

        Assert.Equal(before + 1, await told.Task.WaitAsync(TimeSpan.FromSeconds(30), TimeProvider.System, ct));
    }

    private static ClusterTables Tables(string version, string state) => new()
    {
        Recs = KubernetesTable.Read(JsonElement.Parse(
            $$$"""{"rows":[{"cells":["a","{{{state}}}"],"object":{"metadata":{"name":"a","resourceVersion":"{{{version}}}"} } }]}""")),
    };
}
