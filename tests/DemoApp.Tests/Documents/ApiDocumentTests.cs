using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.Features.Operations.Model;
using DemoApp.Platform.Files;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Compares docs/api-reference.md, the OpenAPI document and the program's responses.</summary>
[CiTier]
public sealed partial class ApiDocumentTests(ApiDocumentTests.HiddenCause fixture) : IClassFixture<ApiDocumentTests.HiddenCause>
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Table_OfAllCalls_MatchesTheOpenApiDocument()
    {
        var declared = (await GetCallsAsync()).Select(call => $"{call.Method} {call.Path} {(call.NeedsPresenter ? "yes" : "no")}").ToList();
        var written = CallRow().Matches(Read("docs/api-reference.md")).Select(row => $"{row.Groups[1]} {row.Groups[2]}").ToList();

        Assert.Empty(declared.Except(written));
        Assert.Empty(written.Except(declared));
    }

    /// <summary>NSwag returns the first success type, and throws on any other.</summary>
    [Fact]
    public async Task Calls_EachDeclareOneSuccess() =>
        Assert.All(await GetCallsAsync(), call => Assert.Single(call.Statuses, status => status is ['2', '0', _]), throwIfEmpty: true);

    [Fact]
    public async Task Reads_WhileTheCauseIsHidden_ReturnOnlyDeclaredStatuses()
    {
        using var client = fixture.Program.Client();
        await Assert.AllAsync((await GetCallsAsync()).Where(call => call.Method == "GET"), async call =>
        {
            using var response = await client.GetAsync(new Uri(call.Path, UriKind.Relative), HttpCompletionOption.ResponseHeadersRead, Ct);
            Assert.Contains($"{response.StatusCode:D}", call.Statuses);
        });
    }

    [Fact]
    public async Task Plan_OfEachKindInCapitals_IsReturned_AndNothingStarts()
    {
        using var client = fixture.Program.Client(presenter: true);
        foreach (var kind in OperationKinds.All)
        {
            var request = kind.Example(["demo-clustera", "demo-clusterb"]).ToJson();
            request["kind"] = kind.Name.ToUpperInvariant();
            using var response = await client.PostAsJsonAsync("/api/v1/operations/plan", request, Ct);
            var plan = await response.Content.ReadFromJsonAsync<JsonNode>(Ct);
            Assert.Equal((HttpStatusCode.OK, kind.Name), (response.StatusCode, $"{plan!["kind"]}"));
        }

        Assert.Empty((await client.GetFromJsonAsync<JsonArray>("/api/v1/operations", Ct))!);
    }

    [Fact]
    public async Task Lessons_WhileTheCauseIsHidden_AreRefusedEvenToThePresenter()
    {
        using var client = fixture.Program.Client(presenter: true);

        using var response = await client.PostAsJsonAsync("/api/v1/operations/plan", new { kind = "lesson", lesson = "lose-one-pod" }, Ct);

        Assert.Contains("would name a cause", await response.Content.ReadAsStringAsync(Ct), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Finding_ThatSwaggerPrefills_LacksOnlyAnOutage()
    {
        using var client = fixture.Program.Client();
        var call = (await GetDocumentAsync())["paths"]!["/api/v1/findings"]!["post"]!;

        using var response = await client.PostAsJsonAsync(
            "/api/v1/findings", call["requestBody"]!["content"]!["application/json"]!["example"], Ct);

        Assert.Equal("No outage", $"{(await response.Content.ReadFromJsonAsync<JsonNode>(Ct))!["title"]}");
    }

    [Fact]
    public async Task Descriptions_DoNotAddressAssistants() =>
        Assert.DoesNotMatch(@"(?i)ask the user|\b(get|list|plan|start|cancel|undo|submit)_[a-z]+", $"{await GetDocumentAsync()}");

    [Fact]
    public async Task Metrics_HaveASummaryOfWhatTheyReturn() => Assert.Equal(
        "Returns the metrics, in the text format of Prometheus.",
        $"{(await GetDocumentAsync())["paths"]!["/metrics"]!["get"]!["summary"]}");

    [Theory]
    [InlineData("timeLimit", @"^For break and story: [^:]* It must be set together with the field then\. For fault: [^.]*\.$")]
    [InlineData("lesson", @"^For lesson: one of lose-one-pod, break-prepared, cut-the-link\.$")]
    public async Task Field_OfAnOperation_SaysWhatItNeeds(string field, string description)
    {
        var fields = (await GetDocumentAsync())["components"]!["schemas"]!["OperationRequest"]!["properties"]!;

        Assert.Matches(description, $"{fields[field]!["description"]}");
    }

    [Fact]
    public void CSharp_InTheManual_IsPartOfTheExample()
    {
        var source = Unindent(Read("examples/api-client/Program.cs") + Read("examples/api-client/Feed.cs"));
        var blocks = Read("docs/api-reference.md").Split("```csharp\n")[1..].Select(text => Unindent(text.Split("```")[0])).ToList();

        Assert.NotEmpty(blocks);
        Assert.All(blocks, block => Assert.Contains(block, source, StringComparison.Ordinal));

        static string Unindent(string code) => string.Join('\n', code.Split('\n', StringSplitOptions.TrimEntries));
    }

    private static string Read(string path) =>
        File.ReadAllText(Path.Combine(ContentRoot.Find(AppContext.BaseDirectory), path)).ReplaceLineEndings("\n");

    [GeneratedRegex(@"(?m)^\| `([A-Z]+ /\S+)` \| (yes|no) \|")]
    private static partial Regex CallRow();

    private async Task<JsonNode> GetDocumentAsync()
    {
        using var client = fixture.Program.Client();
        return (await client.GetFromJsonAsync<JsonNode>("/swagger/v1/swagger.json", Ct))!;
    }

    private async Task<Call[]> GetCallsAsync()
    {
        var document = await GetDocumentAsync();
        return
        [
            .. from path in document["paths"]!.AsObject()
               from call in path.Value!.AsObject()
               let statuses = call.Value!["responses"]!.AsObject().Select(response => response.Key)
               select new Call(call.Key.ToUpperInvariant(), path.Key, call.Value!["security"] is JsonArray { Count: 1 }, [.. statuses]),
        ];
    }

    public sealed class HiddenCause : IAsyncLifetime
    {
        internal RunningApplication Program { get; } = new("--Story:Hidden=true");

        public ValueTask InitializeAsync() => Program.InitializeAsync();

        public ValueTask DisposeAsync() => Program.DisposeAsync();
    }

    private sealed record Call(string Method, string Path, bool NeedsPresenter, string[] Statuses);
}
