using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The whole story by the HTTP API: what a script tells to a room without a browser.</summary>
[Collection(Labs.Operations)]
public sealed class StoryByApiTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string BreakA = """{"kind":"break","clusters":["demo-clustera"]}""";
    private const string RepairA = """{"kind":"repair","cluster":"demo-clustera"}""";
    private const string Reset = """{"kind":"reset"}""";

    [Fact]
    public async Task Story_ToldByTheApi_EndsAsItBegan()
    {
        Assert.Equal(HttpStatusCode.Conflict, (await Lab.AskAsync(RepairA)).Status);

        await using var cordon = await Cordon.CreateAsync(Lab);
        var id = await Lab.BeginAsync(BreakA);
        Assert.Equal(HttpStatusCode.Conflict, (await Lab.AskAsync(BreakA)).Status);
        var early = await Lab.AskAsync(RepairA);
        Assert.Equal(HttpStatusCode.Conflict, early.Status);
        Assert.Equal($"{OperationCalls.Address}/{id}", early.Body["operation"]!.GetValue<string>());
        Assert.Equal(500, await Until.SeenAsync("the outage", () => Lab.StatusAsync("/"), status => status != 200));
        await cordon.LiftAsync();

        // The break began a comparison: what the own service loses, the client that knows both sites does not.
        await Until.SeenAsync(
            "the comparison", async () => JsonNode.Parse(await Lab.Http.GetStringAsync("/api/v1/strategies"))!["strategies"]!.AsArray(),
            seen => seen.Count == 4 && Lane(seen, "testdb")["failed"]!.GetValue<int>() > 5
                && Lane(seen, "group") is var group && group["requests"]!.GetValue<int>() > 10 && group["failed"]!.GetValue<int>() * 5 < group["requests"]!.GetValue<int>());

        await Lab.DoAsync("""{"kind":"federate"}""");
        await Lab.DoAsync("""{"kind":"route","cluster":"demo-clustera","service":"testdb-federated"}""");
        await Until.SeenAsync("the page by the other cluster", () => Lab.StatusAsync("/"), status => status == 200);
        var used = await Lab.AskAsync("""{"kind":"unfederate"}""");
        Assert.Equal((HttpStatusCode.Conflict, "Still in use"), (used.Status, used.Body["title"]!.GetValue<string>()));

        var broken = await Lab.EndedAsync(id);
        Assert.Equal("succeeded", broken.Status());
        Assert.All(broken["steps"]!.AsArray(), step => Assert.Contains(step!.Status(), (string[])["succeeded", "skipped"]));

        // The rec of demo-clustera runs again, but its database is silent.
        var last = await Lab.AskAsync("""{"kind":"break","clusters":["demo-clusterb"]}""");
        Assert.Equal((HttpStatusCode.Conflict, "Last healthy cluster"), (last.Status, $"{last.Body["title"]}"));

        var repaired = await Lab.DoAsync(RepairA);
        Assert.Equal(["succeeded", "succeeded"], repaired.Values);

        var repair = (await Lab.OperationIdsAsync())[0];
        await Until.SeenAsync(
            "the repair's Event", async () => (await Lab.KubectlAsync("describe", "rec", "demo-clustera", "-n", "redis")).Output,
            described => described.Contains($"repair of demo-clustera, requested by presenter (operation {repair})", StringComparison.Ordinal));

        await Lab.DoAsync(Reset);
        Assert.Equal("testdb", (await Lab.KubectlAsync("get", "configmap", "demoapp-route", "-n", "redis", "-o", "jsonpath={.data.service}")).Output);
        Assert.NotEqual(0, (await Lab.KubectlAsync("get", "svc", "testdb-federated", "-n", "redis")).ExitCode);
        Assert.Equal(200, await Lab.StatusAsync("/"));
    }

    [Fact]
    public async Task Report_OfAnOutageThatWasRepaired_EndsWithAWorkingShop()
    {
        await Lab.DoAsync(BreakA);
        await Until.SeenAsync("a failed visit", ReportAsync, report => (bool?)report["sites"]![0]!["visitor"]?["isFailing"] == true);

        await Lab.DoAsync(RepairA);

        var ended = await Until.SeenAsync("the end of the run", ReportAsync, report => report.Status() == "ended");
        Assert.False((bool)ended["sites"]![0]!["visitor"]!["isFailing"]!);
        var markdown = await Lab.Http.GetStringAsync("/api/v1/report?format=md", TestContext.Current.CancellationToken);
        Assert.Matches(@"demo-clustera was down for \d+ s", markdown);
    }

    private async Task<JsonNode> ReportAsync() =>
        JsonNode.Parse(await Lab.Http.GetStringAsync("/api/v1/report", TestContext.Current.CancellationToken))!;

    private static JsonNode Lane(JsonArray lanes, string name) => lanes.First(lane => lane!["name"]!.GetValue<string>() == name)!;
}
