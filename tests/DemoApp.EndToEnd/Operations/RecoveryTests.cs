using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>A recovery deletes every pod: none is begun that is not needed, or that the cluster would not survive.</summary>
[Collection(Labs.Operations)]
public sealed class RecoveryTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string Break = """{"kind":"break","clusters":["demo-clustera"]}""";

    [Fact]
    public async Task Break_OfAClusterWithoutVolumes_IsRefusedWithTheReason()
    {
        await PatchAsync("""{"spec":{"persistentSpec":{"enabled":false}}}""");
        var plan = await Until.SeenAsync(
            "a plan that is refused", async () => (await Lab.AskAsync(Break, "?validateOnly=true")).Body, plan => !plan["allowed"]!.GetValue<bool>());
        Assert.Contains("spec.persistentSpec.enabled is false", plan["reasons"]![0]!.GetValue<string>(), StringComparison.Ordinal);
        Assert.Equal(HttpStatusCode.Conflict, (await Lab.AskAsync(Break)).Status);

        await PatchAsync("""{"spec":{"persistentSpec":{"enabled":true}}}""");
        await Until.SeenAsync(
            "a plan that is allowed", async () => (await Lab.AskAsync(Break, "?validateOnly=true")).Body, plan => plan["allowed"]!.GetValue<bool>());
    }

    [Fact]
    public async Task Reset_OfARealClusterInErrorThatServes_DeletesNoPodAndSaysWhatItFound()
    {
        await using var replica = await Lab.ReplicaAsync();
        var before = await PodsAsync();
        await PatchAsync("""{"status":{"state":"Error"}}""", "--subresource=status");
        await Until.SeenAsync("the state", replica.ClusterAsync, cluster => $"{cluster["rec"]?["state"]}" == "Error");

        var ended = await replica.EndedAsync(await replica.BeginAsync(Requests.Reset));

        Assert.Contains(
            "demo-clustera is in state Error, with 3 of 3 nodes ready", ended["result"]!.GetValue<string>(), StringComparison.Ordinal);
        Assert.Equal(before, await PodsAsync());
        await PatchAsync("""{"status":{"state":"Running"}}""", "--subresource=status");
    }

    [Fact]
    public async Task Scale_ToASizeThatTheOperatorRejects_FailsAndIsPutBack()
    {
        var ended = await Lab.EndedAsync(await Lab.BeginAsync("""{"kind":"scale","cluster":"demo-clustera","nodes":7}"""));

        Assert.StartsWith(
            "Failed: the operator rejects 7 nodes, because the lab accepts only 3 or 5 nodes. spec.nodes is back at 3.",
            $"{ended["result"]}", StringComparison.Ordinal);
        await Until.SeenAsync(
            "a valid spec", () => Lab.ClusterAsync(), cluster => $"{cluster["rec"]!["nodes"]} {cluster["rec"]!["specStatus"]}" == "3 Valid");
    }

    [Theory]
    [InlineData("up", "resynced from demo-clusterb")]
    [InlineData("down", "restored from disk")]
    public async Task Repair_AfterABreak_FollowsTheReplicationStatusFromBeforeIt(string status, string source)
    {
        if (status == "down")
        {
            await Lab.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"linkCut"}""");
        }
        else
        {
            // With a write that was last seen unsent, the repair rightly restores from disk.
            await Until.SeenAsync(
                "no backlog", () => Lab.Http.GetStringAsync("/metrics", TestContext.Current.CancellationToken),
                text => text.Contains("demoapp_replication_backlog{site=\"demo-clustera\"} 0\n", StringComparison.Ordinal));
        }
        await Until.SeenAsync(
            $"replication {status}",
            async () => (await Lab.KubectlAsync("-n", "redis", "get", "reaadb", "testdb", "-o", "jsonpath={.status.replicationStatus}")).Output,
            seen => seen == status);
        await Lab.DoAsync(Break);

        var repair = await Lab.OperationAsync(await Lab.BeginAsync(Requests.Repair), "ended", one => one.Status() != "running");

        Assert.Equal("succeeded", repair.Status());
        Assert.StartsWith(source, $"{repair["steps"]![0]!["detail"]}", StringComparison.Ordinal);
    }

    private async Task<string> PodsAsync() => (await Lab.KubectlAsync(
        "-n", "redis", "get", "pods", "-l", "redis.io/role=node", "-o", "jsonpath={.items[*].metadata.uid}")).Succeeded().Output;

    private async Task PatchAsync(string patch, params string[] more) => (await Lab.KubectlAsync(
        ["-n", "redis", "patch", "rec", "demo-clustera", "--type", "merge", "--patch", patch, .. more])).Succeeded();
}
