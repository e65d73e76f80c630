using System.Net;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>What the lab's reset says about the objects that it restores, deletes and leaves.</summary>
[Collection(Labs.Operations)]
public sealed partial class StartOverTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string A = "demo-clustera";
    private const string B = "demo-clusterb";
    private const string Cart = "shop:cart:0123456789abcdef0123456789abcdef";

    [Fact]
    public async Task Reset_OfEditedAndDeletedObjects_NamesThemAndWhatItLeaves()
    {
        var first = await Lab.ListObjectsAsync();
        await RunAsync(A, "k delete configmap demoapp-route; k create namespace mine");
        await RunAsync(B, """k patch redb testdb --type merge -p '{"spec":{"memorySize":"300MB"}}'; k label svc testdb federation=yes""");
        await RunAsync(B, "k run intruder --image=redis --labels=redis.io/role=node -- sleep 9999");
        const string restored = $"the ConfigMap demoapp-route in {A} (missing)";
        const string edited = $"the redb testdb in {B} (spec.memorySize)";
        const string labelled = $"the Service testdb in {B} (metadata.labels.federation)";
        const string deleted = $"the Pod intruder in {B} (the Service {B} selects it)";
        const string left = $"Left unchanged: the Namespace mine in {A}.";

        var (plan, result) = (await PlanAsync(), await ResetAsync());

        await RunAsync(A, "k delete namespace mine");
        Assert.Equal([$"Restores {restored}, {labelled} and {edited}.", $"Warning: deletes {deleted}.", left], plan);
        Assert.Equal($"Reset. Restored {restored}, {edited} and {labelled}. Deleted {deleted}. {left}", result);
        Assert.Equal(first, await Lab.ListObjectsAsync());
    }

    [Fact]
    public async Task Reset_OfAConfigMapThatWasMadeImmutable_NamesTheEdit()
    {
        await RunAsync(A, """k patch configmap demoapp-route --type merge -p '{"immutable":true}'""");

        Assert.Equal($"Reset. Restored the ConfigMap demoapp-route in {A} (immutable).", await ResetAsync());
    }

    [Fact]
    public async Task Reset_OfAFailover_IsNotInterruptedByItsOwnWrites()
    {
        await Lab.DoAsync("""{"kind":"federate","cluster":"demo-clustera"}""");

        var ended = await Lab.EndedAsync(await Lab.BeginAsync(Requests.Reset), "succeeded");

        var writes = ended["steps"]!.AsArray().Where(step => $"{step!["role"]}" == "write").Take(3);
        Assert.Equal(["succeeded", "succeeded", "succeeded"], writes.Select(step => step!.Status()));
        Assert.Equal("Reset.", Duration().Replace($"{ended["result"]}", ""));
    }

    [Fact]
    public async Task Reset_DuringADrill_KeepsTheCauseOutOfItsPlan_AndSaysWhatItDid()
    {
        await PlayedDrill.BeginAsync(Lab, incident: 6);

        var plan = (await Lab.AskAsync(Requests.Reset, "?validateOnly=true")).Body;

        Assert.True((bool)plan["allowed"]!);
        Assert.DoesNotMatch("(?i)memory|redb|databases|demo-clusterb", $"{plan}");
        Assert.Equal("Reset. Took back the drill's fault, and the changes during the drill.", await ResetAsync());
    }

    [Theory]
    [InlineData(true, "Reset. Took back the drill's fault, and the changes during the drill.")]
    [InlineData(false, $"Deleted the Pod {B}-2 in {B} (it is stuck with another template).")]
    public async Task Reset_OfAPodThatIsStuckOnAWrongImage_ReplacesIt(bool isDuringDrill, string result)
    {
        if (isDuringDrill)
        {
            await PlayedDrill.BeginAsync(Lab, incident: 6);
        }
        await RunAsync(B, "k set image sts/$C bootstrapper=nosuch");
        await Until.SeenAsync(
            "the stuck pod", () => Lab.RunInAsync(B, "k get pods"), pods => pods.Output.Contains("ImagePull", StringComparison.Ordinal));

        Assert.EndsWith(result, await ResetAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Reset_OfAStatefulSetThatWasDeletedWithoutItsPods_GivesALabLikeANewOne()
    {
        var first = await Lab.ListObjectsAsync();
        await RunAsync(A, "k delete sts $C --cascade=orphan --wait=false");

        await ResetAsync();

        Assert.Equal(first, await Lab.ListObjectsAsync());
    }

    [Fact]
    public async Task Reset_BesideABreakWhoseProgramHasDied_DoesNotWaitForThatBreak()
    {
        // Without a node for its pods, the break cannot end.
        await RunAsync(A, "k cordon lab-node");
        await using var replica = await Lab.LaunchReplicaAsync();
        var orphan = await replica.BeginAsync("""{"kind":"break","cluster":"demo-clustera"}""");
        await Lab.OperationAsync(orphan, "to write", operation => operation["steps"]![0]!.Status() == "succeeded");
        await replica.KillAsync();

        await ResetAsync();

        await Lab.EndedAsync(orphan, "cancelled");
    }

    [Fact]
    public async Task Reset_AfterACancelledDrillAndAnotherOperation_KeepsAUsersFederatedService()
    {
        await using var lab = await DemoProgram.StartAsync("0.02");
        var drill = await PlayedDrill.BeginAsync(lab, incident: 6);
        await lab.AskAsync("{}", $"/{drill.Id}/cancel");
        await lab.EndedAsync(drill.Id);
        var script = "k apply -f k8s/federation/testdb-federated.yaml; k label svc testdb-federated app.kubernetes.io/managed-by-";
        (await lab.RunInAsync(A, script)).Succeeded();
        await lab.BeginAsync("""{"kind":"killPods","cluster":"demo-clustera","pods":1}""");

        var ended = await lab.EndedAsync(await lab.BeginAsync(Requests.Reset), "succeeded");

        Assert.EndsWith($"Left unchanged: the Service testdb-federated in {A}.", $"{ended["result"]}", StringComparison.Ordinal);
    }

    [Fact]
    [FullTier("A recovery at the default pace keeps the reset running for a minute.")]
    public async Task Reset_WhileATeammateFailsOver_TakesThatBackToo()
    {
        await using var lab = await DemoProgram.StartAsync("1");
        var first = await lab.ListObjectsAsync();
        await lab.BeginAsync(Requests.Break);
        await Until.SeenAsync("the outage", () => lab.StatusAsync("/"), status => status is 500 or 504);
        var id = await lab.BeginAsync(Requests.Reset);

        (await lab.RunInAsync(A, Accidents.FailOver)).Succeeded();

        await lab.EndedAsync(id, "succeeded");
        Assert.Equal(first, await lab.ListObjectsAsync());
    }

    [Theory]
    [InlineData("shop:orders")]
    [InlineData(Cart)]
    [InlineData($"shop:writes:{{{Cart}}}:{A}")]
    public async Task Reset_OfAShopKeyWithAnotherType_DeletesOnlyThatKey(string key)
    {
        (await Lab.RedisAsync(0, "set", key, "oops")).Succeeded();
        (await Lab.RedisAsync(0, "set", "shop:mine", "1")).Succeeded();

        var (plan, result) = (await PlanAsync(), await ResetAsync());

        Assert.Contains($"Warning: deletes the shop's key {key} (it holds another type).", plan);
        Assert.Equal($"Reset. Deleted the shop's key {key} (it holds another type).", result);
        await Lab.StatusBecomesAsync("/", 200);
        Assert.Equal("1\n", (await Lab.RedisAsync(0, "del", "shop:mine")).Output);
    }

    [Fact]
    public async Task Reset_OfADatabaseFullOfOtherKeys_AsksFirst_AndKeepsTheShopsData()
    {
        await using var lab = await DemoProgram.StartAsync("0.02", "--Lab:TestdbMemory=1MB");
        (await lab.RedisAsync(0, "hset", Cart, "1", "mug")).Succeeded();
        var fill = $"for n in $(seq 40); do echo setrange mine:$n 50000 x; done | redis-cli -p {lab.TestdbPorts[0]}";
        Assert.Contains("OOM", (await lab.ShellAsync(fill)).Output, StringComparison.Ordinal);

        var refused = await lab.AskAsync(Requests.Reset);

        Assert.Equal((HttpStatusCode.Conflict, "Database full"), (refused.Status, $"{refused.Body["title"]}"));
        Assert.Equal("1\n", (await lab.RedisAsync(0, "exists", "mine:1")).Output);

        var ended = await lab.EndedAsync(await lab.BeginAsync($$"""{"kind":"reset","confirm":"{{A}}"}"""), "succeeded");

        Assert.Matches(@"Deleted \d+ keys that were not the shop's\.$", $"{ended["result"]}");
        Assert.Equal("\n", (await lab.RedisAsync(0, "keys", "mine:*")).Output);
        Assert.Equal("mug\n", (await lab.RedisAsync(0, "hget", Cart, "1")).Output);
        await lab.HealthyAsync();
    }

    [Fact]
    public async Task Reset_OfAnApiServerFullOfObjects_AsksFirst_AndDeletesOnlyTheLargest()
    {
        await using var lab = await DemoProgram.StartAsync("0.02", "--Lab:ObjectMemory=8MB");
        const string fill = "k create configmap small; for size in 900000 100000; do for n in $(seq 20); do "
            + "head -c $size /dev/zero | tr '\\0' x | k create configmap f-$size-$n --from-file=text=/dev/stdin || break; done; done";
        Assert.Contains("exceeded quota", (await lab.RunInAsync(B, fill)).Error, StringComparison.Ordinal);
        const string confirmed = $$"""{"kind":"reset","confirm":"{{B}}"}""";
        const string largest = $"the ConfigMap f-900000-1 in {B}";

        var refused = await lab.AskAsync(Requests.Reset);
        var plan = await lab.AskAsync(confirmed, "?validateOnly=true");

        Assert.Equal((HttpStatusCode.Conflict, "API server full"), (refused.Status, $"{refused.Body["title"]}"));
        Assert.StartsWith($"Warning: deletes {largest}", $"{plan.Body["willHappen"]![0]}", StringComparison.Ordinal);

        var ended = await lab.EndedAsync(await lab.BeginAsync(confirmed), "succeeded");

        Assert.Contains($"Deleted {largest} (the API server's memory was full)", $"{ended["result"]}", StringComparison.Ordinal);
        (await lab.RunInAsync(B, "k get configmap small f-900000-3")).Succeeded();
        (await lab.RunInAsync(B, "head -c 500000 /dev/zero | tr '\\0' x | k create cm more --from-file=text=/dev/stdin")).Succeeded();
        await lab.EndedAsync(await lab.BeginAsync(Requests.Reset), "succeeded");
    }

    [Fact]
    public async Task Guide_OfALabThatLacksItsRec_OffersStartOver_AsItDoesAtTheStart()
    {
        await Until.SeenAsync("Start over", GuideAsync, guide => $"{guide["startOver"]?["label"]}" == "Start over");

        await RunAsync(A, "k delete rec $C --wait=false");

        await Until.SeenAsync("the advice", GuideAsync, guide => $"{guide["next"]}".Contains("is missing", StringComparison.Ordinal));
        Assert.Equal($"Reset. Restored the rec {A} (missing).", await ResetAsync());

        async Task<JsonNode> GuideAsync() => JsonNode.Parse(await Lab.Http.GetStringAsync("/api/v1/live"))!["outage"]!["guide"]!;
    }

    [Theory]
    [InlineData("--Lab:Bootstrap=false")]
    [InlineData("--Lab:Bootstrap=true", "--Lab:Federation=mcs")]
    public async Task Reset_OfANewLab_ChangesNothing(params string[] settings)
    {
        await using var lab = await DemoProgram.StartAsync("0.02", settings);

        var ended = await lab.EndedAsync(await lab.BeginAsync(Requests.Reset));

        Assert.Equal("Nothing to reset: no cluster had to change.", $"{ended["result"]}");
    }

    [GeneratedRegex(@"(?<=^Reset) in [\d. a-z]+? s(?=\.)")]
    private static partial Regex Duration();

    private async Task RunAsync(string cluster, string script) => (await Lab.RunInAsync(cluster, script)).Succeeded();

    private async Task<string[]> PlanAsync()
    {
        var plan = (await Lab.AskAsync(Requests.Reset, "?validateOnly=true")).Body;
        return [.. plan["willHappen"]!.AsArray().Select(line => $"{line}")];
    }

    /// <summary>Returns the result without its duration.</summary>
    private async Task<string> ResetAsync()
    {
        var ended = await Lab.EndedAsync(await Lab.BeginAsync(Requests.Reset), "succeeded");
        return Duration().Replace($"{ended["result"]}", "");
    }
}
