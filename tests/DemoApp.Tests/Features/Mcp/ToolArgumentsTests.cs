using System.Text.Json.Nodes;
using DemoApp.Tests.Running;
using ModelContextProtocol.Client;
using Xunit;

namespace DemoApp.Tests.Features.Mcp;

/// <summary>Holds every argument in every tool's schema to the same rules.</summary>
[CiTier]
public sealed class ToolArgumentsTests(ToolArgumentsTests.AllTools fixture) : IClassFixture<ToolArgumentsTests.AllTools>
{
    private static readonly string[] Nothing = ["null", "\"\"", "[]"];

    [Fact]
    public Task Argument_ThatIsNullOrEmpty_CountsAsLeftOut() => ForEachArgumentAsync(async (ask, name, isRequired) =>
    {
        var without = await ask(null);
        Assert.True(!isRequired || (without.IsRefused && without.Text.Contains(name, StringComparison.Ordinal)), without.Text);
        foreach (var value in Nothing)
        {
            var (isRefused, text) = await ask(value);
            Assert.Equal(without.IsRefused ? without.Text : null, isRefused ? text : null);
        }
    });

    [Fact]
    public Task Argument_OfAnotherType_IsNamed() => ForEachArgumentAsync(async (ask, name, _) =>
    {
        var (isRefused, text) = await ask("[[1]]");
        Assert.True(isRefused && text.Contains($"argument {name} must be", StringComparison.Ordinal), text);
    });

    [Fact]
    public async Task FieldOfAnOperation_ThatIsNullOrEmpty_CountsAsLeftOut()
    {
        await using var client = await Assistant.ConnectAsync(fixture.Program, presenter: true);
        var fields = (await ReadSchemasAsync(client))["plan_operation"]["properties"]!["operation"]!["properties"]!.AsObject();
        foreach (var value in Nothing)
        {
            var operation = new JsonObject(fields.Select(field => KeyValuePair.Create(field.Key, JsonNode.Parse(value))));
            operation["kind"] = "reset";
            Assert.Equal("reset", $"{(await client.ReadAsync("plan_operation", new { operation }))["kind"]}");
        }
    }

    [Fact]
    public async Task Confirmation_IsLeftToTheUser()
    {
        await using var client = await Assistant.ConnectAsync(fixture.Program, presenter: true);
        var fields = (await ReadSchemasAsync(client))["start_operation"]["properties"]!["operation"]!["properties"]!;

        Assert.EndsWith("Ask the user first.", $"{fields["confirm"]!["description"]}", StringComparison.Ordinal);
    }

    /// <param name="assert">Gets a call that takes the argument's JSON, or null to leave it out. The required ones change nothing.</param>
    private async Task ForEachArgumentAsync(Func<Func<string?, Task<(bool IsRefused, string Text)>>, string, bool, Task> assert)
    {
        await using var client = await Assistant.ConnectAsync(fixture.Program, presenter: true);
        var arguments = (
            from tool in await ReadSchemasAsync(client)
            let required = tool.Value["required"]?.AsArray().Select(name => $"{name}").ToArray() ?? []
            from property in tool.Value["properties"]?.AsObject() ?? []
            select (Tool: tool.Key, Name: property.Key, Required: required)).ToArray();
        Assert.True(arguments.Length >= 14, $"{arguments.Length} arguments");

        await Assert.AllAsync(arguments, argument => assert(
            value =>
            {
                var given = argument.Required.Where(name => name != argument.Name).ToDictionary(
                    name => name, name => JsonNode.Parse(name == "operation" ? """{"kind":"repair","cluster":"none"}""" : "\"none\""));
                if (value is not null)
                {
                    given[argument.Name] = JsonNode.Parse(value);
                }

                return client.AskAsync(argument.Tool, given);
            },
            argument.Name, argument.Required.Contains(argument.Name)));
    }

    private static async Task<Dictionary<string, JsonNode>> ReadSchemasAsync(McpClient client) =>
        (await client.ListToolsAsync(cancellationToken: TestContext.Current.CancellationToken))
            .ToDictionary(tool => tool.Name, tool => JsonNode.Parse($"{tool.JsonSchema}")!);

    /// <summary>A presenter has every tool only while the cause is hidden from others.</summary>
    public sealed class AllTools : IAsyncLifetime
    {
        internal RunningApplication Program { get; } = new("--Story:Hidden=true");

        public ValueTask InitializeAsync() => Program.InitializeAsync();

        public ValueTask DisposeAsync() => Program.DisposeAsync();
    }
}
