using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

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

    private static JsonObject GetExamples(JsonNode call) => call["requestBody"]!["content"]!["application/json"]!["examples"]!.AsObject();

    private async Task<JsonNode> GetDocumentAsync() => JsonNode.Parse(await Lab.Http.GetStringAsync("/swagger/v1/swagger.json", Ct))!;
}
