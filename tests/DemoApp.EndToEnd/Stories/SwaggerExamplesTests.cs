using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Sends what "Try it out" in Swagger UI offers.</summary>
[Collection(Labs.Operations)]
public sealed class SwaggerExamplesTests(SharedLab shared) : SharedLabTests(shared)
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Operations_ExampleOfEachKind_GetsAPlan()
    {
        var document = await GetDocumentAsync();
        var kinds = document["components"]!["schemas"]!["OperationRequest"]!["properties"]!["kind"]!["enum"]!.AsArray();
        var examples = GetExamples(document["paths"]![OperationCalls.Address]!["post"]!);

        Assert.Equal(kinds.Select(kind => $"{kind}"), examples.Select(example => example.Key));
        foreach (var (kind, example) in examples)
        {
            var (status, plan, _) = await Lab.AskAsync(example!["value"]!.ToJsonString(), "?validateOnly=true");
            Assert.True(status == HttpStatusCode.OK && $"{plan["kind"]}" == kind, $"{kind}: {status} {plan}");
        }
    }

    [Fact]
    public async Task Cart_ExampleOfEachProduct_AddsIt()
    {
        var call = (await GetDocumentAsync())["paths"]!["/api/v1/sites/{cluster}/cart"]!["post"]!;
        var cluster = call["parameters"]!.AsArray().Single(parameter => $"{parameter!["name"]}" == "cluster")!["example"];

        Assert.NotEmpty(GetExamples(call));
        foreach (var (product, example) in GetExamples(call))
        {
            using var response = await Lab.Http.PostAsJsonAsync($"/api/v1/sites/{cluster}/cart", example!["value"], Ct);
            var cart = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>(Ct);
            Assert.Equal(product, $"{Assert.Single(cart!["lines"]!.AsArray())!["product"]}");
        }
    }

    [Fact]
    public async Task Bodies_EachHaveAnExample() => Assert.Empty(
        from path in (await GetDocumentAsync())["paths"]!.AsObject()
        from call in path.Value!.AsObject()
        let body = call.Value!["requestBody"]?["content"]!["application/json"]
        where body is not null && (body["example"] ?? body["examples"]) is null
        select $"{call.Key} {path.Key}");

    [Fact]
    public async Task Lesson_WithItsPrefilledIdAndBody_MayStart()
    {
        var call = (await GetDocumentAsync())["paths"]!["/api/v1/lessons/{id}"]!["post"]!;
        var id = call["parameters"]!.AsArray().Single(parameter => $"{parameter!["name"]}" == "id")!["example"];

        await Until.SeenAsync(
            "a lesson that may start", () => SendExampleAsync($"/api/v1/lessons/{id}?validateOnly=true", call),
            plan => (bool)plan["allowed"]!);
    }

    [Fact]
    public async Task Stage_WithItsPrefilledBody_ReachesARehearsal()
    {
        var call = (await GetDocumentAsync())["paths"]!["/api/v1/operations/{id}/stage"]!["post"]!;
        var id = await Lab.BeginAsync("""{"kind":"story","rehearsal":true,"pause":"next"}""");

        var story = await SendExampleAsync($"/api/v1/operations/{id}/stage", call);

        Assert.Equal(id, $"{story["id"]}");
    }

    [Fact]
    public async Task Page_BeginsWithTheWalkthroughsTags_AndItsLinksOpenTheirCallsInTheSameTab()
    {
        var address = $"{Lab.Address}swagger/index.html";
        var page = await (await BrowsersAsync()).OpenAsync(address);

        await Expect(page.Locator(".opblock-tag > a")).ToHaveTextAsync(
            ["Operations", "Clusters", "Report", "Shop", "Desk", "Drill", "Lab", "Live", "Presenter", "Probes", "Strategies", "Workshop"]);
        foreach (var (method, path) in new[] { ("POST", "/api/v1/operations"), ("GET", "/api/v1/clusters"), ("GET", "/api/v1/report") })
        {
            // Swagger UI animates the scroll, and the end of one animation would stop the next.
            await page.GotoAsync(address);
            var link = page.Locator(".info").GetByRole(AriaRole.Link, new() { Name = $"{method} {path}", Exact = true });
            await link.ClickAsync();

            var call = page.Locator($".opblock-{method.ToLowerInvariant()}:has([data-path='{path}'])");
            await Until.SeenAsync($"{path} at the top", async () => (await call.BoundingBoxAsync())!.Y, y => y is > -1 and < 20);
            await Expect(call.GetByText("Try it out")).ToBeVisibleAsync();

            await link.DispatchEventAsync("click");
            await Expect(call.Locator("button[aria-expanded='false']")).ToHaveCountAsync(0);
        }
    }

    private async Task<JsonNode> SendExampleAsync(string path, JsonNode call)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, path)
        {
            Headers = { Authorization = new("Bearer", DemoProgram.Passcode) },
            Content = JsonContent.Create(call["requestBody"]!["content"]!["application/json"]!["example"]),
        };
        using var response = await Lab.Http.SendAsync(request, Ct);
        return (await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonNode>(Ct))!;
    }

    private static JsonObject GetExamples(JsonNode call) => call["requestBody"]!["content"]!["application/json"]!["examples"]!.AsObject();

    private async Task<JsonNode> GetDocumentAsync() => JsonNode.Parse(await Lab.Http.GetStringAsync("/swagger/v1/swagger.json", Ct))!;
}
