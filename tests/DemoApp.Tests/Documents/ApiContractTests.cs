using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.Features.Operations.Model;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Holds every call and schema of the OpenAPI document to the same rules.</summary>
[CiTier]
public sealed class ApiContractTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    /// <summary>The program takes half a second to generate the document, and it never changes.</summary>
    private static string? document;

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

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
                where $"{property.Value!["description"]}" == ""
                select $"{name}.{property.Key}");
            missing.AddRange(
                from value in schema["enum"]?.AsArray() ?? []
                where !$"{schema["description"]}".Contains($"`{value}`", StringComparison.Ordinal)
                select $"{name}.{value}");
            names.AddRange([.. schema.ToJsonString().Split("#/components/schemas/")[1..].Select(rest => rest.Split('"')[0]).Except(names)]);
        }
        Assert.True(missing.Count == 0, string.Join(' ', missing));
    }

    /// <summary>Descriptions come from XML comments, where a reference turns into the name of a C# type or parameter.</summary>
    [Fact]
    public async Task Descriptions_OfSchemasAndFields_DoNotSpeakOfTheCode()
    {
        var schemas = (await GetDocumentAsync())["components"]!["schemas"]!.AsObject();
        List<string> leaks = [];
        foreach (var (name, schema) in schemas)
        {
            var fields = schema!["properties"]?.AsObject() ?? [];
            var parameters = fields.Select(field => char.ToUpperInvariant(field.Key[0]) + field.Key[1..])
                .Except(["Kubernetes", "Service"]).Select(parameter => $"[a-z] {parameter}");
            var code = new Regex($@"({string.Join('|', [@"DemoApp\.\w+", "constructor", "engine", .. parameters])})\b");
            var descriptions = fields.Select(field => field.Value).Append(schema).Select(part => $"{part!["description"]}");
            leaks.AddRange(descriptions.Where(text => code.IsMatch(text)).Select(text => $"{name}: {text}"));
        }

        Assert.True(leaks.Count == 0, string.Join('\n', leaks));
    }

    [Theory]
    [InlineData("OperationView")]
    [InlineData("OperationPlan")]
    [InlineData("OperationReport")]
    public async Task Kind_InAResponse_ListsItsValuesInTheDescription_AndStaysOpen(string schema)
    {
        var kind = (await GetDocumentAsync())["components"]!["schemas"]![schema]!["properties"]!["kind"]!;

        Assert.Null(kind["enum"]);
        Assert.All(OperationKinds.All, known => Assert.Contains($"`{known}`", $"{kind["description"]}", StringComparison.Ordinal));
    }

    [Fact]
    public Task Body_WithOnlyAnUnknownField_IsRefusedByItsName() => ForEachCallAsync(call => call.NeedsBody, async call =>
    {
        var (status, body) = await SendAsync(call, """{"interval":10}""", "application/json");

        Assert.InRange(status, 400, 422);
        Assert.True(body.Contains("interval", StringComparison.Ordinal), $"{call}: {body}");
    });

    [Fact]
    public Task Mistake_InABodyOrAQuery_GetsADeclaredStatus() => ForEachCallAsync(NeedsNoId, async call =>
    {
        var declared = (await GetDocumentAsync())["paths"]![call.Path]![call.Method]!;
        var numbers = (declared["parameters"]?.AsArray() ?? []).Where(parameter => $"{parameter!["schema"]!["type"]}" == "integer");
        List<int> statuses = [];
        foreach (var parameter in numbers)
        {
            statuses.Add((await SendAsync(call with { Path = $"{call.Path}?{parameter!["name"]}=many" })).Status);
        }

        foreach (var type in call.NeedsBody ? ["text/plain", "application/json"] : (string[])[])
        {
            statuses.Add((await SendAsync(call, "{", type)).Status);
        }

        Assert.All(statuses, status => Assert.NotNull(declared["responses"]![$"{status}"]));
    });

    [Fact]
    public async Task EmptyBody_OfAnyType_CountsAsNone()
    {
        // These calls take effect, and the emergency stop is among them.
        await using var own = new RunningApplication();
        await own.InitializeAsync();
        await ForEachCallAsync(call => call.Method != "get" && !call.NeedsBody, async call =>
        {
            var (expected, _) = await SendAsync(call, to: own);
            Assert.Equal(expected, (await SendAsync(call, "", "application/x-www-form-urlencoded", to: own)).Status);
            Assert.Equal(expected, (await SendAsync(call, "", "text/plain", to: own)).Status);
        });
    }

    [Fact]
    public Task UnknownName_IsAnsweredWithThoseThatExist() => ForEachCallAsync(call => call.Path.Contains('{'), async call =>
    {
        var query = call.Method == "get" ? "?format=md" : "";
        var unknown = call with { Path = call.Path.Replace("{", "no-{", StringComparison.Ordinal) + query };
        var valid = call.Path switch
        {
            "/api/v1/sites/{cluster}/cart" => """{"product":"mug"}""",
            "/api/v1/predictions/{id}" or "/api/v1/desk/predictions/{id}" => """{"answer":"works"}""",
            _ => """{"width":1,"height":1}""",
        };
        var (status, body) = await SendAsync(unknown, call.NeedsBody ? valid : null, "application/json");
        Assert.Equal(404, status);
        Assert.Matches(@"Use one of [\w-]+, |/api/v1/[\w/]+ lists", body);
    });

    [Fact]
    public async Task WrongPasscode_IsToldFromAMissingOne()
    {
        // Wrong passcodes lock the address out, so they go to a program of their own.
        await using var own = new RunningApplication();
        await own.InitializeAsync();
        await ForEachCallAsync(call => call.NeedsPasscode, async call =>
        {
            Assert.Contains("Sign in first", (await SendAsync(call, passcode: null, to: own)).Body, StringComparison.Ordinal);
            Assert.Matches("(?i)wrong passcode", (await SendAsync(call, passcode: "not-the-passcode", to: own)).Body);
        });
    }

    /// <summary>Each call gets a request that would work. It must answer with a plan or refuse, unless it only reads.</summary>
    [Theory]
    [InlineData("?validateOnly=true", "", "")]
    [InlineData("?dryRun=All", "", "")]
    [InlineData("", "X-Dry-Run", "")]
    [InlineData("", "", "dryRun")]
    public async Task DryRun_OnAnyCall_ChangesNothing(string query, string header, string field)
    {
        var before = await ReadStateAsync();

        await ForEachCallAsync(IsAsked, async call =>
        {
            var path = call.Path.Replace("lessons/{id}", "lessons/lose-one-pod", StringComparison.Ordinal)
                .Replace("{site}", "{cluster}", StringComparison.Ordinal);
            var body = call.Path.Split('/')[^1] switch
            {
                "operations" or "plan" when NeedsNoId(call) => new JsonObject { ["kind"] = "break", ["cluster"] = "demo-clustera" },
                "cart" => new JsonObject { ["product"] = "mug" },
                "refresh" => new JsonObject { ["seconds"] = 5 },
                _ => new JsonObject(),
            };
            if (field != "")
            {
                body[field] = true;
            }

            var (status, answer) = await SendAsync(
                call with { Path = path + query }, call.Method == "get" ? null : body.ToJsonString(), "application/json", header: header);
            var isPlan = answer.Contains("\"willHappen\"", StringComparison.Ordinal);
            var isRefused = status == 400 && answer.Contains("dry", StringComparison.OrdinalIgnoreCase);
            var hasNothingToUndo = status == 404 && call.Path.Contains("/undo", StringComparison.Ordinal);
            Assert.True(call.Method == "get" || isPlan || isRefused || hasNothingToUndo, $"{call}: {status} {answer}");
        });

        Assert.Equal(before, await ReadStateAsync());

        // The stream never ends, and a GET has no body that could ask.
        bool IsAsked(Call call) => call.Method != "get" || (field == "" && !call.Path.EndsWith("/stream", StringComparison.Ordinal));

        async Task<string> ReadStateAsync()
        {
            using var client = program.Client();
            var shop = await client.GetFromJsonAsync<JsonNode>("/api/v1/sites/demo-clustera/shop?dryRun", Ct);
            var visits = shop!["visits"]!["demo-clustera"]!;
            string[] paths = ["/api/v1/operations", "/api/v1/operations/stop", "/api/v1/audience/refresh"];
            return $"{visits} {string.Concat(await Task.WhenAll(paths.Select(path => client.GetStringAsync(path, Ct))))}";
        }
    }

    private static bool NeedsNoId(Call call) => !call.Path.Contains("{id}", StringComparison.Ordinal);

    private async Task<(int Status, string Body)> SendAsync(
        Call call, string? body = null, string? type = null, string? passcode = RunningApplication.Passcode, string header = "",
        RunningApplication? to = null)
    {
        using var client = (to ?? program).Client();
        using var request = new HttpRequestMessage(
            new(call.Method), call.Path.Replace("{cluster}", "demo-clustera", StringComparison.Ordinal));
        request.Headers.Authorization = passcode is null ? null : new("Bearer", passcode);
        if (header != "")
        {
            request.Headers.Add(header, "true");
        }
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
        document ??= await client.GetStringAsync("/swagger/v1/swagger.json", Ct);
        return JsonNode.Parse(document)!;
    }

    private sealed record Call(string Method, string Path, bool NeedsBody, bool NeedsPasscode);
}
