using System.Text.Json.Nodes;
using DemoApp.Tests.Running;
using ModelContextProtocol.Client;
using ModelContextProtocol.Protocol;
using Xunit;

namespace DemoApp.Tests.Features.Mcp;

/// <summary>The SDK's own client, as an assistant's program uses it.</summary>
internal static class Assistant
{
    public static async Task<McpClient> ConnectAsync(RunningApplication program, bool presenter = false, string address = "/mcp") =>
        await McpClient.CreateAsync(new HttpClientTransport(new()
        {
            Endpoint = new Uri(program.Address, address),
            TransportMode = HttpTransportMode.StreamableHttp,
            AdditionalHeaders = presenter ? new Dictionary<string, string> { ["Authorization"] = $"Bearer {RunningApplication.Passcode}" } : null,
        }), cancellationToken: TestContext.Current.CancellationToken);

    /// <summary>What the assistant reads.</summary>
    public static async Task<(bool IsRefused, string Text)> AskAsync(this McpClient client, string tool, object? arguments = null)
    {
        var given = JsonNode.Parse(System.Text.Json.JsonSerializer.Serialize(arguments ?? new { }))!.AsObject()
            .ToDictionary(one => one.Key, one => (object?)one.Value);
        var answer = await client.CallToolAsync(tool, given, cancellationToken: TestContext.Current.CancellationToken);
        return (answer.IsError == true, string.Concat(answer.Content.OfType<TextContentBlock>().Select(block => block.Text)));
    }

    public static async Task<JsonNode> ReadAsync(this McpClient client, string tool, object? arguments = null)
    {
        var (isRefused, text) = await client.AskAsync(tool, arguments);
        Assert.False(isRefused, text);
        return JsonNode.Parse(text)!;
    }

    /// <summary>Starts an operation and waits for its good end, by nothing but what the tools say.</summary>
    public static async Task DoAsync(this McpClient client, object operation)
    {
        var begun = await client.ReadAsync("start_operation", new { operation });
        var ended = await Until.SeenAsync(
            $"the end of {operation}", () => client.ReadAsync("get_operation", new { id = (string)begun["id"]!, waitSeconds = 50 }),
            now => (string)now["status"]! != "running");
        Assert.Equal("succeeded", (string)ended["status"]!);
    }

    public static async Task<string[]> ToolsAsync(this McpClient client) =>
        [.. (await client.ListToolsAsync(cancellationToken: TestContext.Current.CancellationToken)).Select(tool => tool.Name).Order()];
}
