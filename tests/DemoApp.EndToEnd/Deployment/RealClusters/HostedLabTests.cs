using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.RealClusters;

/// <summary>
/// Runs the commands with which "In Kubernetes" in docs/hosting.md begins, on one real control plane. The test stands in for the cloud's
/// load balancer and for the kubelet.
/// </summary>
public sealed class HostedLabTests : IDisposable
{
    private static readonly string Cluster = ControlPlanes.Names[0];

    private readonly ControlPlanes clusters = new();

    [Fact]
    public async Task Commands_InAnEmptyCluster_InstallTheLab_AndPrintItsAddressAndPasscode()
    {
        if (ManualPage.Hosting.BlocksUnder("In Kubernetes") is not [var install, var printAddress, var printPasscode])
        {
            throw new InvalidOperationException("The page has lost a step.");
        }
        await clusters.StartAsync(count: 1);

        await RunAsync($"cp -R '{Path.Combine(Repository.Root, "k8s")}' .\nREGISTRY=registry.example\n{install}");

        var pods = await Until.SeenAsync("the lab's pod", () => KubectlAsync("get pods -o name"), names => names != "");
        var pod = Assert.Single(pods.Split('\n', StringSplitOptions.RemoveEmptyEntries));
        var spec = JsonNode.Parse(await KubectlAsync($"get {pod} -o json"))!["spec"]!;
        Assert.Equal("registry.example/demoapp:v1", $"{spec["containers"]![0]!["image"]}");
        Assert.Equal("LoadBalancer", await KubectlAsync("get service/demoapp -o jsonpath={.spec.type}"));
        await AssertReferencesExistAsync(spec);

        await PatchStatusAsync(pod, """{"phase":"Running","conditions":[{"type":"Ready","status":"True"}]}""");
        // Nothing connects to these addresses, which are reserved for documentation.
        foreach (var (field, address) in new[] { ("ip", "192.0.2.7"), ("hostname", "lb.example") })
        {
            await PatchStatusAsync("service/demoapp", $$$"""{"loadBalancer":{"ingress":[{"{{{field}}}":"{{{address}}}"}]}}""");
            Assert.EndsWith($"\nhttp://{address}/stage\n", await RunAsync(printAddress), StringComparison.Ordinal);
        }
        Assert.Matches("^[0-9a-f]{32}\n$", await RunAsync(printPasscode));
    }

    public void Dispose() => clusters.Dispose();

    /// <summary>A kubelet starts no pod whose Secret lacks a key, or whose volume claim is missing.</summary>
    private async Task AssertReferencesExistAsync(JsonNode spec)
    {
        var keys = spec["containers"]![0]!["env"]!.AsArray().Select(variable => variable!["valueFrom"]?["secretKeyRef"]).OfType<JsonNode>();
        await Assert.AllAsync(keys, async key =>
            Assert.NotEmpty(await KubectlAsync($"get secret/{key["name"]} -o jsonpath={{.data.{key["key"]}}}")));

        var claim = Assert.Single(spec["volumes"]!.AsArray().Select(volume => volume!["persistentVolumeClaim"]).OfType<JsonNode>());
        await KubectlAsync($"get persistentvolumeclaim/{claim["claimName"]}");
    }

    private Task<string> PatchStatusAsync(string name, string status) =>
        KubectlAsync($$"""patch {{name}} --subresource status --type merge --patch {"status":{{status}}}""");

    private Task<string> KubectlAsync(string arguments) => clusters.KubectlAsync(Cluster, $"-n demoapp {arguments}");

    private async Task<string> RunAsync(string script) => (await new Installation(clusters).TryRunAsync(script)).Succeeded().Output;
}
