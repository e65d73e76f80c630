using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

public sealed class YourRequestTests
{
    [Fact]
    public async Task Responses_InAnOutageByKubectl_SayWhatHappenedToThem()
    {
        await using var lab = await DemoProgram.StartAsync();
        await lab.ReadyToReportAsync();
        Assert.Contains("demo-clustera replied", (await lab.PageAsync("/")).Body, StringComparison.Ordinal);

        await lab.KubectlAsync(
            "-n", "redis", "patch", "rec", "demo-clustera", "--type", "merge", "-p", """{"spec":{"clusterRecovery":true}}""");
        await Until.SeenAsync("the pods", lab.ClusterAsync, cluster => cluster.AwaitsRepair());
        await lab.StatusBecomesAsync("/", 504);

        var request = (await GetAsync("sites/demo-clustera/shop"))["request"]!;
        Assert.Equal(
            "0 true testdb 1 Silent",
            $"{request["attempts"]} {request["breakerOpen"]} {request["service"]} {request["endpoints"]} {request["database"]}");
        var waits = (await Until.SeenAsync("the waits", () => GetAsync("report"), run => run["waits"] is not null))["waits"]!;
        Assert.Equal("demo-clustera 0 0", $"{waits["site"]} {waits["defaults"]!["served"]} {waits["shop"]!["served"]}");

        await lab.DoAsync("""{"kind":"federate","cluster":"demo-clustera"}""");
        using var response = await lab.Http.GetAsync(new Uri("/", UriKind.Relative), TestContext.Current.CancellationToken);
        Assert.Matches(@"^redis;dur=[\d.]+$", Assert.Single(response.Headers.GetValues("Server-Timing")));
        Assert.Contains("demo-clusterb replied", (await lab.PageAsync("/")).Body, StringComparison.Ordinal);
        var shop = await GetAsync("sites/demo-clustera/shop");
        Assert.Equal("demo-clustera demo-clusterb", $"{shop["servedBy"]!["cluster"]} {shop["request"]!["repliedBy"]}");

        await lab.DoAsync("""{"kind":"repair","cluster":"demo-clustera"}""");
        waits = (await Until.SeenAsync("the run's end", () => GetAsync("report"), run => $"{run["status"]}" == "ended"))["waits"]!;
        Assert.Equal($"0 {waits["shop"]!["requests"]}", $"{waits["defaults"]!["served"]} {waits["defaults"]!["requests"]}");

        // The repaired database has a new id, and is now the only one behind the federated Service.
        await lab.DoAsync("""{"kind":"break","cluster":"demo-clusterb","confirm":"demo-clusterb"}""");
        await Until.SeenAsync(
            "its reply", () => GetAsync("sites/demo-clustera/shop"), page => $"{page["request"]!["repliedBy"]}" == "demo-clustera");

        async Task<JsonNode> GetAsync(string path)
        {
            using var reply = await lab.Http.GetAsync(new Uri($"/api/v1/{path}", UriKind.Relative), TestContext.Current.CancellationToken);
            return JsonNode.Parse(await reply.Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!;
        }
    }
}
