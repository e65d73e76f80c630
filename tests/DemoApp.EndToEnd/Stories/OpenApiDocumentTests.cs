using System.IO.Compression;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using DemoApp.Features.Reports.Documents;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Holds the OpenAPI document to what a generated client relies on.</summary>
[Collection(typeof(RecordedStoryLab))]
public sealed class OpenApiDocumentTests(RecordedStory story) : RecordedStoryTests(story)
{
    private const string Document = "/swagger/v1/swagger.json";

    [Fact]
    public async Task Calls_EachHaveAnOperationIdOfTheirOwn()
    {
        var paths = (await GetAsync(Document))["paths"]!.AsObject();
        string[] ids = [.. paths.SelectMany(path => path.Value!.AsObject()).Select(call => $"{call.Value!["operationId"]}")];

        Assert.All(ids, id => Assert.Matches("^[a-z][A-Za-z]+$", id));
        Assert.Distinct(ids);
        Assert.Contains("postDrillGiveUp", ids);
    }

    [Fact]
    public async Task Fields_EachHaveADescription_OfTheirOwnOrOfTheirType()
    {
        var schemas = (await GetAsync(Document))["components"]!["schemas"]!.AsObject();

        Assert.Empty(
            from schema in schemas
            from field in schema.Value!["properties"]?.AsObject() ?? []
            let type = $"{(field.Value!["allOf"]?[0] ?? field.Value["oneOf"]?[0] ?? field.Value)["$ref"]}".Split('/')[^1]
            where $"{field.Value!["description"]}{schemas[type]?["description"]}" == ""
            select $"{schema.Key}.{field.Key}");
    }

    [Theory]
    [InlineData("OperationRequest", "kind", true)]
    [InlineData("OperationView", "id", true)]
    [InlineData("OperationView", "status", true)]
    [InlineData("OperationView", "finishedAt", false)]
    [InlineData("TimeLimitView", "cancelled", false)]
    [InlineData("RecSnapshot", "clusterRecovery", false)]
    public async Task Field_IsRequired_OnlyIfItIsAlwaysThere(string schema, string field, bool isRequired)
    {
        var required = (await GetAsync(Document))["components"]!["schemas"]![schema]!["required"]!.AsArray();

        Assert.Equal(isRequired, required.GetValues<string>().Contains(field));
    }

    [Fact]
    public async Task Responses_AfterAStory_HaveWhatIsRequired_NoUndocumentedField_AndNullOnlyWhereItIsAllowed()
    {
        var document = await GetAsync(Document);
        var (schemas, violations) = (new OpenApiSchemas(document), new List<string>());
        // The calls with an id return the same schemas as the lists.
        foreach (var (path, calls) in document["paths"]!.AsObject().Where(path => !path.Key.Contains("{id}", StringComparison.Ordinal)))
        {
            // Only a team's lab has a progress, and ProgressTests checks that.
            if (path != "/api/v1/progress" && schemas.FindResponseSchema("GET", path, 200) is { } schema)
            {
                var isForPresenters = calls!["get"]!["security"] is not null;
                var response = await GetAsync(path.Replace("{cluster}", "demo-clustera", StringComparison.Ordinal), isForPresenters);
                violations.AddRange(schemas.FindViolations(response, schema, path));
            }
        }

        Assert.Empty(violations.Distinct());
    }

    [Fact]
    public async Task StrictValidator_AcceptsTheResponses_AndNullInEveryNullableField()
    {
        var folder = Path.Combine(Repository.Root, "tests", "js-openapi");
        if (!Directory.Exists(Path.Combine(folder, "node_modules", "ajv")))
        {
            MissingTool.Skip("ajv is not installed; run npm ci in tests/js-openapi");
        }

        (await Tool.RunAsync("node", [Path.Combine(folder, "validate.mjs"), $"{Lab.Address}", DemoProgram.Passcode])).Succeeded();
    }

    [Fact]
    public async Task Schemas_ForbidFurtherFields_OnlyIfNoResponseUsesThem()
    {
        var schemas = (await GetAsync(Document))["components"]!["schemas"]!.AsObject();

        var closed = schemas.Where(schema => $"{schema.Value!["additionalProperties"]}" == "false").Select(schema => schema.Key);

        Assert.Equal(["AnswerRequest", "CartRequest", "Finding", "LessonBody", "OperationStopRequest", "StageReport"], closed.Order());
    }

    [Fact]
    public async Task Headline_OfTheReport_IsTheSameInEveryFormat()
    {
        var report = await GetAsync("/api/v1/report");
        var (csv, markdown, html) = (await DownloadAsync("csv"), await DownloadAsync("md"), await DownloadAsync("html"));
        using var workbook = new ZipArchive(await Lab.Http.GetStreamAsync(PathOf("xlsx"), TestContext.Current.CancellationToken));
        using var reader = new StreamReader(workbook.GetEntry("xl/worksheets/sheet1.xml")!.Open());
        var sheet = await reader.ReadToEndAsync(TestContext.Current.CancellationToken);
        (string Field, string Name)[] durations =
        [
            ("shopDowntimeSeconds", "Shop downtime"), ("databaseDowntimeSeconds", "Database downtime"),
            ("noPodReadySeconds", "No pod ready"), ("podsBackSeconds", "Pods back, database not"),
        ];

        Assert.DoesNotContain(",State,still ", csv, StringComparison.Ordinal);
        Assert.Contains(",State,Serving → ", csv, StringComparison.Ordinal);
        Assert.Contains($",writesLost,{report["headline"]!["writesLost"]},", csv, StringComparison.Ordinal);
        Assert.All(durations, figure =>
        {
            var seconds = (double)report["headline"]![figure.Field]!;
            Assert.Contains($",{figure.Field},{seconds},", csv, StringComparison.Ordinal);
            Assert.Matches($"{figure.Field}(<[^>]+>)+{seconds}<", sheet);
            Assert.Matches($@"{figure.Name} \|.*\| {ReportWords.WholeSeconds(seconds)} \|", markdown);
            Assert.Matches($@"{figure.Name}(\s*<[^>]+>)+{ReportWords.WholeSeconds(seconds)}<", html);
        });

        string PathOf(string format) => $"/api/v1/reports/{report["id"]}/download?format={format}";
        Task<string> DownloadAsync(string format) => Lab.Http.GetStringAsync(PathOf(format), TestContext.Current.CancellationToken);
    }

    [Fact]
    public async Task Stream_WithTheLimitThatSwaggerOffers_Ends()
    {
        var parameters = (await GetAsync(Document))["paths"]!["/api/v1/live/stream"]!["get"]!["parameters"]!.AsArray();
        var limit = (int)parameters.Single(parameter => $"{parameter!["name"]}" == "limit")!["example"]!;

        var events = await Lab.Http.GetStringAsync($"/api/v1/live/stream?limit={limit}", TestContext.Current.CancellationToken);

        Assert.Equal(limit, events.Split('\n').Count(line => line.StartsWith("data:", StringComparison.Ordinal)));
        Assert.Equal(400, await Lab.StatusAsync("/api/v1/live/stream?limit=0"));
    }

    private async Task<JsonNode> GetAsync(string path, bool asPresenter = false)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, path);
        request.Headers.Authorization = asPresenter ? new("Bearer", DemoProgram.Passcode) : null;
        using var response = await Lab.Http.SendAsync(request, TestContext.Current.CancellationToken);
        return JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync(TestContext.Current.CancellationToken))!;
    }
}
