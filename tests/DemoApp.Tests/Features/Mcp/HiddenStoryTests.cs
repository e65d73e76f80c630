using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.Tests.Auth.Access;
using DemoApp.Tests.Running;
using Microsoft.AspNetCore.SignalR.Client;
using ModelContextProtocol.Client;
using Xunit;

namespace DemoApp.Tests.Features.Mcp;

/// <summary>An outage whose cause is hidden: no answer tells it to a reader, and the report says who was right.</summary>
[CiTier]
public sealed class HiddenStoryTests : IAsyncLifetime
{
    /// <summary>A Persian word with a non-joiner, and an emoji with a joiner.</summary>
    private const string Team = "\u0645\u06CC\u200C\u0631\u0648\u06CC\u0645 \U0001F469\u200D\U0001F4BB";

    private static readonly string[] Observing =
        ["get_applications", "get_clusters", "get_drill", "get_report", "get_timeline", "list_reports", "submit_finding"];
    private static readonly string[] Broken = ["demo-clustera"];
    private static readonly string[] Verdicts = ["first: right", $"{Team}: wrong"];

    private readonly RunningApplication program = new("--Story:Hidden=true");

    public ValueTask InitializeAsync() => program.InitializeAsync();

    public ValueTask DisposeAsync() => program.DisposeAsync();

    [Fact]
    public async Task Cause_OfAHiddenOutage_IsFoundBySymptoms_AndToldOnceItIsOver()
    {
        await using var presenter = await Assistant.ConnectAsync(program, presenter: true);
        await using var reader = await Assistant.ConnectAsync(program);
        Assert.Equal(Observing, await reader.ToolsAsync());
        var tools = await reader.ListToolsAsync(cancellationToken: TestContext.Current.CancellationToken);
        var fields = tools.Single(tool => tool.Name == "submit_finding").JsonSchema.GetProperty("properties");
        var kinds = fields.GetProperty("kind").GetProperty("enum").EnumerateArray().Select(one => $"{one}");
        Assert.Equal(["break", "killPods", "fault", "linkCut", "missingLabel", "memoryLimit", "nodeDown", "serviceSelector"], kinds);
        Assert.Contains("submit_finding", reader.ServerInstructions, StringComparison.Ordinal);
        await Until.SeenAsync("the wait for a break", () => TextAsync("/api/v1/report"), text => text.Contains("All clusters are healthy", StringComparison.Ordinal));
        Assert.Contains("No outage", (await reader.AskAsync("submit_finding", new { cluster = "demo-clustera", cause = "none" })).Text, StringComparison.Ordinal);

        await presenter.DoAsync(new { kind = "break", clusters = Broken });

        Assert.Empty(await LeaksAsync((string)(await presenter.ReadAsync("list_operations"))[0]!["id"]!, reader));
        Assert.Null(JsonNode.Parse(await TextAsync("/api/v1/sites/demo-clustera/shop"))!["request"]!["endpoints"]);
        Assert.Contains("fails", (string)(await reader.ReadAsync("get_clusters"))[0]!["page"]!, StringComparison.Ordinal);
        await reader.ReadAsync("submit_finding", new { cluster = "demo-clustera", cause = "It was ordered to recover.", kind = "break", by = "first" });
        using (var client = program.Client())
        {
            using var taken = await client.PostAsJsonAsync(
                "/api/v1/findings", new { cluster = "demo-clusterb", cause = "A | cable | was cut.", by = Team }, TestContext.Current.CancellationToken);
            Assert.True(taken.IsSuccessStatusCode);
        }
        Assert.DoesNotContain("cable", await TextAsync("/api/v1/timeline"), StringComparison.Ordinal);
        Assert.Contains("Wrong cluster", await TextAsync("/api/v1/report", presenter: true), StringComparison.Ordinal);

        await presenter.DoAsync(new { kind = "repair", cluster = "demo-clustera" });

        var told = await Until.SeenAsync("the end of the outage", () => TextAsync("/api/v1/report"), text => text.Contains("\"status\":\"ended\"", StringComparison.Ordinal));
        var findings = JsonNode.Parse(told)!["events"]!.AsArray().Where(one => (string)one!["kind"]! == "Finding").Select(one => $"{one!["by"]}: {one["value"]}");
        Assert.Equal(Verdicts, findings);
        Assert.Contains("Actual cause: an unfinished cluster recovery in demo-clustera", (await reader.AskAsync("get_report")).Text, StringComparison.Ordinal);

        await presenter.DoAsync(new { kind = "fault", clusters = Broken, fault = "silent" });

        // The list of reports now rightly says who caused the first outage.
        var leaks = await LeaksAsync((string)(await presenter.ReadAsync("list_operations"))[0]!["id"]!, reader);
        Assert.DoesNotContain(leaks, leak => !leak.EndsWith("reports: \"by\":\"presenter\"", StringComparison.Ordinal));
        Assert.Contains("testdb-silent: silent", (await presenter.AskAsync("get_clusters")).Text, StringComparison.Ordinal);
        Assert.Contains("\"causeHidden\":true", await TextAsync("/api/v1/live"), StringComparison.Ordinal);
        Assert.Null(JsonNode.Parse(await TextAsync("/health"))!["checks"]!["operations:running"]![0]!["observedValue"]);
        await reader.ReadAsync("submit_finding", new { cluster = "demo-clustera", cause = "The network.", kind = "fault" });
        Assert.Contains("Correct cause (a network fault", await TextAsync("/api/v1/report", presenter: true), StringComparison.Ordinal);
        Assert.Empty(program.Errors);
    }

    [Theory]
    [InlineData("slow", "fault", "a network fault between shop and database in demo-clustera")]
    [InlineData("linkCut", "linkCut", "a cut replication link in demo-clustera and demo-clusterb")]
    public async Task Fault_ThatLeavesTheShopWorking_TakesFindings_UntilTheAnswerIsRevealed(string fault, string kind, string answer)
    {
        await using var presenter = await Assistant.ConnectAsync(program, presenter: true);
        await using var reader = await Assistant.ConnectAsync(program);
        await Until.SeenAsync(
            "a healthy lab", () => TextAsync("/api/v1/report"), text => text.Contains("All clusters are healthy", StringComparison.Ordinal));
        await presenter.DoAsync(new { kind = "fault", clusters = Broken, fault });

        var finding = new { cluster = "demo-clustera", cause = "Seen with kubectl.", kind, by = "one" };
        await reader.ReadAsync("submit_finding", finding with { kind = "break" });
        await reader.ReadAsync("submit_finding", finding);
        await reader.ReadAsync("submit_finding", new { cluster = "demo-clustera", cause = "The moon is made of cheese.", by = "two" });
        var open = JsonNode.Parse(await TextAsync("/api/v1/findings"))!;
        Assert.Equal((2, null, 0), ((int)open["teams"]!, (string?)open["answer"], open["findings"]!.AsArray().Count));

        using var client = program.Client(presenter: true);
        using var response = await client.PostAsync("/api/v1/findings/reveal", null, TestContext.Current.CancellationToken);
        var revealed = JsonNode.Parse(await TextAsync("/api/v1/findings"))!;
        Assert.Equal($"The cause was {answer}.", (string?)revealed["answer"]);
        Assert.Equal(["right", "incomplete"], revealed["findings"]!.AsArray().Select(one => $"{one!["verdict"]}"));
        Assert.Contains("has been revealed", (await reader.AskAsync("submit_finding", finding)).Text, StringComparison.Ordinal);
    }

    /// <summary>Every address that anyone may read, the feed and the tools: none names the operation or what it ordered.</summary>
    private async Task<List<string>> LeaksAsync(string operation, McpClient reader)
    {
        string[] words = [operation, "clusterRecovery", "testdb-silent", "\"by\":\"presenter\""];
        var answers = new List<(string From, string Text)>();
        foreach (var row in AccessTable.Rows.Where(row => row.Method == "GET" && !row.Address.StartsWith("/swagger", StringComparison.Ordinal) && row.Address != "/api/v1/me"))
        {
            answers.Add((row.Address, await TextAsync(row.Address)));
        }
        // The field instance only repeats the caller's own URL.
        var refusal = JsonNode.Parse(await TextAsync($"/api/v1/operations/{operation}"))!.AsObject();
        refusal.Remove("instance");
        answers.Add(("the operation", refusal.ToJsonString()));
        answers.Add(("the hub", await HubAsync(presenter: false)));
        Assert.Contains(operation, await HubAsync(presenter: true), StringComparison.Ordinal);
        foreach (var tool in new[] { "get_clusters", "get_timeline", "get_report", "list_reports", "list_operations" })
        {
            answers.Add((tool, (await reader.AskAsync(tool)).Text));
        }
        var metrics = answers.Single(one => one.From == "/metrics").Text;
        Assert.Contains("demoapp_", metrics, StringComparison.Ordinal);
        Assert.DoesNotContain("operations", metrics, StringComparison.Ordinal);
        return [.. answers.SelectMany(one => words.Where(word => one.Text.Contains(word, StringComparison.Ordinal)).Select(word => $"{one.From}: {word}"))];
    }

    /// <summary>The first message of the feed by SignalR.</summary>
    private async Task<string> HubAsync(bool presenter)
    {
        await using var hub = new HubConnectionBuilder().WithUrl(new Uri(program.Address, "/hubs/live"), o =>
        {
            if (presenter)
            {
                o.Headers["Authorization"] = $"Bearer {RunningApplication.Passcode}";
            }
        }).Build();
        await hub.StartAsync(TestContext.Current.CancellationToken);
        return $"{await hub.StreamAsync<JsonNode>("Feed", null, TestContext.Current.CancellationToken).FirstAsync(TestContext.Current.CancellationToken)}";
    }

    /// <summary>Of a stream, its first message.</summary>
    private async Task<string> TextAsync(string address, bool presenter = false)
    {
        using var client = program.Client(presenter);
        using var answer = await client.GetAsync(new Uri(address, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, TestContext.Current.CancellationToken);
        if (answer.Content.Headers.ContentType?.MediaType != "text/event-stream")
        {
            return await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        }
        using var lines = new StreamReader(await answer.Content.ReadAsStreamAsync(TestContext.Current.CancellationToken), Encoding.UTF8);
        string? line;
        do
        {
            line = await lines.ReadLineAsync(TestContext.Current.CancellationToken);
        }
        while (line?.StartsWith("data:", StringComparison.Ordinal) == false);
        return line ?? "";
    }
}
