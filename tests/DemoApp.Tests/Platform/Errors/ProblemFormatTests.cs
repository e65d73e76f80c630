using System.Net.Http.Json;
using System.Text;
using System.Text.Json.Nodes;
using DemoApp.Platform.Errors;
using DemoApp.Tests.Running;
using Xunit;

namespace DemoApp.Tests.Platform.Errors;

public sealed class ProblemFormatTests(RunningApplication program) : IClassFixture<RunningApplication>
{
    [Theory]
    [InlineData("GET", "/api/v1/nope", 404)]
    [InlineData("GET", "/api/v1/clusters/nope", 404)]
    [InlineData("GET", "/api/v1/operations/nope", 404)]
    [InlineData("GET", "/api/v1/live/stream?limit=0", 400)]
    [InlineData("GET", "/api/v1/live/stream?limit=x", 400)]
    [InlineData("POST", "/api/v1/operations", 401)]
    [InlineData("DELETE", "/api/v1/clusters", 405)]
    public async Task Problem_FromAnySource_HasTheSameFields(string method, string url, int status)
    {
        var ct = TestContext.Current.CancellationToken;
        using var client = program.Client();
        foreach (var accept in new[] { "*/*", "application/json", "text/event-stream" })
        {
            using var request = new HttpRequestMessage(new(method), url) { Headers = { { "Accept", accept } } };
            using var response = await client.SendAsync(request, ct);
            var problem = (await response.Content.ReadFromJsonAsync<JsonObject>(ct))!;

            Assert.Equal((status, "application/problem+json"), ((int)response.StatusCode, response.Content.Headers.ContentType?.MediaType));
            Assert.Equal(["detail", "instance", "kind", "status", "title", "traceId", "type"], problem.Select(field => field.Key).Order());
            Assert.Equal(("Rejected", url.Split('?')[0]), ($"{problem["kind"]}", $"{problem["instance"]}"));
            Assert.Equal([$"{problem["traceId"]}"], response.Headers.GetValues("X-Trace-Id"));
        }
    }

    [Theory]
    [InlineData("""{"clustre":"demo-clustera","cause":"x"}""", "There is no field 'clustre'.")]
    [InlineData("{\"cluster\":\"Köln\"}", "The body is not valid UTF-8.")]
    public async Task Problem_OfABody_SaysWhatToCorrect(string body, string advice)
    {
        var ct = TestContext.Current.CancellationToken;
        using var client = program.Client();
        using var content = new ByteArrayContent(Encoding.Latin1.GetBytes(body)) { Headers = { ContentType = new("application/json") } };

        using var response = await client.PostAsync("/api/v1/findings", content, ct);

        Assert.StartsWith(advice, $"{(await response.Content.ReadFromJsonAsync<JsonObject>(ct))!["detail"]}");
    }

    [Theory]
    [InlineData("/api/v1/live/stream?limit=x", "limit is 'x'. It must be a whole number")]
    [InlineData("/api/v1/timeline?minutes=x", "minutes is 'x'. It must be a whole number")]
    public async Task Problem_OfAQuery_NamesTheParameter(string url, string advice)
    {
        var ct = TestContext.Current.CancellationToken;
        using var client = program.Client();

        using var response = await client.GetAsync(url, ct);

        Assert.StartsWith(advice, $"{(await response.Content.ReadFromJsonAsync<JsonObject>(ct))!["detail"]}");
    }

    [Fact]
    public void Problem_OfAChoice_ListsTheValues() =>
        Assert.Equal("one of: unspecified, utc, local", JsonErrors.DescribeType(typeof(DateTimeKind?)));
}
