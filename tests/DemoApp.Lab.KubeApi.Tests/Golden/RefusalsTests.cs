using System.Text;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi.Golden;

/// <summary>
/// Requests with a mistake, and what genuine API servers answered: tests/golden/refusals.jsonl, in the order in which they were sent. Custom
/// resources were sent to 1.36.4, built-in kinds to 1.20.2. The lab answers the same, except where a line says why not (<c>differs</c>).
/// </summary>
[CiTier]
public sealed partial class RefusalsTests
{
    private static readonly string Recordings = Path.Combine(Checkout.Root, "tests", "golden", "refusals.jsonl");

    [Fact]
    public async Task Answer_ToARequestWithAMistake_IsTheGenuineOne()
    {
        await using var api = await RunningApi.StartAsync(furnished: true);
        using var http = api.Http();
        await api.KubectlAsync("create namespace redis");
        await api.KubectlAsync("create namespace cmp");
        await api.KubectlAsync("apply -f -", await File.ReadAllTextAsync(
            Path.Combine(Checkout.Root, "src", "DemoApp.Lab", "Hosting", "Manifests", "rec-crd.yaml"), TestContext.Current.CancellationToken));

        var wrong = new StringBuilder();
        foreach (var line in await File.ReadAllLinesAsync(Recordings, TestContext.Current.CancellationToken))
        {
            var recorded = (JsonObject)JsonNode.Parse(line)!;
            var answer = await AnswerAsync(http, recorded);
            if (recorded["setup"] is not null)
            {
                Assert.True((int)answer["code"]! < 300, $"{recorded["name"]}: {answer.ToJsonString()}");
                continue;
            }
            var expected = new JsonObject(answer.Select(field => KeyValuePair.Create(field.Key, recorded[field.Key]?.DeepClone())));
            var isSame = JsonNode.DeepEquals(expected, answer);
            if (isSame != (recorded["differs"] is null))
            {
                wrong.AppendLine(isSame ? $"{recorded["name"]} no longer differs: take out why ({recorded["differs"]})"
                    : $"{recorded["name"]}\n  genuine {expected.ToJsonString()}\n  lab     {answer.ToJsonString()}");
            }
        }
        Assert.True(wrong.Length == 0, wrong.ToString());
    }

    private static async Task<JsonObject> AnswerAsync(HttpClient http, JsonObject recorded)
    {
        using var request = new HttpRequestMessage(new HttpMethod(Text("method")), Text("target"));
        if (recorded["body"] is not null)
        {
            request.Content = new ByteArrayContent(Encoding.UTF8.GetBytes(Text("body")));
            request.Content.Headers.TryAddWithoutValidation("Content-Type", Text("type"));
        }
        using var answer = await http.SendAsync(request, TestContext.Current.CancellationToken);
        var text = await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        var status = text.StartsWith('{') && JsonNode.Parse(text) is JsonObject { } obj && obj["kind"]?.ToString() == "Status" ? obj : [];
        var warnings = answer.Headers.TryGetValues("Warning", out var given) ? new JsonArray([.. given.Select(one => (JsonNode)one)]) : null;
        return new()
        {
            ["code"] = (int)answer.StatusCode,
            ["reason"] = status["reason"]?.DeepClone(),
            ["message"] = (int)answer.StatusCode < 400 ? null : Clean(status["message"]),
            ["details"] = (int)answer.StatusCode < 400 ? null : Clean(status["details"]),
            ["warnings"] = warnings,
        };

        string Text(string field) => recorded[field]?.GetValue<string>() ?? "";
    }

    /// <summary>What is new in every cluster is left out, as in the recording.</summary>
    private static JsonNode? Clean(JsonNode? node) => node switch
    {
        JsonObject map => new JsonObject(map.Select(field => KeyValuePair.Create(field.Key, Clean(field.Value)))),
        JsonArray list => new JsonArray([.. list.Select(Clean)]),
        JsonValue value when value.TryGetValue<string>(out var text) =>
            Version().Replace(Object().Replace(Uid().Replace(text, "UID"), "$1Invalid value: \"OBJECT\": "), "record (VERSION)"),
        _ => node?.DeepClone(),
    };

    [GeneratedRegex("[0-9a-f]{8}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{4}-[0-9a-f]{12}")]
    private static partial Regex Uid();

    [GeneratedRegex("""(patch: |^)Invalid value: "\{\\".*\}": """, RegexOptions.Singleline)]
    private static partial Regex Object();

    [GeneratedRegex(@"record \(\d+\)")]
    private static partial Regex Version();
}
