using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.Manifests;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Clusters;

/// <summary>Without any kubeconfig: the account of the pod, with the rights that k8s/base gives it.</summary>
[Collection(Labs.Clusters)]
public sealed class PodAccountTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Program_InAPod_KnowsItsClusterByItsAccount_AndFollowsTheTokenAsItIsExchanged()
    {
        (await Lab.KubectlAsync("apply", "-k", Rendered.Folder("overlays/single-cluster"))).Succeeded();
        using var pod = await Pod.CreateAsync(Lab, "demoapp");
        await using var program = await pod.StartAsync();

        var seen = await SeenAsync(program, cluster => cluster["rec"] is not null && cluster["pods"]!.AsArray().Count > 0);
        Assert.Empty(seen["notAllowed"]!.AsArray());
        await program.DoAsync("""{"kind":"killPods","cluster":"demo-clustera","pods":1}""");

        await pod.ExchangeTokenAsync("of yesterday");
        seen = await SeenAsync(program, cluster => !cluster["connected"]!.GetValue<bool>());
        Assert.Contains("401", seen["error"]!.GetValue<string>(), StringComparison.Ordinal);
        await pod.ExchangeTokenAsync();
        await SeenAsync(program, cluster => cluster["connected"]!.GetValue<bool>());
    }

    private static Task<JsonNode> SeenAsync(DemoProgram program, Func<JsonNode, bool> holds) => Until.SeenAsync(
        "the cluster as it should be", () => program.ClusterAsync(), holds);
}
