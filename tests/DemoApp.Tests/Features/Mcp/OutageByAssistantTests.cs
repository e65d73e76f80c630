using System.Net;
using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.Features.Operations.Model;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Features.Mcp;

/// <summary>An assistant breaks a cluster, reads what happened, and heals it; and what it cannot do without the passcode.</summary>
[CiTier]
public sealed class OutageByAssistantTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    private static readonly string[] Reading =
    [
        "get_applications", "get_clusters", "get_drill", "get_next_step", "get_operation", "get_report", "get_timeline", "list_operations",
        "list_reports",
    ];

    private static readonly string[] Changing = ["cancel_operation", "plan_operation", "start_operation", "undo_operation"];

    private static readonly string[] Told = ["Breaking demo-clustera", "testdb Down", "Repaired demo-clustera"];
    private static readonly string[] Pages = ["fails through the service testdb", "works through the service testdb"];

    [Fact]
    public async Task Outage_ByAnAssistant_IsBrokenReadAndHealed()
    {
        await using var presenter = await Assistant.ConnectAsync(program, presenter: true);
        await using var reader = await Assistant.ConnectAsync(program);
        Assert.Contains("get_clusters", presenter.ServerInstructions, StringComparison.Ordinal);
        Assert.Equal(Reading.Concat(Changing).Order(), await presenter.ToolsAsync());
        Assert.Equal(Reading, await reader.ToolsAsync());
        var schema = (await presenter.ListToolsAsync(cancellationToken: TestContext.Current.CancellationToken)).Single(tool => tool.Name == "start_operation").JsonSchema;
        Assert.All(OperationKinds.All.Select(kind => kind.Name), kind =>
            Assert.Contains($"{kind} (", $"{schema}", StringComparison.Ordinal));
        await Until.SeenAsync(
            "both clusters well", () => reader.ReadAsync("get_clusters"), all => all.AsArray().All(one => (string)one!["testdb"]! == "answers"));
        await Until.SeenAsync("the wait for a break", () => ReportAsync(), text => text.Contains("All clusters are healthy", StringComparison.Ordinal));

        var broken = new { kind = "break", clusters = new[] { "demo-clustera" } };
        Assert.True((bool)(await presenter.ReadAsync("plan_operation", new { operation = broken }))["allowed"]!);
        await presenter.DoAsync(broken);

        var seen = (await reader.ReadAsync("get_clusters")).AsArray();
        Assert.Equal(Pages, seen.Select(one => (string)one!["page"]!));
        var (_, during) = await reader.AskAsync("get_report");
        Assert.Contains("demo-clustera has been down for", during, StringComparison.Ordinal);
        Assert.Contains("Ended: not yet", during, StringComparison.Ordinal);

        Task<JsonNode> NextStepAsync() => reader.ReadAsync("get_next_step");
        var step = await Until.SeenAsync("the guide's action", NextStepAsync, now => now["next"]!["action"] is not null);
        Assert.Equal("Fail over", $"{step["next"]!["action"]!["name"]}");
        await presenter.DoAsync(step["next"]!["others"]!.AsArray().Single(other => $"{other!["name"]}" == "Repair")!["request"]!);
        var outage = (await Until.SeenAsync("the ending", NextStepAsync, now => (bool)now["outage"]!["ended"]!))["outage"]!;
        Assert.Equal((3, "lose-one-pod"), (outage["ending"]!["takeaways"]!.AsArray().Count, $"{outage["lessons"]!["next"]}"));

        var lines = (await reader.ReadAsync("get_timeline"))["events"]!.AsArray().Select(one => (string)one!["what"]!).ToArray();
        Assert.All(Told, line => Assert.Contains(line, lines));
        var kept = await Until.SeenAsync("the report", () => reader.ReadAsync("list_reports"), list => list.AsArray().Count == 1);
        Assert.Contains("healthy again", (await reader.AskAsync("get_report", new { id = (string)kept[0]!["id"]! })).Text, StringComparison.Ordinal);
        Assert.Empty(program.Errors);
    }

    [Fact]
    public async Task Mistake_OfAnAssistant_IsToldInASentence_AndChangesNothing()
    {
        await using var presenter = await Assistant.ConnectAsync(program, presenter: true);
        await using var reader = await Assistant.ConnectAsync(program);
        foreach (var (client, tool, arguments, words) in new (ModelContextProtocol.Client.McpClient, string, object, string)[]
        {
            (reader, "start_operation", new { operation = new { kind = "reset" } }, "Authorization: Bearer"),
            (reader, "submit_finding", new { cluster = "demo-clustera", cause = "none" }, "Nothing is hidden"),
            (reader, "get_operation", new { id = "none" }, "There is no operation none"),
            (reader, "get_report", new { id = "none" }, "list_reports returns the stored ones"),
            (reader, "get_operation", new { }, "The argument id is required"),
            (presenter, "start_operation", new { operation = new { kind = "brake" } }, "There is no kind 'brake'"),
            (presenter, "start_operation", new { operation = new { kind = "break", pods = 1 } }, "break does not accept pods"),
            (presenter, "start_operation", new { operation = new { kind = "break", clusters = "demo-clustera" } }, "clusters must be an array of strings"),
            (presenter, "plan_operation", new { operation = new { kind = "break", clusters = new[] { "nowhere" } } }, "nowhere"),
            (presenter, "start_operation", new { operation = new { kind = "reset" }, validateOnly = true }, "call plan_operation"),
            (presenter, "start_operation", new { operation = new { kind = "reset", dryRun = true } }, "does not accept dryRun"),
            (presenter, "undo_operation", new { id = "none", dry_run = "All" }, "call plan_operation"),
            (presenter, "undo_operation", new { id = "none" }, "There is no operation none"),
        })
        {
            var (isRefused, text) = await client.AskAsync(tool, arguments);
            Assert.True(isRefused, $"{tool}: {text}");
            Assert.Contains(words, text, StringComparison.Ordinal);
        }
        Assert.Empty(program.Errors);
    }

    /// <summary>A page of another site whose name was made to lead here is this site's own to the browser.</summary>
    [Theory]
    [InlineData(null, null, HttpStatusCode.OK)]
    [InlineData("http://elsewhere.example", null, HttpStatusCode.Forbidden)]
    [InlineData("http://rebound.example:8080", "rebound.example:8080", HttpStatusCode.Forbidden)]
    [InlineData("http://localhost:8080", "localhost:8080", HttpStatusCode.OK)]
    public async Task Page_OfAnotherSite_MayNotSpeakToTheAssistantsAddress(string? origin, string? host, HttpStatusCode expected)
    {
        using var client = program.Client();
        using var answer = await client.SendAsync(Ping(request =>
        {
            request.Headers.Host = host;
            request.Headers.TryAddWithoutValidation("Origin", origin is null ? [] : [origin]);
        }), TestContext.Current.CancellationToken);
        Assert.Equal(expected, answer.StatusCode);
    }

    [Fact]
    public async Task WrongPasscode_OfAnAssistant_IsRefused_AndNotTakenForAReader()
    {
        using var client = program.Client();
        using var answer = await client.SendAsync(
            Ping(request => request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", "wrong-passcode")), TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.Unauthorized, answer.StatusCode);
    }

    [Theory]
    [InlineData("GET")]
    [InlineData("DELETE")]
    public async Task Stream_AskedForByAClient_IsNotOffered(string method)
    {
        using var client = program.Client();
        using var request = new HttpRequestMessage(new HttpMethod(method), "/mcp");
        using var answer = await client.SendAsync(request, TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.MethodNotAllowed, answer.StatusCode);
    }

    [Fact]
    public async Task Request_WithoutAContentType_Gets415()
    {
        using var client = program.Client();
        using var answer = await client.SendAsync(
            Ping(request => request.Content!.Headers.ContentType = null), TestContext.Current.CancellationToken);
        Assert.Equal(HttpStatusCode.UnsupportedMediaType, answer.StatusCode);
    }

    private static HttpRequestMessage Ping(Action<HttpRequestMessage> change)
    {
        var request = new HttpRequestMessage(HttpMethod.Post, "/mcp")
        {
            Content = new StringContent("""{"jsonrpc":"2.0","id":1,"method":"ping"}""", Encoding.UTF8, "application/json"),
            Headers = { { "Accept", "application/json, text/event-stream" } },
        };
        change(request);
        return request;
    }

    private async Task<string> ReportAsync()
    {
        using var client = program.Client();
        using var answer = await client.GetAsync(new Uri("/api/v1/report", UriKind.Relative), TestContext.Current.CancellationToken);
        return await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
    }
}
