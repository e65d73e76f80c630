using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.RealClusters;

/// <summary>
/// Runs the fenced commands of docs/calico-workshop.md, and those of docs/hosting.md that it sends the reader to. The test stands in for
/// the cloud, the kubelet and cluster DNS.
/// </summary>
[FullTier("It plays the outage on two more real control planes.")]
public sealed class CalicoWorkshopTests : IDisposable
{
    private const string Image = "registry.example/demoapp:v1";
    private const string InternalAnnotation = "service.beta.kubernetes.io/azure-load-balancer-internal";
    private const string ForgetToken =
        "kubectl --context $B -n kube-system patch serviceaccount tigera-federation-remote-cluster --type merge --patch 'secrets: []'";

    /// <summary>
    /// Does to the lab's Calico what the workshop's module 6 does: each cluster gets the token that the other one's ServiceAccount
    /// lists, or else a placeholder. The configurations are recreated, because the lab's Calico keeps the endpoints that it has seen.
    /// </summary>
    private const string Module6 = """
        account=tigera-federation-remote-cluster
        link() {
          kubectl --context $2 -n kube-system create serviceaccount $account --dry-run=client -o yaml | kubectl --context $2 apply -f -
          kubectl --context $2 create clusterrolebinding $account --clusterrole demoapp-federation --serviceaccount kube-system:$account \
            --dry-run=client -o yaml | kubectl --context $2 apply -f -
          token=placeholder
          if secret=$(kubectl --context $2 -n kube-system get serviceaccount $account -o jsonpath='{.secrets[*].name}' | grep token); then
            kubectl --context $2 -n kube-system wait secret/$secret --for=jsonpath='{.data.token}' --timeout=2m
            token=$(kubectl --context $2 -n kube-system get secret $secret -o go-template='{{.data.token | base64decode}}')
          fi
          namespace=$(kubectl --context $1 get remoteclusterconfiguration $2 -o jsonpath='{.spec.clusterAccessSecret.namespace}')
          kubeconfig=$(kubectl --context $1 -n $namespace get secret remote-cluster-$2 -o go-template='{{.data.kubeconfig | base64decode}}')
          kubectl --context $1 -n $namespace patch secret remote-cluster-$2 \
            --patch "data: {kubeconfig: $(echo "$kubeconfig" | sed "s/token: .*/token: $token/" | base64 -w0)}"
          kubectl --context $1 get remoteclusterconfiguration $2 -o yaml | kubectl --context $1 replace --force -f -
        }
        link $A $B
        link $B $A
        """;

    private static readonly string A = ControlPlanes.Names[0], B = ControlPlanes.Names[1];
    private static readonly string[] Scripts = new ManualPage("calico-workshop.md").Scripts;

    private readonly ControlPlanes clusters = new();
    private readonly Installation page;

    public CalicoWorkshopTests() => page = new(clusters);

    private static string Definitions => $"A={A} B={B} IMAGE={Image}\n{Scripts[0]}";

    [Fact]
    public async Task Commands_RunTwice_FindAnUnlinkedCalico_PlayTheOutage_AndLeaveNothing()
    {
        await clusters.StartAsync();
        await using var lab = await page.StartLabAsync("testdb");
        await page.PrepareAsync();
        if (Scripts is not
            [_, var proof, var remedy, .. var install, var breaking, var federate, var route, var repair, var failBack, var remove])
        {
            throw new InvalidOperationException("The page has lost a step.");
        }

        var labels = await ListLabelsAsync();
        await RunAsync(Module6);
        await ExpectTimeoutAsync(proof, "If Calico is not linked");
        await page.AssertNothingLeftAsync();
        await RunTwiceAsync(remedy);
        await RunAsync(Module6);
        await RunTwiceAsync(proof);
        await page.AssertNothingLeftAsync();
        Assert.Equal(labels, await ListLabelsAsync());

        await InstallAsync([.. Installation.Steps[1..3], .. install]);
        await using (var demo = await page.StartPodAsync(
            $"--Clusters:0:Testdb=127.0.0.1:{lab.TestdbPorts[0]}", $"--Clusters:0:Federated=127.0.0.1:{lab.TestdbPorts[0] + 1}",
            $"--Clusters:1:Testdb=127.0.0.1:{lab.TestdbPorts[1]}"))
        {
            await demo.ReadyToReportAsync();
            Assert.Contains("192.0.2.7", (await demo.PageAsync("/stage/invitation")).Body);

            await RunAsync(breaking);
            await demo.StatusBecomesAsync("/", 504);
            await RunAsync($"{ForgetToken}\n{Module6}");
            await ExpectTimeoutAsync(federate, "use the route group");
            await RunAsync(remedy + Module6);
            await RunTwiceAsync(federate);
            Assert.Equal((504, 200), (await demo.StatusAsync("/"), await demo.StatusAsync("/readyz")));

            await RunTwiceAsync(route);
            await ExpectReplyAsync(demo, B);
            Assert.Equal("Calico", $"{(await demo.ClusterAsync())["federatedBy"]}");

            await ExpectTimeoutAsync(failBack, "The data has not arrived");
            await RunAsync(repair);
            await ExpectTimeoutWithoutReplicationAsync(failBack);
            await RunTwiceAsync(failBack);
            await ExpectReplyAsync(demo, A);
            Assert.Equal("testdb", await ReadRouteAsync());
            Assert.DoesNotContain("forbidden", demo.Output, StringComparison.OrdinalIgnoreCase);
        }

        await RunTwiceAsync(Installation.Removal + remove);
        await page.AssertNothingLeftAsync();
        Assert.Equal(labels, await ListLabelsAsync());
    }

    public void Dispose() => clusters.Dispose();

    private static Task<string> ExpectReplyAsync(DemoProgram demo, string cluster) => Until.SeenAsync(
        $"a page from {cluster}", async () => (await demo.PageAsync("/")).Body, body => body.Contains($"{cluster} replied"));

    /// <summary>A second installation changes neither the pods nor the passcode.</summary>
    private async Task InstallAsync(string[] blocks)
    {
        await Task.WhenAll(RunEachAsync(), AssignAddressAsync(B, "demoapp-testdb"), AssignAddressAsync(A, "demoapp"));
        const string Installed = "get deployment/demoapp secret/demoapp-presenter -o jsonpath={.items[*].spec}{.items[*].data}";
        var first = await clusters.KubectlAsync(A, Installed);
        await RunEachAsync();
        Assert.Equal(first, await clusters.KubectlAsync(A, Installed));

        var container = (await GetAsync(A, "deployment/demoapp"))["spec"]!["template"]!["spec"]!["containers"]![0]!;
        var settings = (await GetAsync(A, $"configmap/{container["envFrom"]![0]!["configMapRef"]!["name"]}"))["data"]!;
        Assert.Equal(Image, $"{container["image"]}");
        Assert.Equal("testdb.redis.svc:11069 192.0.2.7:11069", $"{settings["Clusters__0__Testdb"]} {settings["Clusters__1__Testdb"]}");
        Assert.NotNull((await GetAsync(A, "service/demoapp"))["spec"]!["healthCheckNodePort"]);
        Assert.Equal("true", $"{(await GetAsync(B, "service/demoapp-testdb"))["metadata"]!["annotations"]![InternalAnnotation]}");
        var endpoint = "-o jsonpath={.subsets[*].addresses[*].ip}:{.subsets[*].ports[*].port}";
        Assert.Equal(
            await clusters.KubectlAsync(B, $"get endpoints testdb {endpoint}"),
            await clusters.KubectlAsync(B, $"get endpoints demoapp-testdb {endpoint}"));

        async Task RunEachAsync()
        {
            foreach (var block in blocks)
            {
                await RunAsync(block);
            }
        }
    }

    /// <summary>The database is active, but gets nothing from the second cluster, so the shop must stay there.</summary>
    private async Task ExpectTimeoutWithoutReplicationAsync(string failBack)
    {
        await RunAsync("""
            sed "s/\[$B\]/[$A]/" k8s/chaos/link-cut.yaml | kubectl --context $B apply -f -
            kubectl --context $B -n redis wait networkchaos/link-cut --for=condition=AllInjected --timeout=2m
            """);
        await Until.SeenAsync(
            "an active database", () => clusters.KubectlAsync(A, $"exec {A}-0 -- rladmin status databases"),
            table => table.Contains(" active ", StringComparison.Ordinal));
        await ExpectTimeoutAsync(failBack, "The data has not arrived");
        Assert.Equal("testdb-federated", await ReadRouteAsync());
        await clusters.KubectlAsync(B, "delete networkchaos/link-cut");
    }

    /// <summary>Runs a block as a terminal does, which goes on after an error. Each sleep skips minutes of the shell's clock.</summary>
    private async Task ExpectTimeoutAsync(string block, string remedy)
    {
        const string FastClock = "sleep() { command sleep $1; SECONDS=$((SECONDS + 200)); }";
        var answer = await page.TryRunAsync($"set +e\n{FastClock}\n{Definitions}{block}");

        Assert.True(answer.ExitCode == 1, $"{answer}");
        Assert.Contains(remedy, answer.Error, StringComparison.Ordinal);
    }

    private Task RunAsync(string script) => page.RunAsync(Definitions + script);

    private async Task RunTwiceAsync(string block)
    {
        await RunAsync(block);
        await RunAsync(block);
    }

    private Task<string> ReadRouteAsync() => clusters.KubectlAsync(A, "get configmap demoapp-route -o jsonpath={.data.service}");

    private Task<string[]> ListLabelsAsync() => Task.WhenAll(
        ControlPlanes.Names.Select(cluster => clusters.KubectlAsync(cluster, "get service testdb -o jsonpath={.metadata.labels}")));

    private async Task<JsonNode> GetAsync(string cluster, string name) =>
        JsonNode.Parse(await clusters.KubectlAsync(cluster, $"get {name} -o json"))!;

    /// <summary>The address is reserved for documentation, and nothing connects to it.</summary>
    private async Task AssignAddressAsync(string cluster, string service)
    {
        const string Status = """{"status":{"loadBalancer":{"ingress":[{"ip":"192.0.2.7"}]}}}""";
        await Until.SeenAsync(
            service, () => clusters.KubectlAsync(cluster, $"get service/{service} --ignore-not-found"), found => found != "");
        await clusters.KubectlAsync(cluster, $"patch service/{service} --subresource status --type merge --patch {Status}");
    }
}
