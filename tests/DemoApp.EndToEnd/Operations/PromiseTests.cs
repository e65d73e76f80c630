using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>Operations report what was observed, also if a cluster's controllers do not do what was asked.</summary>
[Collection(Labs.Clusters)]
[FullTier("It waits for timeouts and Leases in real time, and restarts processes.")]
public sealed class PromiseTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string Slow = """{"kind":"fault","clusters":["demo-clustera"],"fault":"slow"}""";

    [Fact]
    public async Task Fault_ThatIsNeverInjected_IsShownMeanwhile_AndTakenBack()
    {
        await using var cluster = await UnattendedCluster.StartAsync(Lab, "--Operations:Deadline=8s");

        var id = await cluster.Program.BeginAsync(Slow);

        await cluster.ShowsAsync("testdb-slow", "pending");
        Assert.Equal("failed", (await cluster.Program.EndedAsync(id)).Status());
        Assert.Equal("", await cluster.KubectlAsync("get", "networkchaos", "-o", "name"));
    }

    [Fact]
    public async Task Fault_NotInjectedYet_IsTakenBackByAStop_AlsoOneThatComesWhileDemoAppIsDown()
    {
        await using var cluster = await UnattendedCluster.StartAsync(Lab, DemoProgram.Launch, "--Operations:Lease=2s");
        var first = await cluster.Program.BeginAsync(Slow);
        await cluster.ShowsAsync("testdb-slow", "pending");
        await cluster.Program.AskAsync("{}", "/stop");
        await AssertTakenBackAsync(first);

        await cluster.Program.AskAsync("", "/stop", HttpMethod.Delete);
        await Until.SeenAsync("no fault", cluster.Program.ClusterAsync, seen => seen["faults"]!.AsArray().Count == 0);
        var second = await cluster.Program.BeginAsync(Slow);
        await cluster.ShowsAsync("testdb-slow", "pending");
        await cluster.Program.KillAsync();
        await cluster.CreateAsync(
            """{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"demoapp-stop","labels":{"demoapp/record":"stop"}}}""");
        await cluster.RestartAsync();
        await AssertTakenBackAsync(second);

        async Task AssertTakenBackAsync(string id)
        {
            var ended = await cluster.Program.OperationAsync(
                id, "taken back", fault => $"{fault["result"]}".Contains("was deleted again", StringComparison.Ordinal));
            Assert.Equal(("cancelled", true), (ended.Status(), (bool)ended["cancellation"]!["emergencyStop"]!));
            Assert.Equal("", await cluster.KubectlAsync("get", "networkchaos", "-o", "name"));
        }
    }

    [Fact]
    public async Task Fault_ResumedAfterAKill_SaysThatItWasInjected_AndThatNoEffectWasSeen()
    {
        await using var cluster = await UnattendedCluster.StartAsync(Lab, DemoProgram.Launch, "--Operations:Lease=2s");
        var id = await cluster.Program.BeginAsync(Slow);
        await cluster.ShowsAsync("testdb-slow", "pending");

        await cluster.Program.KillAsync();
        await cluster.SetPhaseAsync("testdb-slow", "rec-0", "Injected");
        await cluster.RestartAsync();

        Assert.Matches("^Fault injected in .* No effect was observed", $"{(await cluster.Program.EndedAsync(id))["result"]}");
    }

    [Fact]
    public async Task Reset_WithAFaultThatCannotBeUndone_NamesIt_AndSparesAnotherTeamsExperiment()
    {
        await using var cluster = await UnattendedCluster.StartAsync(Lab);
        await cluster.CreateAsync(Experiment("""{"name":"theirs"}"""));
        await cluster.SetPhaseAsync("theirs", "billing-0", "Injected");
        await cluster.CreateAsync(
            Experiment("""{"name":"ours","labels":{"app.kubernetes.io/managed-by":"demoapp"},"finalizers":["chaos-mesh/records"]}"""));
        await cluster.SetPhaseAsync("ours", "rec-0", "Injected/Wait");

        var plan = (await cluster.Program.AskAsync(Requests.Reset, "?validateOnly=true")).Body;
        var reset = await cluster.Program.EndedAsync(await cluster.Program.BeginAsync(Requests.Reset));

        Assert.Equal(["delete ours"], plan["writes"]!.AsArray().Select(write => $"{write!["verb"]} {write["name"]}"));
        Assert.Equal("failed", reset.Status());
        Assert.Contains("did not remove the fault ours", $"{reset["result"]}", StringComparison.Ordinal);
        await cluster.ShowsAsync("ours", "ending");
        await cluster.KubectlAsync("patch", "networkchaos/ours", "--type=merge", "-p", """{"metadata":{"finalizers":null}}""");
        Assert.Equal("theirs", await cluster.KubectlAsync("get", "networkchaos", "-o", "jsonpath={.items[*].metadata.name}"));
    }

    [Fact]
    public async Task Break_ThatAControllerReverts_FailsAndSaysSo()
    {
        await using var cluster = await UnattendedCluster.StartAsync(Lab);
        var id = await cluster.Program.BeginAsync("""{"kind":"break","clusters":["demo-clustera"],"confirm":"demo-clustera"}""");
        await cluster.KubectlAsync("wait", "rec/rec", "--for=jsonpath={.spec.clusterRecovery}=true");

        await cluster.KubectlAsync("patch", "rec/rec", "--type=merge", "-p", """{"spec":{"clusterRecovery":false}}""");

        var ended = await cluster.Program.EndedAsync(id);
        Assert.Equal("failed", ended.Status());
        Assert.Contains("revert", $"{ended["result"]}", StringComparison.Ordinal);
    }

    private static string Experiment(string metadata) => $$"""
        {"apiVersion": "chaos-mesh.org/v1alpha1", "kind": "NetworkChaos", "metadata": {{metadata}},
         "spec": {"action": "partition", "mode": "all", "externalTargets": ["b.example"], "selector": {"labelSelectors": {"a": "b"} } } }
        """;
}
