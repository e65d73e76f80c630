using System.Text;
using System.Text.Json.Nodes;
using Xunit;

namespace DemoApp.Lab.Tests.KubeApi.Writing;

/// <summary>What fieldValidation makes of keys given twice, and of fields nobody knows.</summary>
[CiTier]
public sealed class StrictReadingTests
{
    private const string Widgets = "apis/example.com/v1/namespaces/default/widgets";
    private const string Twice = """{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"w"},"spec":{"nodes":3,"nodes":5,"nodes":7,"nosuch":1}}""";

    [Fact]
    public async Task Create_KeyGivenTwice_IsRefusedWhenStrictAndNamedOtherwise()
    {
        await using var api = await WidgetsAsync();

        var (code, strict, _) = await SendAsync(api, HttpMethod.Post, $"{Widgets}?fieldValidation=Strict", Twice);
        Assert.Equal(400, code);
        Assert.Equal(
            "Widget in version \"v1\" cannot be handled as a Widget: strict decoding error: duplicate field \"spec.nodes\", unknown field \"spec.nosuch\"",
            strict["message"]!.GetValue<string>());

        var (created, widget, warnings) = await SendAsync(api, HttpMethod.Post, Widgets, Twice);
        Assert.Equal(201, created);
        Assert.Equal(7, widget["spec"]!["nodes"]!.GetValue<int>());
        Assert.Equal(["299 - \"duplicate field \\\"spec.nodes\\\"\"", "299 - \"unknown field \\\"spec.nosuch\\\"\""], warnings);
    }

    [Fact]
    public async Task Create_UnknownMetadata_IsNamedLikeAnyOtherField()
    {
        await using var api = await WidgetsAsync();
        var (_, widget, warnings) = await SendAsync(
            api, HttpMethod.Post, Widgets, """{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"w","nosuch":1},"spec":{}}""");

        Assert.Equal(["299 - \"unknown field \\\"metadata.nosuch\\\"\""], warnings);
        Assert.Null(widget["metadata"]!["nosuch"]);
    }

    [Theory]
    [InlineData("""{"labels":["a"]}""")]
    [InlineData("""{"labels":{"a":1}}""")]
    [InlineData("""{"finalizers":[1]}""")]
    [InlineData("""{"creationTimestamp":"yesterday"}""")]
    public async Task Create_MetadataOfAnotherType_IsRefused(string metadata)
    {
        await using var api = await WidgetsAsync();
        var widget = new JsonObject { ["apiVersion"] = "example.com/v1", ["kind"] = "Widget", ["metadata"] = JsonNode.Parse(metadata) };
        widget["metadata"]!["name"] = "w";

        var (code, status, _) = await SendAsync(api, HttpMethod.Post, Widgets, widget.ToJsonString());

        Assert.Equal(400, code);
        Assert.StartsWith("Widget in version \"v1\" cannot be handled as a Widget: ", status["message"]!.GetValue<string>(), StringComparison.Ordinal);
    }

    private static async Task<RunningApi> WidgetsAsync()
    {
        var api = await RunningApi.StartAsync();
        await api.KubectlAsync("apply -f -", Samples.Definition);
        return api;
    }

    private static async Task<(int Code, JsonNode Answer, string[] Warnings)> SendAsync(RunningApi api, HttpMethod method, string path, string body)
    {
        using var http = api.Http();
        using var request = new HttpRequestMessage(method, path) { Content = new StringContent(body, Encoding.UTF8, "application/json") };
        using var answer = await http.SendAsync(request, TestContext.Current.CancellationToken);
        var text = await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken);
        return ((int)answer.StatusCode, JsonNode.Parse(text)!, answer.Headers.TryGetValues("Warning", out var given) ? [.. given] : []);
    }
}
