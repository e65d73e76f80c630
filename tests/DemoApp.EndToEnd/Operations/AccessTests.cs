using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>Each rule of the Role of k8s/base is needed: without it one feature says which right is missing.</summary>
[Collection(Labs.Clusters)]
public sealed class AccessTests(SharedLab shared, AccessTests.LimitedReplica limited)
    : SharedLabTests(shared), IClassFixture<AccessTests.LimitedReplica>
{
    private const string Break = """{"kind":"break","clusters":["demo-clustera"]}""";
    private const string Kill = """{"kind":"killPods","cluster":"demo-clustera","pods":1}""";
    private const string Federate = """{"kind":"federate"}""";
    private const string Reset = """{"kind":"reset"}""";

    /// <summary>A word of the rule, what is asked for without it, and what is said then.</summary>
    private static readonly (string Rule, string Request, string Missing)[] Table =
    [
        ("verbs: [patch]\n", Break, "patch redisenterpriseclusters/demo-clustera in namespace redis of demo-clustera (verb missing: patch)"),
        ("# killPods", Kill, "delete pods/demo-clustera-0 in namespace redis of demo-clustera (verb missing: delete)"),
        ("pods/exec", """{"kind":"story"}""", "get pods/exec of demo-clustera-0 in namespace redis of demo-clustera (verb missing: get)"),
        ("[testdb]", Federate, "get services/testdb in namespace redis of demo-clustera (verb missing: get)"),
        ("[testdb-federated]", Reset, "delete services/testdb-federated in namespace redis of demo-clustera (verb missing: delete)"),
        ("verbs: [create]\n", Federate, "create services in namespace redis of demo-clustera (verb missing: create)"),
        ("chaos-mesh.org", Reset, "list networkchaos in namespace redis of demo-clustera (verb missing: list)"),
    ];

    private DemoProgram Replica => limited.Program;

    protected override ValueTask PrepareAsync() => limited.StartOnceAsync();

    [Fact]
    public async Task Role_WithoutOneRule_HasTheOneFeatureSayWhatIsMissing_AndDoesNothing()
    {
        var start = TimeProvider.System.GetUtcNow();
        foreach (var (word, request, missing) in Table)
        {
            var rule = LimitedAccess.Rules.First(text => text.Contains(word, StringComparison.Ordinal));
            await limited.Access.GrantAsync(LimitedAccess.Rules.Where(text => text != rule));

            var refused = await Replica.AskAsync(request);

            Assert.True(refused.Status == HttpStatusCode.Forbidden, $"without {rule}{request} is answered {refused.Status} {refused.Body}");
            Assert.Contains($"Not allowed: {missing}.", refused.Body["detail"]!.GetValue<string>(), StringComparison.Ordinal);
            Assert.Equal(("redis", "demo-clustera"), (Text(refused.Body, "namespace"), Text(refused.Body, "cluster")));
        }
        Assert.DoesNotContain(await Replica.OperationsAsync(), one => one!["startedAt"]!.GetValue<DateTimeOffset>() >= start);

        static string Text(JsonNode problem, string key) => problem["missing"]![key]!.GetValue<string>();
    }

    [Fact]
    public async Task Role_WithoutExec_GivesTheRepairToAPerson_AndStillResets()
    {
        await limited.Access.GrantWithoutAsync("pods/exec");
        await Replica.DoAsync(Break);

        var refused = await Until.SeenAsync(
            "the missing right", () => Replica.AskAsync(Requests.Repair), answer => answer.Status != HttpStatusCode.Conflict);

        Assert.Equal(HttpStatusCode.Forbidden, refused.Status);
        Assert.Matches("can run: kubectl .* exec demo-clustera-0 -- rladmin recover", $"{refused.Body["detail"]}");
        (await Lab.KubectlAsync("-n", "redis", "exec", "demo-clustera-0", "--", "rladmin", "recover", "all")).Succeeded();
        await Replica.HealthyAsync();
        await Replica.DoAsync(Reset);
    }

    [Fact]
    public async Task Plan_OfWhatIsNotAllowed_SaysItAtTheStep()
    {
        await limited.Access.GrantWithoutAsync("verbs: [patch]\n", "demoapp-operation-ID");

        // A plan may use what the cluster answered a moment ago.
        var plan = await Until.SeenAsync(
            "a refused plan", async () => (await Replica.AskAsync(Break, "?validateOnly=true")).Body, plan => !plan["allowed"]!.GetValue<bool>());

        Assert.Equal(
            "not allowed: patch redisenterpriseclusters/demo-clustera in namespace redis of demo-clustera (verb missing: patch)",
            plan["steps"]![0]!["access"]!.GetValue<string>());
        var route = await Replica.AskAsync("""{"kind":"route","cluster":"demo-clusterb","service":"group"}""");
        Assert.Equal(
            (HttpStatusCode.Forbidden, "Not allowed: patch configmaps/demoapp-route in namespace redis of demo-clusterb (verb missing: patch)."),
            (route.Status, route.Body["detail"]!.GetValue<string>()));
    }

    [Fact]
    public async Task HomeCluster_ThatCannotKeep_StopsNoOperationAndItSaysSo()
    {
        await limited.Access.GrantWithoutAsync("coordination", "demoapp-operation-ID");

        var begun = await Replica.AskAsync("""{"kind":"route","cluster":"demo-clustera","service":"group"}""");

        Assert.Equal((HttpStatusCode.Accepted, false), (begun.Status, begun.Body["kept"]!.GetValue<bool>()));
        await Replica.OperationAsync(begun.Body.Id(), "done", one => one.Status() == "succeeded" && !one["kept"]!.GetValue<bool>());
    }

    [Fact]
    public async Task Reset_OnRealClusters_DeletesOwnAndActiveChaos_AndKeepsTheRest()
    {
        await limited.Access.GrantAsync(LimitedAccess.Rules);
        var manifest = Path.Combine(Lab.Folder, "chaos.yaml");
        const string Delay = "action: delay, delay: {latency: 1ms}, mode: all, selector: {labelSelectors: {redis.io/role: node}}";
        const string PodKill = "action: pod-kill, mode: one, selector: {labelSelectors: {app.kubernetes.io/name: demoapp}}";
        const string Paused = "annotations: {experiment.chaos-mesh.org/pause: 'true'}";
        await File.WriteAllLinesAsync(
            manifest,
            [
                Chaos("NetworkChaos", "name: theirs-active", Delay),
                Chaos("NetworkChaos", $"name: theirs-paused, {Paused}", Delay),
                Chaos("NetworkChaos", $"name: ours-paused, {Paused}, labels: {{app.kubernetes.io/managed-by: demoapp}}", Delay),
                Chaos("PodChaos", "name: theirs-done", PodKill),
            ],
            TestContext.Current.CancellationToken);
        await KubectlAsync("create", "-f", manifest);
        await KubectlAsync("wait", "networkchaos/theirs-active", "podchaos/theirs-done", "--for=condition=AllInjected");

        await Replica.DoAsync(Reset);

        await KubectlAsync("wait", "networkchaos/theirs-active", "networkchaos/ours-paused", "--for=delete");
        var left = await KubectlAsync("get", "networkchaos,podchaos", "-o", "jsonpath={.items[*].metadata['name','deletionTimestamp']}");
        Assert.Equal("theirs-paused theirs-done", left);

        static string Chaos(string kind, string metadata, string spec) =>
            $"---\napiVersion: chaos-mesh.org/v1alpha1\nkind: {kind}\nmetadata: {{{metadata}}}\nspec: {{{spec}}}";

        async Task<string> KubectlAsync(params string[] arguments) =>
            (await Lab.KubectlAsync(["-n", "redis", .. arguments])).Succeeded().Output;
    }

    /// <summary>A replica whose rights the tests change while it runs.</summary>
    public sealed class LimitedReplica(SharedLab shared) : IAsyncDisposable
    {
        internal LimitedAccess Access { get; private set; } = null!;

        internal DemoProgram Program { get; private set; } = null!;

        /// <summary>Tests call this, because a missing kubectl skips a test but fails a fixture.</summary>
        internal async ValueTask StartOnceAsync()
        {
            Access ??= await LimitedAccess.CreateAsync(shared.Program);
            Program ??= await shared.Program.ReplicaAsync(Access.Kubeconfig);
        }

        public async ValueTask DisposeAsync()
        {
            await (Program?.DisposeAsync() ?? ValueTask.CompletedTask);
            await (Access?.DisposeAsync() ?? ValueTask.CompletedTask);
        }
    }
}
