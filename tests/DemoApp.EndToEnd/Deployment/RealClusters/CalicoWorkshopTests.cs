using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.RealClusters;

/// <summary>Runs the fenced commands of docs/calico-workshop.md. The test stands in for the cloud, the kubelet and cluster DNS.</summary>
[FullTier("It plays the outage on two more real control planes.")]
public sealed class CalicoWorkshopTests
{
    private static readonly string A = ControlPlanes.Names[0], B = ControlPlanes.Names[1];

    [Fact]
    public async Task Commands_FromTopToBottom_PlayTheOutage_AndLeaveNothing()
    {
        using var clusters = new ControlPlanes();
        await clusters.StartAsync();
        var page = new Installation(clusters, "calico-workshop.md");
        await using var lab = await page.StartLabAsync("testdb");
        await page.PrepareAsync();
        if (page.Scripts is not [.. var install, var breaking, var federate, var route, var repair, var failBack, var remove])
        {
            throw new InvalidOperationException("The page has lost a step.");
        }

        await Task.WhenAll(RunAsync(string.Concat(install)), AssignAsync(B, "demoapp-testdb"), AssignAsync(A, "demoapp"));
        Assert.NotNull((await GetAsync(A, "service/demoapp"))["spec"]!["healthCheckNodePort"]);
        Assert.Contains("registry.example/demoapp:latest", $"{(await GetAsync(A, "deployment/demoapp"))["spec"]}");
        Assert.Contains("azure-load-balancer-internal", $"{(await GetAsync(B, "service/demoapp-testdb"))["metadata"]!["annotations"]}");
        var endpoint = "-o jsonpath={.subsets[*].addresses[*].ip}:{.subsets[*].ports[*].port}";
        Assert.Equal(
            await clusters.KubectlAsync(B, $"get endpoints testdb {endpoint}"),
            await clusters.KubectlAsync(B, $"get endpoints demoapp-testdb {endpoint}"));

        await using (var demo = await page.StartPodAsync(
            $"--Clusters:0:Testdb=127.0.0.1:{lab.TestdbPorts[0]}", $"--Clusters:0:Federated=127.0.0.1:{lab.TestdbPorts[0] + 1}",
            $"--Clusters:1:Testdb=127.0.0.1:{lab.TestdbPorts[1]}"))
        {
            await demo.ReadyToReportAsync();
            Assert.Contains("192.0.2.7", (await demo.PageAsync("/stage/address")).Body);

            await RunAsync(breaking);
            await demo.StatusBecomesAsync("/", 504);
            await RunAsync(federate);
            Assert.Equal((504, 200), (await demo.StatusAsync("/"), await demo.StatusAsync("/readyz")));

            await RunAsync(route);
            await ExpectReplyAsync(demo, B);
            Assert.Equal("Calico", $"{(await demo.ClusterAsync())["federatedBy"]}");

            await RunAsync(repair + failBack);
            await ExpectReplyAsync(demo, A);
            Assert.DoesNotContain("forbidden", demo.Output, StringComparison.OrdinalIgnoreCase);
        }

        await RunAsync(remove);
        await page.AssertNothingLeftAsync();

        Task RunAsync(string script) => page.RunAsync($"A={A} B={B} IMAGE=registry.example/demoapp\n{script}");

        async Task<JsonNode> GetAsync(string cluster, string name) =>
            JsonNode.Parse(await clusters.KubectlAsync(cluster, $"get {name} -o json"))!;

        // The address is reserved for documentation, and nothing connects to it.
        async Task AssignAsync(string cluster, string service)
        {
            const string Status = """{"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.7"}]}}}""";
            await Until.SeenAsync(
                service, () => clusters.KubectlAsync(cluster, $"get service/{service} --ignore-not-found"), found => found != "");
            await clusters.KubectlAsync(cluster, $"patch service/{service} --subresource status --type merge --patch {Status}");
        }
    }

    private static Task<string> ExpectReplyAsync(DemoProgram demo, string cluster) => Until.SeenAsync(
        $"a page from {cluster}", async () => (await demo.PageAsync("/")).Body, body => body.Contains($"{cluster} replied"));
}
