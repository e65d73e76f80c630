using System.Net.Http.Json;
using System.Net.ServerSentEvents;
using System.Reflection;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using DemoApp.Features.Reports.Events;
using DemoApp.Features.Reports.Model;
using DemoApp.Tests.Auth;
using DemoApp.Tests.Platform.Fuzzing;
using DemoApp.Tests.Running;
using Microsoft.Extensions.DependencyInjection;
using Xunit;

namespace DemoApp.Tests.Documents;

/// <summary>Each query parameter of the OpenAPI document changes the response in a test here, which names it in its trait.</summary>
public sealed class QueryParameterTests(ApplicationWithHistory history) : IClassFixture<ApplicationWithHistory>, IDisposable
{
    private const string Query = "Query";

    private readonly HttpClient client = history.Program.Client();

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task EveryParameter_OfTheOpenApiDocument_HasATest()
    {
        var document = await client.GetFromJsonAsync<JsonElement>("/swagger/v1/swagger.json", Ct);
        var documented =
            from operation in OpenApiOperation.Read(document)
            from parameter in operation.Parameters
            where parameter.In == "query"
            select $"{operation.Method} {operation.Path}?{parameter.Name}";
        var tested = GetType().GetMethods().SelectMany(test => test.GetCustomAttributes<TraitAttribute>()).Select(trait => trait.Value);

        Assert.Empty(documented.Except(tested));
        Assert.Empty(tested.Except(documented));
    }

    [Fact]
    [Trait(Query, "GET /api/v1/audience?tiles")]
    public async Task Tiles_SaysHowManyAttendeesAreListed()
    {
        for (var attendee = 1; attendee <= 3; attendee++)
        {
            using var page = await client.SendAsync(HttpMethod.Get, "/", null, ("Cookie", $"cart={attendee:x32}"));
        }

        Assert.Equal((0, 2, 3), (await CountAsync(""), await CountAsync("?tiles=2"), await CountAsync("?tiles=9")));

        async Task<int> CountAsync(string query) => (await GetAsync($"/api/v1/audience{query}"))["tiles"]!.AsArray().Count;
    }

    [Fact]
    [Trait(Query, "GET /api/v1/live/stream?limit")]
    public async Task Limit_EndsTheStreamAfterThatManyMessages() =>
        Assert.Equal((1, 2), ((await StreamAsync("limit=1")).Length, (await StreamAsync("limit=2")).Length));

    [Fact]
    [Trait(Query, "GET /api/v1/live/stream?after")]
    public async Task After_ResumesTheStreamWithoutASnapshot()
    {
        var first = (await StreamAsync("limit=1"))[0];

        var resumed = (await StreamAsync($"limit=1&after={first.EventId}"))[0];

        Assert.Equal("snapshot", (string)JsonNode.Parse(first.Data)!["kind"]!);
        Assert.NotEqual("snapshot", (string)JsonNode.Parse(resumed.Data)!["kind"]!);
    }

    [Theory]
    [InlineData("json", "application/json", "{")]
    [InlineData("md", "text/markdown", "# Outage in demo-clustera")]
    [InlineData("html", "text/html", "<!doctype html>")]
    [InlineData("csv", "text/csv", "section")]
    [InlineData("csv-spreadsheet", "text/csv", "\uFEFF")]
    [InlineData("xlsx", "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet", "PK")]
    [Trait(Query, "GET /api/v1/report?format")]
    [Trait(Query, "GET /api/v1/reports/{id}?format")]
    [Trait(Query, "GET /api/v1/reports/{id}/download?format")]
    public async Task Format_ChoosesTheFormOfAReport(string format, string mediaType, string start)
    {
        var byId = $"reports/{ApplicationWithHistory.ReportId}";
        foreach (var path in (string[])["report", byId, $"{byId}/download"])
        {
            using var response = await client.SendAsync(HttpMethod.Get, $"/api/v1/{path}?format={format}");

            Assert.Equal(mediaType, response.Content.Headers.ContentType?.MediaType);
            Assert.StartsWith(start, Encoding.UTF8.GetString(await response.Content.ReadAsByteArrayAsync(Ct)), StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("", new[] { 3 })]
    [InlineData("?minutes=2", new int[0])]
    [InlineData("?minutes=60", new[] { 16, 3 })]
    [Trait(Query, "GET /api/v1/timeline?minutes")]
    public async Task Minutes_SaysHowFarTheTimelineReachesBack(string query, int[] minutesAgo) =>
        Assert.Equal(minutesAgo.Select(history.SecondAt), await ReadEarlierSecondsAsync(query));

    [Fact]
    [Trait(Query, "GET /api/v1/timeline?after")]
    public async Task After_ContinuesTheTimelineWithTheNextSecond()
    {
        Assert.Equal([history.SecondAt(16), history.SecondAt(3)], await ReadEarlierSecondsAsync($"?after={history.SecondAt(16) - 1}"));
        Assert.Equal([history.SecondAt(3)], await ReadEarlierSecondsAsync($"?after={history.SecondAt(16)}"));
    }

    [Fact]
    [Trait(Query, "GET /api/v1/timeline?events")]
    public async Task Events_ContinuesTheTimelineWithTheNextEvent()
    {
        var log = history.Program.Services.GetRequiredService<EventLog>();
        var added = new TimelineEvent(0, TimeProvider.System.GetUtcNow(), EventKind.Reach, null, "Something happened");
        var seen = log.Add(added).Sequence;
        log.Add(added);

        Assert.Contains(seen, await ReadNumbersAsync(""));
        Assert.Equal(seen + 1, (await ReadNumbersAsync($"?events={seen}")).Min());

        async Task<IEnumerable<long>> ReadNumbersAsync(string query) =>
            (await GetAsync($"/api/v1/timeline{query}"))["events"]!.AsArray().Select(change => (long)change!["sequence"]!);
    }

    [Fact]
    [CiTier]
    [Trait(Query, "POST /api/v1/operations/{id}/next?act")]
    public async Task Act_LetsAPressStartOnlyThatAct()
    {
        await using var program = new RunningApplication();
        await program.InitializeAsync();
        using var presenter = program.Client(presenter: true);
        using var started = await Until.SeenAsync(
            "the talk's start", () => presenter.PostAsJsonAsync("/api/v1/operations", new { kind = "story", pause = "next" }, Ct),
            response => response.IsSuccessStatusCode);
        var talk = started.Headers.Location!;
        await Until.SeenAsync(
            "the wait for the break", () => presenter.GetFromJsonAsync<JsonNode>(talk, Ct), now => $"{now!["story"]!["next"]}" == "break");

        Assert.Equal("act must be one of healthy, break, watch, federate, repair, reset.", $"{(await PressAsync("2"))["detail"]}");
        Assert.Null((await PressAsync("healthy"))["story"]!["nextAt"]);
        Assert.NotNull((await PressAsync("break"))["story"]!["nextAt"]);

        async Task<JsonNode> PressAsync(string act)
        {
            using var response = await presenter.SendAsync(HttpMethod.Post, $"{talk}/next?act={act}");
            return (await response.Content.ReadFromJsonAsync<JsonNode>(Ct))!;
        }
    }

    public void Dispose() => client.Dispose();

    private async Task<JsonNode> GetAsync(string path) => (await client.GetFromJsonAsync<JsonNode>(path, Ct))!;

    /// <summary>Leaves out the seconds that the program has recorded itself.</summary>
    private async Task<IEnumerable<long>> ReadEarlierSecondsAsync(string query) =>
        (await GetAsync($"/api/v1/timeline{query}"))["seconds"]!["at"]!.AsArray().GetValues<long>().Where(at => at < history.SecondAt(1));

    private async Task<SseItem<string>[]> StreamAsync(string query)
    {
        using var response = await client.GetAsync(new Uri($"/api/v1/live/stream?{query}", UriKind.Relative), Ct);
        return await SseParser.Create(await response.Content.ReadAsStreamAsync(Ct)).EnumerateAsync(Ct).ToArrayAsync(Ct);
    }
}
