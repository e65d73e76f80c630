using System.Net;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The manifests of k8s/chaos, applied with kubectl or started as operations, and what clients see of them.</summary>
[Collection(Labs.Clients)]
public sealed class ChaosByKubectlTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Chaos_AppliedAndDeletedByKubectl_ComesAndGoesWithoutATrace()
    {
        await using var redis = new RedisWatch(Lab, 0);
        await Until.TrueAsync("an answer", () => redis.Last == "answered", () => redis.Last);

        await ApplyAsync(Lab, "testdb-silent");
        await Until.SeenAsync("504", () => Lab.StatusAsync("/"), status => status == 504);
        await Until.TrueAsync("silence", () => redis.Last == "hung", () => redis.Last);
        Assert.Equal(200, await Lab.StatusAsync("/sites/demo-clusterb"));
        Assert.Equal("silent", $"{Assert.Single((await Lab.ClusterAsync())["faults"]!.AsArray())!["kind"]}");
        // A request of the shop can time out before a probe of the database has.
        await Until.SeenAsync("the failed probe", Lab.ClusterAsync, cluster => $"{cluster["database"]!["status"]}" == "Silent");
        var repair = await Lab.AskAsync(Requests.Repair);
        Assert.Equal((HttpStatusCode.Conflict, "Network fault"), (repair.Status, $"{repair.Body["title"]}"));
        await DeleteAsync(Lab, "testdb-silent");
        await Until.SeenAsync("200", () => Lab.StatusAsync("/"), status => status == 200);
        await Until.TrueAsync("an answer again", () => redis.Last == "answered", () => redis.Last);
        Assert.Equal(["answered", "hung", "answered"], redis.Seen);

        await KillAsync(Lab);
    }

    [Fact]
    public async Task LinkCut_HoldsBackWhatIsWrittenHere_AndItsEndBringsItThere()
    {
        (await Lab.RedisAsync(0, "SET", "before", "1")).Succeeded();
        await SeenAtAsync(Lab, 1, "before");

        await ApplyAsync(Lab, "link-cut");
        (await Lab.RedisAsync(0, "SET", "during", "1")).Succeeded();
        (await Lab.RedisAsync(1, "SET", "back", "1")).Succeeded();
        await SeenAtAsync(Lab, 0, "back");
        Assert.Equal("", (await Lab.RedisAsync(1, "GET", "during")).Output.Trim());
        await ReplicationStatusAsync("down");

        await DeleteAsync(Lab, "link-cut");
        await SeenAtAsync(Lab, 1, "during");
        await ReplicationStatusAsync("up");

        async Task ReplicationStatusAsync(string status) => (await Lab.KubectlAsync(
            "wait", "-n", "redis", "reaadb/testdb", $"--for=jsonpath={{.status.replicationStatus}}={status}", "--timeout=20s")).Succeeded();
    }

    [Fact]
    public async Task Fault_StartedAsAnOperation_EndsByUndo_ByItsTimeLimit_OrWithAllOthers()
    {
        var silent = await Lab.BeginAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");
        await Lab.OperationAsync(silent, "to be undoable", one => $"{one["undo"]}" == "endFault");
        await Lab.StatusBecomesAsync("/", 504);
        Assert.Equal("succeeded", (await Lab.EndedAsync(await Lab.BeginAsync("", $"/{silent}/undo"))).Status());
        await Lab.StatusBecomesAsync("/", 200);

        await ApplyAsync(Lab, "link-cut");
        var slow = await Lab.BeginAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"slow","timeLimit":1}""");
        var limit = (await Lab.OperationAsync(slow, "to reach its limit", one => one["timeLimit"]!.Status() == "started"))["timeLimit"]!;
        Assert.Equal("succeeded", (await Lab.EndedAsync($"{limit["operations"]![0]}")).Status());
        var left = Assert.Single((await Lab.ClusterAsync())["faults"]!.AsArray())!;
        Assert.Equal(("linkCut", "demo-clusterb"), ($"{left["kind"]}", $"{left["peers"]![0]}"));

        await Lab.DoAsync("""{"kind":"fault","clusters":["demo-clusterb"],"fault":"linkCut"}""");
        await Lab.DoAsync("""{"kind":"endFault","clusters":["demo-clustera","demo-clusterb"]}""");
        Assert.Equal("", (await Lab.KubectlAsync("get", "networkchaos", "-n", "redis", "-o", "name")).Output.Trim());
    }

    private static Task SeenAtAsync(DemoProgram program, int cluster, string key) => Until.SeenAsync(
        $"{key} in cluster {cluster}", async () => (await program.RedisAsync(cluster, "GET", key)).Output.Trim(), value => value == "1");

    private static async Task KillAsync(DemoProgram program)
    {
        var before = await NodesAsync(program);
        (await program.KubectlAsync("apply", "-f", Manifest("kill-one-node"))).Succeeded();
        var killed = await Until.SeenAsync(
            "the killed pod's name",
            async () => (await program.KubectlAsync(
                "get", "podchaos", "-n", "redis", "kill-one-node", "-o", "jsonpath={.status.experiment.containerRecords[*].id}")).Output,
            id => id.StartsWith("redis/demo-clustera-", StringComparison.Ordinal));
        await Until.SeenAsync(
            $"{killed} made anew",
            () => NodesAsync(program),
            after => after.Split(' ').Length == 3 && after.Split(' ').Except(before.Split(' ')).Count() == 1);
        (await program.KubectlAsync("delete", "-f", Manifest("kill-one-node"), "--timeout=20s")).Succeeded();
    }

    private static async Task<string> NodesAsync(DemoProgram program) =>
        (await program.KubectlAsync("get", "pods", "-n", "redis", "-l", "redis.io/role=node", "-o", "jsonpath={.items[*].metadata.uid}"))
            .Output.Trim();

    private static async Task ApplyAsync(DemoProgram program, string name)
    {
        (await program.KubectlAsync("apply", "-f", Manifest(name))).Succeeded();
        (await program.KubectlAsync("wait", "-n", "redis", "networkchaos", name, "--for=condition=AllInjected", "--timeout=20s")).Succeeded();
    }

    /// <summary>kubectl waits until the object is gone: the fault is undone then.</summary>
    private static async Task DeleteAsync(DemoProgram program, string name) =>
        (await program.KubectlAsync("delete", "-f", Manifest(name), "--timeout=20s")).Succeeded();

    private static string Manifest(string name) => Path.Combine(Repository.Root, "k8s", "chaos", name + ".yaml");
}
