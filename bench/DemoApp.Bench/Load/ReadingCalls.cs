using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.Bench.Running;

namespace DemoApp.Bench.Load;

/// <param name="Name">Is the same in every lab, whatever ids the request has.</param>
internal sealed record Call(string Name, Func<HttpRequestMessage> CreateRequest);

/// <summary>Lists what a client can read. The program's own descriptions name the API's calls and the tools, so none is left out.</summary>
internal static class ReadingCalls
{
    private static readonly string[] Pages =
    [
        "/", "/sites/{cluster}", "/stage", "/stage/qr.svg", "/admin", "/drill", "/report", "/report/{report}", "/replay",
        "/replay/{report}", "/swagger/v1/swagger.json", "/health", "/metrics",
    ];

    private static readonly string[] Variants =
    [
        "/api/v1/timeline?minutes=1", "/api/v1/timeline?minutes=120", "/api/v1/timeline?after={now}&events={event}",
        "/api/v1/reports/{report}?format=md", "/api/v1/reports/{report}?format=csv", "/api/v1/reports/{report}?format=html",
    ];

    /// <summary>The stream has no end, and the labs have played no drill.</summary>
    private static readonly string[] Untimed = ["/api/v1/live/stream", "/api/v1/progress/drills/{id}"];

    public static async Task<Call[]> ListAsync(HttpClient presenter, CancellationToken ct)
    {
        var values = await FindValuesAsync(presenter, ct);
        var document = await presenter.GetFromJsonAsync<JsonNode>("/swagger/v1/swagger.json", ct);
        var api = from path in document!["paths"]!.AsObject()
                  where path.Value!["get"] is not null && !Untimed.Contains(path.Key)
                  select path.Key.Replace("reports/{id}", "reports/{report}").Replace("/download", "/download?format=xlsx");
        var gets = from path in Pages.Concat(api).Concat(Variants)
                   let address = values.Aggregate(path, (text, value) => text.Replace($"{{{value.Key}}}", value.Value))
                   select new Call($"GET {path}", () => new(HttpMethod.Get, address));
        return [.. gets, .. await ListToolsAsync(presenter, values["id"], ct)];
    }

    private static async Task<Dictionary<string, string>> FindValuesAsync(HttpClient presenter, CancellationToken ct)
    {
        var operations = await presenter.GetFromJsonAsync<JsonArray>("/api/v1/operations", ct);
        var reports = await presenter.GetFromJsonAsync<JsonArray>("/api/v1/reports", ct);
        var timeline = await presenter.GetFromJsonAsync<JsonNode>("/api/v1/timeline", ct);
        Console.WriteLine($"  {reports!.Count} reports, {operations!.Count} operations, {timeline!["lastEvent"]} events");
        return new()
        {
            ["cluster"] = Lab.Cluster(0),
            ["id"] = $"{operations[0]!["id"]}",
            ["report"] = $"{reports[^1]!["id"]}",
            ["now"] = $"{TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()}",
            ["event"] = $"{(long)timeline["lastEvent"]! - 1}",
        };
    }

    private static async Task<IEnumerable<Call>> ListToolsAsync(HttpClient presenter, string operationId, CancellationToken ct)
    {
        using var response = await presenter.SendAsync(CreateMcpRequest("tools/list", new { }), ct);
        var data = (await response.Content.ReadAsStringAsync(ct)).Split("data: ", 2)[^1];
        var arguments = new Dictionary<string, object>
        {
            ["get_operation"] = new { id = operationId },
            ["plan_operation"] = new { operation = new { kind = "break", cluster = Lab.Cluster(0) } },
        };
        return from tool in JsonNode.Parse(data)!["result"]!["tools"]!.AsArray()
               where (bool?)tool["annotations"]?["readOnlyHint"] == true
               let name = $"{tool["name"]}"
               let parameters = new { name, arguments = arguments.GetValueOrDefault(name, new { }) }
               select new Call($"MCP {name}", () => CreateMcpRequest("tools/call", parameters));
    }

    private static HttpRequestMessage CreateMcpRequest(string method, object parameters) => new(HttpMethod.Post, "/mcp")
    {
        Headers = { Accept = { new("application/json"), new("text/event-stream") } },
        Content = JsonContent.Create(new { jsonrpc = "2.0", id = 1, method, @params = parameters }),
    };
}
