using System.Net.Http.Headers;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Features.Board;

/// <summary>The board checks a request as a lab's API does, so it starts no lab over that the caller has not asked for.</summary>
public sealed class BoardRequestTests
{
    private const string Forget = """{"teams": ["team-1"], "forget": true}""";
    private const string Json = "application/json";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Theory]
    [InlineData("?dryRun=true", null, "dryRun")]
    [InlineData("?validateOnly=true", null, "validateOnly")]
    [InlineData("", "X-Dry-Run", "X-Dry-Run")]
    public async Task StartOver_AsADryRun_IsRefused(string query, string? header, string name) => Assert.Equal(
        (400, $"Nothing was done: '{name}' asks for a dry run, and this request has none. GET /api/v1/board shows each team's lab."),
        await SendRefusedAsync(Forget, query, header));

    [Theory]
    [InlineData("""{"teams": ["team-1"], "forget": true, "dryRun": true}""", "There is no field 'dryRun'. Use only teams, forget.")]
    [InlineData(
        """{"teams": ["team-1"], "forget": false, "Forget": true}""", "The body has the field 'forget' more than once. Send it once.")]
    [InlineData("""{"teams": ["team-1"], "forget": "no"}""", "forget must be true or false.")]
    [InlineData("""{"teams": ["team-1"]""", "The body is not valid JSON: see line 1, column 21.")]
    public async Task StartOver_WithAnInvalidBody_SaysWhatIsWrong(string body, string detail) =>
        Assert.Equal((400, detail), await SendRefusedAsync(body));

    [Fact]
    public async Task StartOver_WithAFieldInTheQuery_IsRefused() => Assert.Equal(
        (400, "Nothing was done: this call has no query parameter 'forget'. If it is a field, send it in the JSON body."),
        await SendRefusedAsync(Forget, "?forget=false"));

    [Fact]
    public async Task StartOver_InAnotherCharset_IsRefused() => Assert.Equal(
        (415, "The charset in Content-Type is not supported. Send UTF-8."),
        await SendRefusedAsync(Forget, type: $"{Json}; charset=iso-8859-1"));

    [Fact]
    public async Task StartOver_WithABodyTooLargeToCheck_IsRefused()
    {
        var (status, _) = await SendRefusedAsync($$"""{"teams": ["team-1"], "dryRun": true{{new string(' ', 64 * 1024)}}}""");

        Assert.Equal(413, status);
    }

    /// <summary>Also checks that the board has not begun to start the team over.</summary>
    private static async Task<(int Status, string Detail)> SendRefusedAsync(
        string body, string query = "", string? header = null, string type = Json)
    {
        await using var server = await StubServer.StartAsync(http => http.Response.WriteAsync(StubServer.Progress));
        await using var board = await RunningBoard.StartAsync([new() { Name = "team-1", Address = server.Address, Passcode = "passcode" }]);
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/api/v1/board/start-over{query}");
        request.Content = new StringContent(body, MediaTypeHeaderValue.Parse(type));
        request.Headers.Authorization = new("Bearer", board.Token);
        if (header is not null)
        {
            request.Headers.Add(header, "true");
        }

        using var response = await board.Http.SendAsync(request, Ct);

        Assert.Null((await board.Http.GetFromJsonAsync<JsonNode>("/api/v1/board", Ct))!["teams"]![0]!["startOver"]);
        var problem = await response.Content.ReadAsStringAsync(Ct);
        return ((int)response.StatusCode, problem == "" ? "" : $"{JsonNode.Parse(problem)!["detail"]}");
    }
}
