using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Holds every call and schema of the OpenAPI document to the same rules.</summary>
public sealed class ApiContractTests : IAsyncLifetime
{
    /// <summary>Each test has its own, because wrong passcodes lock the address out.</summary>
    private readonly RunningApplication program = new();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    public ValueTask InitializeAsync() => program.InitializeAsync();

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Schemas_ThatCallersRead_DescribeEachPropertyAndEnumValue()
    {
        var schemas = (await GetDocumentAsync())["components"]!["schemas"]!;
        List<string> missing = [], names =
        [
            "ClusterView", "OperationView", "OperationPlan", "ProblemDetails", "Report", "LessonsView",
            "SnapshotMessage", "ClusterMessage", "OperationMessage", "StopMessage", "HeartbeatMessage",
        ];
        for (var i = 0; i < names.Count; i++)
        {
            var (name, schema) = (names[i], schemas[names[i]]!);
            missing.AddRange(
                from property in schema["properties"]?.AsObject() ?? []
                where $"{property.Value!["description"]}" is var text
                    && (text == "" || text.Contains("DemoApp.Features", StringComparison.Ordinal))
                select $"{name}.{property.Key}");
            missing.AddRange(
                from value in schema["enum"]?.AsArray() ?? []
                where !$"{schema["description"]}".Contains($"`{value}`", StringComparison.Ordinal)
                select $"{name}.{value}");
            names.AddRange([.. schema.ToJsonString().Split("#/components/schemas/")[1..].Select(rest => rest.Split('"')[0]).Except(names)]);
        }
        Assert.True(missing.Count == 0, string.Join(' ', missing));
    }

    [Fact]
    public Task Body_WithOnlyAnUnknownField_IsRefused() => ForEachCallAsync(call => call.NeedsBody, async call =>
        Assert.InRange((await SendAsync(call, """{"interval":10}""", "application/json")).Status, 400, 422));

    [Fact]
    public Task EmptyBody_OfAnyType_CountsAsNone() => ForEachCallAsync(call => call.Method != "get" && !call.NeedsBody, async call =>
    {
        var (expected, _) = await SendAsync(call);
        Assert.Equal(expected, (await SendAsync(call, "", "application/x-www-form-urlencoded")).Status);
        Assert.Equal(expected, (await SendAsync(call, "", "text/plain")).Status);
    });

    [Fact]
    public Task UnknownName_IsAnsweredWithThoseThatExist() => ForEachCallAsync(call => call.Path.Contains('{'), async call =>
    {
        var unknown = call with { Path = call.Path.Replace("{", "no-{", StringComparison.Ordinal) + "?format=md" };
        var valid = call.Path.EndsWith("/cart", StringComparison.Ordinal) ? """{"product":"mug"}""" : """{"width":1,"height":1}""";
        var (status, body) = await SendAsync(unknown, call.NeedsBody ? valid : null, "application/json");
        Assert.Equal(404, status);
        Assert.Matches(@"Use one of [\w-]+, |/api/v1/\w+ lists", body);
    });

    [Fact]
    public Task WrongPasscode_IsToldFromAMissingOne() => ForEachCallAsync(call => call.NeedsPasscode, async call =>
    {
        Assert.Contains("Sign in first", (await SendAsync(call, passcode: null)).Body, StringComparison.Ordinal);
        Assert.Matches("(?i)wrong passcode", (await SendAsync(call, passcode: "not-the-passcode")).Body);
    });

    private async Task<(int Status, string Body)> SendAsync(
        Call call, string? body = null, string? type = null, string? passcode = RunningApplication.Passcode)
    {
        using var client = program.Client();
        using var request = new HttpRequestMessage(
            new(call.Method), call.Path.Replace("{cluster}", "demo-clustera", StringComparison.Ordinal));
        request.Headers.Authorization = passcode is null ? null : new("Bearer", passcode);
        request.Content = body is null ? null : new StringContent(body, Encoding.UTF8, type);
        using var response = await client.SendAsync(request, Ct);
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync(Ct));
    }

    private async Task ForEachCallAsync(Func<Call, bool> applies, Func<Call, Task> assert)
    {
        var calls = (
            from path in (await GetDocumentAsync())["paths"]!.AsObject()
            from call in path.Value!.AsObject()
            let needsBody = (bool?)call.Value!["requestBody"]?["required"] == true
            select new Call(call.Key, path.Key, needsBody, call.Value!["security"]!.AsArray().Count == 1)).Where(applies).ToList();
        Assert.True(calls.Count >= 5, $"{calls.Count} calls");
        await Assert.AllAsync(calls, assert);
    }

    private async Task<JsonNode> GetDocumentAsync()
    {
        using var client = program.Client();
        return (await client.GetFromJsonAsync<JsonNode>("/swagger/v1/swagger.json", Ct))!;
    }

    private sealed record Call(string Method, string Path, bool NeedsBody, bool NeedsPasscode);
}
