using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>The HTTP API as a script uses it.</summary>
[Collection(Labs.Operations)]
public sealed class OperationsApiTests(SharedLab shared) : SharedLabTests(shared)
{
    private const string Operations = "/api/v1/operations";
    private const string BreakA = """{"kind":"break","clusters":["demo-clustera"]}""";

    [Fact]
    public async Task Request_WithoutThePasscodeOrWithAMistake_StartsNothing()
    {
        var before = await Lab.OperationIdsAsync();
        Assert.Equal(HttpStatusCode.Unauthorized, (await PostAsync(Lab, Operations, BreakA, null)).Status);
        Assert.Equal(HttpStatusCode.Unauthorized, (await PostAsync(Lab, Operations, BreakA, "wrong")).Status);
        foreach (var (body, status) in new[]
        {
            ("{", 400), ("null", 400), ("[]", 400), ("""{"kind":"break"}""", 400), ("""{"kind":"break","cluster":["x"]}""", 400),
            ("""{"kind":"repair","cluster":"nowhere"}""", 422), ("""{"kind":"repair"}""", 400), ("""{"kind":"nonsense"}""", 422), ("""{"kind":"break","clusters":["nowhere"]}""", 422),
            ("""{"kind":"repair","clusters":["a","b"]}""", 400), ("""{"kind":"route","service":"nowhere"}""", 422),
            ("""{"kind":"break","clusters":["demo-clustera","demo-clusterb"]}""", 409),
        })
        {
            var refused = await PostAsync(Lab, Operations, body, DemoProgram.Passcode);
            Assert.True((int)refused.Status == status, $"{body}: {(int)refused.Status} {refused.Body}");
            Assert.Equal("application/problem+json", refused.Type);
        }
        Assert.Empty((await Lab.OperationIdsAsync()).Except(before));

        var plan = await PostAsync(Lab, $"{Operations}?validateOnly=true", BreakA, DemoProgram.Passcode);
        Assert.True(Read(plan.Body)["allowed"]!.GetValue<bool>());
    }

    [Fact]
    public async Task Route_ByTheApi_IsOverWhenThePageTakesIt()
    {
        var begun = await PostAsync(Lab, Operations, """{"kind":"route","cluster":"demo-clustera","service":"testdb-federated"}""", DemoProgram.Passcode);
        Assert.Equal(HttpStatusCode.Accepted, begun.Status);

        var done = await Until.SeenAsync(
            "the route", () => Lab.Http.GetStringAsync(begun.Location, TestContext.Current.CancellationToken), body => Read(body)["status"]!.GetValue<string>() != "running");

        Assert.Equal("succeeded", Read(done)["status"]!.GetValue<string>());
        var map = await Lab.KubectlAsync("get", "configmap", "demoapp-route", "-n", "redis", "-o", "jsonpath={.data.service}");
        Assert.Equal("testdb-federated", map.Succeeded().Output);
        // A service that is not there yet is a way all the same: the page says what it finds.
        var cluster = Read(await Lab.Http.GetStringAsync("/api/v1/clusters/demo-clustera", TestContext.Current.CancellationToken));
        Assert.Equal("testdb-federated", cluster["route"]!["service"]!.GetValue<string>());
    }

    [Fact]
    public async Task Route_OfNoSuchService_IsRefusedVerbatimAndThePageStays()
    {
        await Lab.KubectlAsync("-n", "redis", "patch", "configmap", "demoapp-route", "--type", "merge", "-p", """{"data":{"service":"testdb-typo"}}""");

        await Until.SeenAsync(
            "the refusal", () => Lab.Http.GetStringAsync("/api/v1/clusters/demo-clustera", TestContext.Current.CancellationToken),
            json => json.Contains("\"refused\":\"testdb-typo\"", StringComparison.Ordinal));
        Assert.Equal(200, await Lab.StatusAsync("/"));
        await Until.TrueAsync("the warning", () => Lab.Output.Contains("names 'testdb-typo'", StringComparison.Ordinal), () => Lab.Output);
        await Lab.KubectlAsync("-n", "redis", "patch", "configmap", "demoapp-route", "--type", "merge", "-p", """{"data":{"service":"testdb"}}""");
    }

    [Fact]
    public async Task Cluster_ThatDoesNotExist_Is404() => Assert.Equal(404, await Lab.StatusAsync("/api/v1/clusters/nowhere"));

    [Fact]
    public async Task Report_OfAnOutageThatWasRepaired_EndsWithAWorkingShop()
    {
        await Lab.DoAsync(BreakA);
        await Until.SeenAsync("a failed visit", ReportAsync, report => (bool?)report["sites"]![0]!["visitor"]?["isFailing"] == true);

        await Lab.DoAsync(Requests.Repair);

        var ended = await Until.SeenAsync("the end of the run", ReportAsync, report => report.Status() == "ended");
        Assert.False((bool)ended["sites"]![0]!["visitor"]!["isFailing"]!);
        var markdown = await Lab.Http.GetStringAsync("/api/v1/report?format=md", TestContext.Current.CancellationToken);
        Assert.Matches(@"demo-clustera was down for \d+ s", markdown);
    }

    private async Task<JsonNode> ReportAsync() =>
        JsonNode.Parse(await Lab.Http.GetStringAsync("/api/v1/report", TestContext.Current.CancellationToken))!;

    private static JsonNode Read(string body) => JsonNode.Parse(body)!;

    private static async Task<(HttpStatusCode Status, string Body, string? Type, Uri? Location)> PostAsync(DemoProgram program, string path, string body, string? passcode)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path) { Content = new StringContent(body, Encoding.UTF8, "application/json") };
        request.Headers.Authorization = passcode is null ? null : new AuthenticationHeaderValue("Bearer", passcode);
        using var answer = await program.Http.SendAsync(request, TestContext.Current.CancellationToken);
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken), answer.Content.Headers.ContentType?.MediaType, answer.Headers.Location);
    }
}
