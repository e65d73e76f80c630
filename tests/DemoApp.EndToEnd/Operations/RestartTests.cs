using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Operations;

/// <summary>The program ends and starts again in the same data directory: operations go on, and keys, outages and reports stay.</summary>
[StartsEarly]
public sealed class RestartTests
{
    private const string ShortLease = "--Operations:Lease=00:00:02";
    private const string Refresh = "/api/v1/audience/refresh";

    private static readonly string[] Milestones =
        ["Breaking demo-clustera", "spec.clusterRecovery set to true", "Repairing demo-clustera"];

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    [FullTier("It waits for a Lease of two seconds, which a stall would end early.")]
    public async Task Program_KilledDuringABreak_ContinuesItsReport_AndFinishesTheBreakAfterTheRestart()
    {
        await using var before = await DemoProgram.Launch("0.05", ShortLease).WhenHealthyAsync();
        await before.ReadyToReportAsync();
        var id = await BeginBreakAsync(before);
        var reports = Directory.CreateDirectory(Path.Combine(before.DataDirectory, "reports"));
        var kept = await Until.SeenAsync("a saved report", () => Task.FromResult(reports.GetFiles("report-*.json")), all => all.Length == 1);
        Assert.Equal("[]", await before.Http.GetStringAsync("/api/v1/reports", Ct));
        await SetRefreshAsync(before, 5);
        await before.KillAsync();

        await using var after = await DemoProgram.RestartAsync(before, ShortLease);

        await Until.SeenAsync("the refresh rate", () => after.Http.GetStringAsync(Refresh, Ct), rate => rate == """{"seconds":5}""");
        var run = Path.GetFileNameWithoutExtension(kept[0].Name)["report-".Length..];
        await Until.SeenAsync("the same run", ReportAsync, report => report.Status() == "running");
        await BreakEndsAndHealsAsync(after, id);
        var ended = await Until.SeenAsync("the end of the run", ReportAsync, report => report.Status() == "ended");
        var events = ended["events"]!.AsArray().Select(one => $"{one!["text"]}");
        Assert.Equal(Milestones, events.Where(Milestones.Contains));
        Assert.Equal(1, (int?)ended["restarts"]);
        Assert.True(ended["sites"]![0]!["visitor"]!["downtime"]!.GetValue<int>() > 0);

        async Task<JsonNode> ReportAsync() => JsonNode.Parse(await after.Http.GetStringAsync($"/api/v1/reports/{run}", Ct))!;
    }

    [Fact]
    [FullTier("It waits for a Lease of two seconds, which a stall would end early.")]
    public async Task Program_StoppedDuringABreak_FinishesItAfterTheRestart_AndListsOperationsOfARemovedCluster()
    {
        await using var before = await DemoProgram.StartAsync("0.05", ShortLease, "--Lab:Clusters=3");
        await before.DoAsync("""{"kind":"route","cluster":"demo-clusterc","service":"group"}""");
        var id = await BeginBreakAsync(before);
        Assert.Equal(0, await before.InterruptAsync());

        await using var after = await DemoProgram.RestartAsync(before, ShortLease, "--Lab:Clusters=2");

        await BreakEndsAndHealsAsync(after, id);
        Assert.Equal("demo-clusterc", $"{(await after.OperationsAsync())[^1]!["clusters"]![0]}");
    }

    [Fact]
    public async Task Restart_WithOneDatabaseAwaitingRecovery_ServesTheOtherWithItsKeys_AndNotThatOne()
    {
        await using var before = await DemoProgram.StartAsync();
        await before.DoAsync(Requests.Break);
        Assert.Equal("OK", (await before.RedisAsync(1, "SET", "over-the-night", "kept")).Output.Trim());
        var id = (await before.OperationIdsAsync()).Single();
        await before.AskAsync("{}", "/stop");
        Assert.Equal(0, await before.InterruptAsync());

        await using var after = await DemoProgram.RestartAsync(before);

        // The very first responses are already true, or ask for a retry.
        var (operation, stop) = (await after.AskAsync("", $"/{id}", HttpMethod.Get), await after.AskAsync("", "/stop", HttpMethod.Get));
        Assert.True(operation.Status is HttpStatusCode.OK or HttpStatusCode.ServiceUnavailable, $"{operation.Body}");
        Assert.True(stop.Body["stop"] is not null || stop.Status == HttpStatusCode.ServiceUnavailable, $"{stop.Body}");
        await after.StatusBecomesAsync("/sites/demo-clusterb", 200);
        await using var page = new PageWatch(after, "/sites/demo-clusterb");
        Assert.Equal("kept", (await after.RedisAsync(1, "GET", "over-the-night")).Output.Trim());
        await after.RecRunsAgainAsync();
        await after.RecRunsAgainAsync("demo-clusterb");
        Assert.True(await after.StatusAsync("/") is 500 or 504);
        // The repair needs the controllers. They have taken over the running database without an interruption.
        await Until.SeenAsync("the silent database", after.ClusterAsync, cluster => cluster.AwaitsRepair());
        await after.DoAsync(Requests.Repair);
        Assert.Equal([200], page.Statuses);
    }

    [Fact]
    public async Task Restart_WhileTheShopIsFederated_ServesItsFirstRequest_AndReportsNoNewDowntime()
    {
        await using var before = await DemoProgram.StartAsync();
        await before.ReadyToReportAsync();
        await before.DoAsync(Requests.Break);
        await before.DoAsync("""{"kind":"federate","clusters":["demo-clustera"]}""");
        var failedOver = await Until.SeenAsync("the failover", () => ReportAsync(before), run => Visitor(run)["toFailOver"] is not null);
        Assert.Equal(0, await before.InterruptAsync());

        await using var after = await DemoProgram.RestartAsync(before);

        Assert.Equal(200, await after.StatusAsync("/"));
        await Until.SeenAsync("the silent database", after.ClusterAsync, cluster => cluster.AwaitsRepair());
        await Until.SeenAsync("the resumed run", () => ReportAsync(after), run => run.Status() == "running");
        await after.DoAsync(Requests.Reset);
        var ended = await Until.SeenAsync("the end of the run", () => ReportAsync(after), run => run.Status() == "ended");
        Assert.Equal(failedOver.Id(), ended.Id());
        Assert.Equal((int)Visitor(failedOver)["downtime"]!, (int)Visitor(ended)["downtime"]!);

        static async Task<JsonNode> ReportAsync(DemoProgram program) =>
            JsonNode.Parse(await program.Http.GetStringAsync("/api/v1/report", Ct))!;

        static JsonNode Visitor(JsonNode report) => report["sites"]![0]!["visitor"]!;
    }

    private static async Task SetRefreshAsync(DemoProgram program, int seconds)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, Refresh) { Content = JsonContent.Create(new { seconds }) };
        request.Headers.Authorization = new("Bearer", DemoProgram.Passcode);
        using var response = await program.Http.SendAsync(request, Ct);
        response.EnsureSuccessStatusCode();
        await Until.SeenAsync(
            "the stored rate", () => program.KubectlAsync("-n", "redis", "get", "configmaps", "-o", "name"),
            listed => listed.Output.Contains("demoapp-refresh", StringComparison.Ordinal));
    }

    /// <summary>Begins a break with a time limit, which cannot end before its cordon is lifted.</summary>
    private static async Task<string> BeginBreakAsync(DemoProgram program)
    {
        _ = await Cordon.CreateAsync(program);
        var id = await program.BeginAsync("""{"kind":"break","clusters":["demo-clustera"],"timeLimit":"PT1S","then":"repair"}""");
        await program.OperationAsync(id, "on its way", one => one["steps"]![1]!.Status() is "running" or "succeeded");
        await program.StatusBecomesAsync("/", 500);
        return id;
    }

    private static async Task BreakEndsAndHealsAsync(DemoProgram program, string id)
    {
        await program.OperationAsync(id, "still running", one => one.Status() == "running");
        await Cordon.LiftAsync(program);
        Assert.Equal("succeeded", (await program.EndedAsync(id)).Status());
        // The time limit has passed, so the repair starts as soon as the rec runs.
        var limit = (await program.OperationAsync(id, "healed by itself", one => one["timeLimit"]!.Status() == "started"))["timeLimit"]!;
        var repair = await program.EndedAsync(limit["operations"]![0]!.GetValue<string>());
        Assert.Equal(("succeeded", $"time limit of operation {id}"), (repair.Status(), repair["by"]!.GetValue<string>()));
        await program.StatusBecomesAsync("/", 200);
    }
}
