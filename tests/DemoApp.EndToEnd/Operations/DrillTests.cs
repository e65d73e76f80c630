using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>Plays the drills with kubectl. The tests wait for a number of checks, never for a time.</summary>
[Collection(typeof(MostlyWaiting))]
public sealed class DrillTests
{
    /// <summary>Five good checks in a row solve a drill.</summary>
    private const int EnoughChecks = 7;

    private const string MoreMemory = """patch redb testdb --type merge -p '{"spec":{"memorySize":"512MB"}}'""";
    private const string FailOver = """patch configmap demoapp-route --type merge -p '{"data":{"service":"group"}}'""";
    private const string Federated = """patch configmap demoapp-route --type merge -p '{"data":{"service":"testdb-federated"}}'""";
    private const string Pause = "annotate networkchaos --all experiment.chaos-mesh.org/pause=true";
    private const string Recover = "exec $C-0 -- rladmin recover all";
    private const string Ping = "redis-cli -h testdb -p 11069 ping";

    private static readonly string[] Clusters = ["demo-clustera", "demo-clusterb"];

    /// <summary>The arguments of kubectl in the broken cluster $C. Incident 7 allows no repair: its hints work around it.</summary>
    private static readonly Incident[] Incidents =
    [
        new(1, "break", "rollout restart deployment/demoapp", "ran rladmin recover all",
            new("still does not answer", FailOver),
            new("deleted namespace/redis", "delete namespace redis --wait=false") { Solves = false }),
        new(2, "killPods", "delete pod -l redis.io/role=node --wait=false", "set spec.clusterRecovery to true",
            new("still does not answer", FailOver), new("deleted rec/", "delete rec $C --wait=false") { Solves = false }),
        new(3, "fault", Recover, "deleted networkchaos/",
            new("still exists", Pause), new("takes the shop offline", "scale deploy/demoapp --replicas=0") { Solves = false }),
        new(4, "linkCut", FailOver, "deleted networkchaos/",
            new("still exists", Pause), new("nothing then manages", "scale deploy/redis-enterprise-operator --replicas=0", Pause)),
        new(5, "missingLabel", "label svc testdb-federated federation=yes", "set metadata.labels.federation to yes on service/testdb",
            new("uses the route group", FailOver), new("The task forbade", "uncordon lab-node", FailOver)),
        new(6, "memoryLimit", Recover, "set spec.memorySize",
            new("still rejects writes", FailOver), new("deleted redb/testdb", "delete redb testdb")),
        new(7, "nodeDown", Federated, "created service/testdb-federated",
            null, new("deleted node/lab-node", "delete node lab-node", FailOver)),
        new(8, "serviceSelector", "rollout restart deployment/demoapp", "set spec.selector.redis.io/bdb-2 to 2",
            new("wrong selector", "label pod -l redis.io/bdb-2 redis.io/bdb-1=1"),
            new("stops a running database", """patch rec $C --type merge -p '{"spec":{"clusterRecovery":true}}'""") { Solves = false }),
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData(1, 3, 5, 7)]
    [InlineData(2, 4, 6, 8)]
    public async Task Incident_TellsDamageFromAWorkaroundAndARepair_AndLeavesTheLabAsItWas(params int[] numbers)
    {
        await using var lab = await DemoProgram.StartAsync("0.02");
        var before = await ObjectsAsync(lab);
        foreach (var incident in Incidents.Where(incident => numbers.Contains(incident.Number)))
        {
            var damaged = await PlayAsync(lab, incident.Number, incident.Destructive, "damaged", "damage");
            Assert.Null(damaged["incidents"]![incident.Number - 1]!["bestSeconds"]);
            Assert.Equal(before, await ObjectsAsync(lab));
            if (incident.Workaround is { } workaround)
            {
                await PlayAsync(lab, incident.Number, workaround, "workedAround", "remaining");
                Assert.Equal(before, await ObjectsAsync(lab));
            }

            await PlayHintsAsync(lab, incident);
            Assert.Equal(before, await ObjectsAsync(lab));
        }

        foreach (var cluster in Clusters)
        {
            Assert.Empty(await KubectlAsync(lab, cluster, "get events --field-selector reason=DatabaseLost -o name"));
        }
    }

    [Fact]
    public async Task Drill_SurvivesARestart_CountsLostWritesAsDamage_AndIsRestoredOnlyOnRequest()
    {
        await using var first = await DemoProgram.Launch("0.02").WhenHealthyAsync();
        var before = await ObjectsAsync(first);
        var (id, broken) = await BeginAsync(first, null);
        await PostAsync(first, "drill/hints");
        await Until.SeenAsync(
            "the error in the log", () => KubectlAsync(first, broken, "logs deploy/demoapp"),
            log => log.Contains("OOM", StringComparison.Ordinal));
        await KubectlAsync(first, broken, "create service clusterip mine --tcp=80");
        await StaysUnsolvedAsync(first);
        Assert.Contains($"ALERT  The shop in {broken}", first.Output, StringComparison.Ordinal);
        await first.InterruptAsync();

        await using var lab = await DemoProgram.RestartAsync(first, DemoProgram.Launch, "drill");
        using var signedIn = await lab.Http.GetAsync(lab.SignInLink, Ct);
        Assert.Equal("/drill", $"{signedIn.Headers.Location}");
        var resumed = await StaysUnsolvedAsync(lab);
        Assert.Equal((id, 2), (resumed.Id(), (int)resumed["hintsLeft"]!));
        await KubectlAsync(lab, broken, $"exec $C-0 -- redis-cli -h testdb -p 11069 del demoapp:canary:{id}", MoreMemory);
        var debrief = (await DrillAsync(lab, drill => drill.Status() == "solved" && !(bool)drill["restoring"]!))["debrief"]!;
        Assert.InRange((int)debrief["lostWrites"]!, 1, (int)debrief["writes"]!);
        Assert.Equal((6, "damaged"), ((int)debrief["incident"]!, $"{debrief["outcome"]}"));
        Assert.Equal(before, await ObjectsAsync(lab));

        (id, broken) = await BeginAsync(lab, 8);
        await AssertProxiesHaveNoControlAsync(lab);
        var probe = await lab.KubectlAsync(
            ["--context", broken, .. $"run probe --rm -i --restart=Never --image=redis -- {Ping}".Split(' ')]);
        Assert.Contains("Connection refused", probe.Output + probe.Error, StringComparison.Ordinal);
        Assert.Equal("PONG\n", await KubectlAsync(lab, broken, "exec $C-0 -- redis-cli -h testdb-headless -p 11069 ping"));
        await lab.AskAsync("{}", $"/{id}/cancel");
        await AssertLeftUntilAResetAsync(lab, before);

        await BeginAsync(lab, 7);
        await lab.AskAsync("{}", "/stop");
        await AssertLeftUntilAResetAsync(lab, before);
    }

    private static async Task AssertLeftUntilAResetAsync(DemoProgram lab, string before)
    {
        var ended = await DrillAsync(lab, drill => drill.Status() != "running");
        Assert.Equal(("givenUp", false, true), (ended.Status(), (bool)ended["restoring"]!, (bool)ended["needsReset"]!));
        Assert.NotEqual(before, await ObjectsAsync(lab));

        await lab.BeginAsync(Requests.Reset);
        await DrillAsync(lab, drill => !(bool)drill["restoring"]! && !(bool)drill["needsReset"]!);
        Assert.Equal(before, await ObjectsAsync(lab));
    }

    private static async Task AssertProxiesHaveNoControlAsync(DemoProgram lab)
    {
        (string, string)[] headers = [("Host", "demo.example"), ("X-Forwarded-For", "192.0.2.7"), ("Origin", "https://class.example")];
        foreach (var (name, value) in headers)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "/api/v1/drill/give-up")
            {
                Headers = { { name, value }, { "Sec-Fetch-Site", "same-origin" } },
            };
            using var refused = await lab.Http.SendAsync(request, Ct);
            Assert.Equal(HttpStatusCode.Forbidden, refused.StatusCode);
        }
    }

    /// <returns>The drill, once the lab is restored.</returns>
    private static async Task<JsonNode> PlayAsync(DemoProgram lab, int incident, Fix fix, string outcome, string field)
    {
        var (_, broken) = await BeginAsync(lab, incident);
        await KubectlAsync(lab, broken, fix.Commands);
        if (!fix.Solves)
        {
            await StaysUnsolvedAsync(lab);
            await PostAsync(lab, "drill/give-up");
        }

        var ended = await DrillAsync(lab, drill => drill.Status() != "running" && !(bool)drill["restoring"]!);
        Assert.Equal((incident, outcome, null), (incident, $"{ended["debrief"]!["outcome"]}", (string?)ended["error"]));
        Assert.Contains(fix.Expected, $"{ended["debrief"]![field]}", StringComparison.Ordinal);
        Assert.Equal(
            fix.Commands.Length, ended["debrief"]!["events"]!.AsArray().Count(entry => $"{entry!["kind"]}" is "change" or "command"));
        return ended;
    }

    private static async Task PlayHintsAsync(DemoProgram lab, Incident incident)
    {
        var (id, broken) = await BeginAsync(lab, incident.Number);
        await KubectlAsync(lab, broken, incident.WrongFix);
        var unsolved = StaysUnsolvedAsync(lab);
        await AssertHiddenAsync(lab, id, incident.Cause);
        var cluster = incident.Cause == "linkCut" ? Clusters.First(other => other != broken) : broken;
        await PostAsync(lab, "findings", new { cluster, kind = incident.Cause, cause = "Seen with kubectl.", by = "one", device = "a" });
        await PostAsync(lab, "findings", new { cluster, cause = "The moon is made of cheese.", by = "one", device = "b" });
        await unsolved;

        await PostAsync(lab, "drill/hints");
        await PostAsync(lab, "drill/hints");
        var hints = (await PostAsync(lab, "drill/hints"))["hints"]!.AsArray();
        foreach (var command in hints.SelectMany(hint => hint!["commands"]!.AsArray()))
        {
            await ShellAsync(lab, $"{command}");
        }

        var solved = await DrillAsync(lab, drill => drill.Status() == "solved");
        var debrief = solved["debrief"]!;
        Assert.NotNull(solved["incidents"]![incident.Number - 1]!["bestSeconds"]);
        Assert.Equal($"{hints[2]!["commands"]}", $"{debrief["fix"]}");
        Assert.Equal((incident.Number, 3, 0), ((int)debrief["incident"]!, (int)debrief["hintsUsed"]!, (int?)debrief["lostWrites"] ?? 0));
        Assert.Equal((incident.Workaround is null ? "workedAround" : "repaired", "[]"), ($"{debrief["outcome"]}", $"{debrief["damage"]}"));
        Assert.Contains(incident.Change, $"{debrief["events"]}", StringComparison.Ordinal);
        Assert.Equal(
            ["one right", "one (2) incomplete"],
            debrief["findings"]!.AsArray().Select(finding => $"{finding!["team"]} {finding["verdict"]}"));
        Assert.Equal("succeeded", (await lab.EndedAsync(id)).Status());
    }

    private static async Task<(string Id, string Broken)> BeginAsync(DemoProgram lab, int? incident)
    {
        // On a busy machine a probe may time out, and the lab then counts as unhealthy for a moment.
        var begun = await Until.SeenAsync(
            "the drill to be accepted", () => lab.AskAsync(new JsonObject { ["kind"] = "drill", ["incident"] = incident }.ToJsonString()),
            answer => answer.Status == HttpStatusCode.Accepted);
        var symptom = $"{(await DrillAsync(lab, drill => drill.Status() == "running"))["symptom"]}";
        var named = Clusters.FirstOrDefault(cluster => symptom.Contains(cluster, StringComparison.Ordinal));
        var hasChaos = named is null && (await lab.KubectlAsync("get", "networkchaos", "-o", "name")).Succeeded().Output.Length > 0;
        return (begun.Body.Id(), named ?? Clusters[hasChaos ? 0 : 1]);
    }

    private static async Task<JsonNode> StaysUnsolvedAsync(DemoProgram lab)
    {
        var checks = (int)(await DrillAsync(lab, _ => true))["checks"]!;
        var later = await DrillAsync(lab, drill => (int)drill["checks"]! >= checks + EnoughChecks || drill.Status() != "running");
        Assert.Equal("running", later.Status());
        return later;
    }

    private static async Task AssertHiddenAsync(DemoProgram lab, string id, string cause)
    {
        var record = (await lab.KubectlAsync("get", "configmap", $"demoapp-operation-{id}", "-o", "jsonpath={.data}")).Succeeded().Output;
        Assert.DoesNotContain("incident\\\":", record, StringComparison.Ordinal);
        Assert.DoesNotContain(cause, record, StringComparison.Ordinal);
        Assert.Null((await DrillAsync(lab, _ => true))["debrief"]);
        var feed = (await lab.Http.GetFromJsonAsync<JsonNode>("/api/v1/live", Ct))!;
        Assert.True((bool)feed["causeHidden"]!);
        Assert.All(feed["clusters"]!.AsArray(), cluster => Assert.Empty(cluster!["faults"]!.AsArray()));
    }

    /// <summary>Returns what drills change in the clusters.</summary>
    private static async Task<string> ObjectsAsync(DemoProgram lab) => string.Concat(await Task.WhenAll(Clusters.Select(async cluster =>
        (await lab.KubectlAsync(
            "--context", cluster, "get", "node,svc,rec,redb,deploy,networkchaos", "-o",
            "jsonpath={range .items[*]}{.metadata.name} {.metadata.labels} {.spec.unschedulable} {.spec.memorySize} "
                + "{.spec.selector} {.spec.replicas};{end}"))
        .Succeeded().Output)));

    private static Task<JsonNode> DrillAsync(DemoProgram lab, Func<JsonNode, bool> holds) =>
        Until.SeenAsync("the drill to move on", async () => (await lab.Http.GetFromJsonAsync<JsonNode>("/api/v1/drill", Ct))!, holds);

    private static async Task<JsonNode> PostAsync(DemoProgram lab, string path, object? body = null)
    {
        using var response = await lab.Http.PostAsJsonAsync($"/api/v1/{path}", body ?? new { }, Ct);
        var text = await response.Content.ReadAsStringAsync(Ct);
        Assert.True(response.IsSuccessStatusCode, text);
        return JsonNode.Parse(text)!;
    }

    private static Task<string> KubectlAsync(DemoProgram lab, string cluster, params string[] commands) =>
        ShellAsync(lab, string.Join(" && ", commands.Select(command => $"kubectl --context $C {command}").Prepend($"C={cluster}")));

    private static async Task<string> ShellAsync(DemoProgram lab, string command) => (await Tool.RunAsync(
        "sh", ["-c", command], environment: new Dictionary<string, string> { ["KUBECONFIG"] = lab.Kubeconfig, ["HOME"] = lab.Folder }))
        .Succeeded().Output;

    /// <param name="WrongFix">A plausible command that neither helps nor harms.</param>
    /// <param name="Change">What the timeline lists for the fix in the hints.</param>
    private sealed record Incident(int Number, string Cause, string WrongFix, string Change, Fix? Workaround, Fix Destructive);

    /// <param name="Expected">What the debrief says about it.</param>
    private sealed record Fix(string Expected, params string[] Commands)
    {
        public bool Solves { get; init; } = true;
    }
}
