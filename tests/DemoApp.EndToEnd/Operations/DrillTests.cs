using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>Plays the drills with kubectl. The tests wait for a number of checks, never for a time.</summary>
[Collection(typeof(MostlyWaiting))]
[FullTier("It plays every incident with several fixes, and restarts the program.")]
public sealed class DrillTests
{
    /// <summary>Five good checks in a row solve a drill.</summary>
    private const int EnoughChecks = 7;

    /// <summary>The labels of the handout's step 4. kubectl refuses the second.</summary>
    private const string HandoutLabels = "broken label svc testdb federation=yes; ! healthy label svc testdb federation=yes";

    private const string MoreMemory = """broken patch redb testdb --type merge -p '{"spec":{"memorySize":"512MB"}}'""";
    private const string Pause = "broken annotate networkchaos --all experiment.chaos-mesh.org/pause=true";
    private const string Recover = "broken exec $B-0 -- rladmin recover all";
    private const string Restart = "broken rollout restart deployment/demoapp";

    private static readonly string FailOver = Route("group");

    /// <summary>Incident 7 allows no repair, so its workaround is that of the hints.</summary>
    private static readonly Incident[] Incidents =
    [
        new(1, "break", Restart, FailOver, "Nobody recovered"),
        new(2, "killPods", "broken delete pod -l redis.io/role=node --wait=false", FailOver, "Nobody recovered"),
        new(3, "fault", Recover, Pause, "still exists"),
        new(4, "linkCut", FailOver, Pause, "still exists"),
        new(5, "missingLabel", HandoutLabels, FailOver, "no endpoint in another cluster"),
        new(6, "memoryLimit", Recover, FailOver, "still too low"),
        new(7, "nodeDown", Route("testdb-federated"), null, "still out of service"),
        new(8, "serviceSelector", Restart, "broken label pod -l redis.io/bdb-2 redis.io/bdb-1=1", "wrong selector"),
    ];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Incident_OutlastsAWrongFix_AndAWorkaroundIsNoRepair()
    {
        await using var lab = await DemoProgram.StartAsync("0.02");
        var before = await PlayedDrill.ObjectsAsync(lab);
        foreach (var incident in Incidents)
        {
            await PlayAsync(lab, incident);
            Assert.Equal(before, await PlayedDrill.ObjectsAsync(lab));
        }
    }

    [Fact]
    public async Task Incident_ThatItsFixHasSolved_IsCleanedUpWhileTheShopsServe()
    {
        await using var lab = await DemoProgram.StartAsync("0.02");
        foreach (var incident in Incidents)
        {
            var drill = await PlayedDrill.BeginAsync(lab, incident.Number);

            await drill.RunAsync(string.Join('\n', (await drill.HintsAsync())[2]!["commands"]!.AsArray()));

            Assert.Equal("solved", (await drill.RestoredWithoutDowntimeAsync()).Status());
        }
    }

    [Fact]
    public async Task Debrief_OfADatabaseWithTooManyKeys_SaysHowManyWereChecked()
    {
        await using var lab = await DemoProgram.StartAsync("0.02");
        var pairs = Enumerable.Range(0, 1100).SelectMany(number => new[] { $"{{mine}}{number}", "1" });
        (await Tool.RunAsync("redis-cli", ["-p", $"{lab.TestdbPorts[0]}", "MSET", .. pairs])).Succeeded();
        var drill = await PlayedDrill.BeginAsync(lab, 6);

        await drill.PostAsync("drill/give-up");

        Assert.InRange((int)(await drill.EndedAsync())["debrief"]!["sampledKeys"]!, 800, 1000);
    }

    [Fact]
    public async Task Drill_SurvivesARestart_AndIsRestoredOnlyOnRequest()
    {
        await using var first = await DemoProgram.Launch("0.02").WhenHealthyAsync();
        var before = await PlayedDrill.ObjectsAsync(first);
        var drill = await PlayedDrill.BeginAsync(first, null);
        await drill.PostAsync("drill/hints");
        await drill.RunAsync($"broken create service clusterip mine --tcp=80; {Route("mine")}");
        await Until.SeenAsync(
            "both errors in the log", () => drill.RunAsync("broken logs deploy/demoapp"),
            log => log.Contains("OOM", StringComparison.Ordinal) && log.Contains("names 'mine'", StringComparison.Ordinal));
        var failPage = (await first.PageAsync($"/sites/{drill.Broken}")).Body;
        Assert.Contains("The cause is hidden.", failPage, StringComparison.Ordinal);
        Assert.DoesNotContain("memory", failPage, StringComparison.Ordinal);
        await StaysUnsolvedAsync(drill);
        Assert.Contains($"ALERT  The shop in {drill.Broken}", first.Output, StringComparison.Ordinal);
        Assert.Matches($@"{drill.Broken} +\[ok\] the shop has a pod +\[NO\] the shop fails", first.Output);
        await first.InterruptAsync();

        await using var plain = await DemoProgram.RestartAsync(first, DemoProgram.Launch);
        Assert.DoesNotContain("does not serve at", plain.Output, StringComparison.Ordinal);
        await plain.InterruptAsync();

        await using var lab = await DemoProgram.RestartAsync(first, DemoProgram.Launch, "drill");
        drill = drill with { Lab = lab };
        using var signedIn = await lab.Http.GetAsync(lab.SignInLink, Ct);
        Assert.Equal("/drill", $"{signedIn.Headers.Location}");
        var resumed = await StaysUnsolvedAsync(drill);
        Assert.Equal((drill.Id, 2), (resumed.Id(), (int)resumed["hintsLeft"]!));
        await drill.RunAsync(MoreMemory);
        var debrief = (await drill.EndedAsync())["debrief"]!;
        Assert.Equal((6, "repaired", "[]"), ((int)debrief["incident"]!, $"{debrief["outcome"]}", $"{debrief["damage"]}"));
        Assert.Equal(before, await PlayedDrill.ObjectsAsync(lab));

        drill = await PlayedDrill.BeginAsync(lab, 8);
        // kubectl misses what a pod prints before it has attached (kubernetes/kubernetes#27264), so the test reads the log.
        await drill.RunAsync("! broken run probe -i --restart=Never --image=redis -- redis-cli -h testdb -p 11069 ping");
        var probe = await drill.RunAsync("broken logs probe; broken delete pod probe");
        Assert.Contains("Connection refused", probe, StringComparison.Ordinal);
        Assert.Equal("PONG\n", await drill.RunAsync("broken exec $B-0 -- redis-cli -h testdb-headless -p 11069 ping"));
        await lab.AskAsync("{}", $"/{drill.Id}/cancel");
        await AssertLeftUntilAResetAsync(drill, before);

        // The right fix does not solve a drill whose shop cannot be scheduled, and the checks say why.
        drill = await PlayedDrill.BeginAsync(lab, 5);
        await drill.RunAsync("broken delete pod -l app.kubernetes.io/name=demoapp; healthy label svc testdb federation=yes --overwrite");
        await drill.UntilAsync(view => Unmet(view).SequenceEqual([$"{drill.Broken} pod"]));
        var checks = await drill.UntilAsync(_ => true);
        Assert.Contains("no second database to check", $"{checks["conditions"]}", StringComparison.Ordinal);
        Assert.Contains("tolerate the cordon", $"{(await drill.HintsAsync())[2]!["text"]}", StringComparison.Ordinal);
        await lab.AskAsync("{}", "/stop");
        await AssertLeftUntilAResetAsync(drill, before);
        using var lift = new HttpRequestMessage(HttpMethod.Delete, "/api/v1/operations/stop");
        lift.Headers.Authorization = new("Bearer", DemoProgram.Passcode);
        (await lab.Http.SendAsync(lift, Ct)).EnsureSuccessStatusCode();

        // The next drill waits for a pod that is still starting.
        var slowStart = """{"spec":{"template":{"spec":{"initContainers":[{"name":"slow","image":"busybox","command":["sleep","3"]}]}}}}""";
        await drill.RunAsync($"broken patch deploy/demoapp -p '{slowStart}'");
        await PlayedDrill.BeginAsync(lab, 6);
        Assert.DoesNotContain("Init:", await drill.RunAsync("broken get pods"), StringComparison.Ordinal);
    }

    private static string Route(string service) =>
        $$$"""broken patch configmap demoapp-route --type merge -p '{"data":{"service":"{{{service}}}"}}'""";

    private static IEnumerable<string> Unmet(JsonNode view) => view["conditions"]!.AsArray()
        .Where(condition => (bool?)condition!["met"] != true).Select(condition => $"{condition!["cluster"]} {condition["name"]}");

    private static async Task PlayAsync(DemoProgram lab, Incident incident)
    {
        var drill = await PlayedDrill.BeginAsync(lab, incident.Number);
        await drill.RunAsync(incident.WrongFix);
        var unsolved = StaysUnsolvedAsync(drill);
        await AssertHiddenAsync(drill, incident.Cause);
        var cluster = incident.Cause == "linkCut" ? drill.Healthy : drill.Broken;
        await drill.PostAsync("findings", new { cluster, kind = incident.Cause, cause = "Seen with kubectl.", by = "one", device = "a" });
        await drill.PostAsync("findings", new { cluster, cause = "The moon is made of cheese.", by = "one", device = "b" });
        Assert.NotEmpty(Unmet(await unsolved));

        var hints = await drill.HintsAsync();
        await drill.RunAsync(string.Join('\n', hints[1]!["commands"]!.AsArray()));
        await drill.RunAsync(incident.Workaround ?? string.Join('\n', hints[2]!["commands"]!.AsArray()));

        var solved = await drill.RestoredWithoutDowntimeAsync();
        var debrief = solved["debrief"]!;
        Assert.Equal((incident.Number, "workedAround", "[]"), ((int)debrief["incident"]!, $"{debrief["outcome"]}", $"{debrief["damage"]}"));
        Assert.Contains(incident.Remaining, $"{debrief["remaining"]}", StringComparison.Ordinal);
        Assert.NotNull(solved["incidents"]![incident.Number - 1]!["bestSeconds"]);
        Assert.Equal(($"{solved["hints"]![2]!["commands"]}", 3), ($"{debrief["fix"]}", (int)debrief["hintsUsed"]!));
        Assert.Contains(debrief["events"]!.AsArray(), entry => $"{entry!["kind"]}" == "change");
        Assert.Equal(
            ["one right", "one (2) incomplete"],
            debrief["findings"]!.AsArray().Select(finding => $"{finding!["team"]} {finding["verdict"]}"));
        var operation = await lab.EndedAsync(drill.Id);
        Assert.Equal("succeeded", operation.Status());
        Assert.StartsWith("# ", (await lab.PageAsync($"/api/v1/reports/{operation["report"]}?format=md")).Body, StringComparison.Ordinal);
        Assert.Empty(await drill.RunAsync("broken get events --field-selector reason=DatabaseLost -o name"));
    }

    private static async Task AssertLeftUntilAResetAsync(PlayedDrill drill, string before)
    {
        var ended = await drill.UntilAsync(view => view.Status() != "running");
        Assert.Equal(("givenUp", false, true), (ended.Status(), (bool)ended["restoring"]!, (bool)ended["needsReset"]!));
        Assert.NotEqual(before, await PlayedDrill.ObjectsAsync(drill.Lab));

        await drill.Lab.BeginAsync(Requests.Reset);
        await drill.UntilAsync(view => !(bool)view["restoring"]! && !(bool)view["needsReset"]!);
        Assert.Equal(before, await PlayedDrill.ObjectsAsync(drill.Lab));
    }

    private static async Task<JsonNode> StaysUnsolvedAsync(PlayedDrill drill)
    {
        var checks = (int)(await drill.UntilAsync(_ => true))["checks"]!;
        var later = await drill.UntilAsync(view => (int)view["checks"]! >= checks + EnoughChecks || view.Status() != "running");
        Assert.Equal("running", later.Status());
        return later;
    }

    private static async Task AssertHiddenAsync(PlayedDrill drill, string cause)
    {
        var record = (await drill.Lab.KubectlAsync("get", "configmap", $"demoapp-operation-{drill.Id}", "-o", "jsonpath={.data}"))
            .Succeeded().Output;
        Assert.DoesNotContain("incident\\\":", record, StringComparison.Ordinal);
        Assert.DoesNotContain(cause, record, StringComparison.Ordinal);
        Assert.Null((await drill.UntilAsync(_ => true))["debrief"]);
        var feed = (await drill.Lab.Http.GetFromJsonAsync<JsonNode>("/api/v1/live", Ct))!;
        Assert.True((bool)feed["causeHidden"]!);
        Assert.All(feed["clusters"]!.AsArray(), cluster => Assert.Empty(cluster!["faults"]!.AsArray()), throwIfEmpty: true);
    }

    /// <param name="WrongFix">A plausible command that neither helps nor harms.</param>
    /// <param name="Remaining">What the debrief says of the cause after the workaround.</param>
    private sealed record Incident(int Number, string Cause, string WrongFix, string? Workaround, string Remaining);
}
