using System.Text;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Operations;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Deployment.Workshop;

[Collection(typeof(MostlyWaiting))]
public sealed class ProgressTests
{
    private const string Address = "/api/v1/progress", Team = "--Workshop:Team=team-3";

    [Fact]
    public async Task Progress_ThroughAnOutageAndADrill_FollowsTheLab_AndSurvivesARestart()
    {
        await using var first = await DemoProgram.StartAsync("0.05", Team);
        var outage = await PlayOutageAsync(first);

        await first.BeginAsync("""{"kind":"drill","incident":6}""");
        await Until.SeenAsync("a running drill", () => ReadAsync(first, "/api/v1/drill"), drill => drill.Status() == "running");
        var during = await AwaitAsync(first, "the drill", progress => (bool)progress["isDrilling"]!);
        Assert.Equal(("firstDrill", "[]"), ($"{during["step"]}", during["drills"]!.ToJsonString()));
        await first.DoAsync(Requests.Reset);
        var after = await AwaitAsync(first, "the drill's end", progress => progress["drills"]!.AsArray().Count == 1);
        Assert.Equal("firstDrill", $"{after["step"]}");
        await first.InterruptAsync();

        await using var second = await DemoProgram.RestartAsync(first, Team);
        var kept = (await ReadAsync(second, "/api/v1/live"))["progress"]!;
        var ended = Assert.Single(kept["drills"]!.AsArray())!;
        Assert.Equal(("team-3", 6, "givenUp"), ($"{kept["team"]}", (int)ended["incident"]!, $"{ended["outcome"]}"));
        Assert.Equal(outage.ToJsonString(), kept["outage"]!.ToJsonString());
        Assert.Equal("A busy day", $"{(await ReadAsync(second, $"{Address}/drills/{ended.Id()}"))["title"]}");
        var schemas = new OpenApiSchemas(await ReadAsync(second, "/swagger/v1/swagger.json"));
        Assert.Empty(schemas.FindViolations(kept, schemas.FindResponseSchema("GET", Address, 200)!, Address));
    }

    [Fact]
    public async Task Debrief_InALabWithoutATeam_StaysAfterTheNextDrillHasBegun()
    {
        await using var program = await DemoProgram.StartAsync("0.05");
        var first = await PlayedDrill.BeginAsync(program, incident: 6);
        await first.PostAsync("drill/give-up");
        await first.EndedAsync();

        await PlayedDrill.BeginAsync(program, incident: 8);

        Assert.Equal([first.Id], (await ReadAsync(program, $"{Address}/drills")).AsArray().Select(drill => drill!.Id()));
        Assert.Equal("A busy day", $"{(await ReadAsync(program, $"{Address}/drills/{first.Id}"))["title"]}");
    }

    /// <returns>The outage, once its report has ended.</returns>
    private static async Task<JsonNode> PlayOutageAsync(DemoProgram program)
    {
        await AwaitStepAsync(program, "connect");
        (await program.KubectlAsync("get", "rec")).Succeeded();
        await AwaitStepAsync(program, "stake");
        (await program.RedisAsync(0, "SET", "hello", "world")).Succeeded();
        using var mug = new StringContent("""{"product":"mug"}""", Encoding.UTF8, "application/json");
        using var added = await program.Http.PostAsync("/api/v1/sites/demo-clustera/cart", mug, TestContext.Current.CancellationToken);
        added.EnsureSuccessStatusCode();
        await AwaitStepAsync(program, "break");

        (await program.BreakByKubectlAsync()).Succeeded();
        await AwaitStepAsync(program, "failOver");
        await AwaitAsync(program, "a downtime", progress => (double?)progress["outage"]!["downtimeSeconds"] > 0);
        await program.DoAsync(Requests.Federate);
        await program.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"testdb-federated"}""");
        await AwaitAsync(program, "the failover", progress => progress["outage"]!["failoverSeconds"] is not null);
        await program.RecoverDatabaseAsync();
        await AwaitAsync(program, "the repair", progress => progress["outage"]!.Status() == "repaired");
        await program.DoAsync(Requests.Reset);

        var id = (await AwaitStepAsync(program, "firstDrill"))["outage"]!["report"];
        var report = await Until.SeenAsync(
            "the report's end", () => ReadAsync(program, $"/api/v1/reports/{id}"), seen => seen.Status() == "ended");
        var stored = Path.Combine(program.DataDirectory, "progress.json");
        await Until.TrueAsync("final figures", () => (bool)JsonNode.Parse(File.ReadAllText(stored))!["outage"]!["isMeasured"]!);
        var outage = (await ReadAsync(program, Address))["outage"]!;
        Assert.Equal((double)report["headline"]!["shopDowntimeSeconds"]!, (double)outage["downtimeSeconds"]!);
        Assert.Equal("failOver", $"{outage["withoutKubectl"]![0]}");
        Assert.Equal("Serving", $"{outage["bands"]!.AsArray()[^1]!["state"]}");
        Assert.InRange((double)outage["failoverSeconds"]!, 0.1, (double)outage["repairSeconds"]!);
        return outage;
    }

    private static Task<JsonNode> AwaitStepAsync(DemoProgram program, string step) =>
        AwaitAsync(program, $"the step {step}", progress => $"{progress["step"]}" == step);

    private static Task<JsonNode> AwaitAsync(DemoProgram program, string what, Func<JsonNode, bool> isSeen) =>
        Until.SeenAsync($"{what} in the progress", () => ReadAsync(program, Address), isSeen);

    private static async Task<JsonNode> ReadAsync(DemoProgram program, string path) =>
        JsonNode.Parse(await program.Http.GetStringAsync(path, TestContext.Current.CancellationToken))!;
}
