using System.Net;
using System.Net.Sockets;
using DemoApp.Cli.Teams;
using DemoApp.Features.Board;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Options;
using Xunit;

namespace DemoApp.Tests.Features.Board;

/// <summary>The board before labs that misbehave. <see cref="BoardOnALabTests"/> has a real one.</summary>
public sealed class BoardTests
{
    private const string Passcode = "secret-passcode";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    [CiTier]
    public async Task Labs_ThatMisbehave_GetARowThatSaysHow_AndNoPasscode()
    {
        await using var server = await StubServer.StartAsync(http => http.Request.Path.Value!.Split('/')[1] switch
        {
            "team-1" => http.Response.WriteAsync(http.Request.Path.Value.EndsWith("/me", StringComparison.Ordinal)
                ? """{"presenter": true}""" : StubServer.Progress),
            "silent" => Task.Delay(Timeout.InfiniteTimeSpan, TimeProvider.System, http.RequestAborted),
            "proxy" => Results.StatusCode(502).ExecuteAsync(http),
            "moved" => Results.Redirect("/elsewhere/api/v1/progress", preserveMethod: true).ExecuteAsync(http),
            "page" => http.Response.WriteAsync("<html>"),
            "holes" => http.Response.WriteAsync(
                StubServer.Progress.Replace("\"drills\": []", "\"drills\": [null]", StringComparison.Ordinal)),
            _ => AnswerAsVersion12Async(http),
        });
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        string[] names = ["silent", "proxy", "moved", "page", "holes", "older", "team-1"];
        await using var board = await RunningBoard.StartAsync(
            [Entry("off", $"http://{closed.LocalEndPoint}"), .. names.Select(name => Entry(name, $"{server.Address}/{name}/admin"))]);

        var teams = await board.WaitForAsync(
            "down silent down redirects otherVersion otherVersion otherVersion -", team => team["problem"]);

        Assert.Equal(["200"], teams.Where(team => (bool)team!["reachable"]!).Select(team => $"{team!["shopStatus"]}"));
        Assert.Equal(["/team-1/api/v1/me"], server.Requests.Where(sent => sent.Authorization != "").Select(sent => sent.Path).Distinct());

        Assert.Equal(202, await board.StartOverAsync(board.Token, ["moved"]));
        teams = await board.WaitForAsync("- - - failed - - - -", team => team["startOver"]?["status"]);

        Assert.DoesNotContain(server.Requests, sent => sent.Path.StartsWith("/elsewhere", StringComparison.Ordinal));
        Assert.DoesNotContain(Passcode, teams.ToJsonString(), StringComparison.Ordinal);
    }

    [Fact]
    [CiTier]
    public async Task Answer_ThatNoLabCouldGive_CostsOnlyItsOwnRow()
    {
        var manySteps = string.Join(',', Enumerable.Repeat("""{"id": "a", "title": "A", "isDone": true}""", 5000));
        Dictionary<string, string> fields = new()
        {
            ["infinite"] = Outage("""{"state": "Down", "from": 0, "to": 1e999}"""),
            ["nan"] = Outage("""{"state": "Down", "from": 0, "to": "NaN"}"""),
            ["huge"] = Outage("""{"state": "Down", "from": 0, "to": 1e300}"""),
            ["negative"] = """ "drills": [{"outcome": "repaired", "hints": 0, "incident": 6, "seconds": -1e999}] """,
            ["steps"] = $""" "steps": [{manySteps}] """,
            ["status"] = """ "shopStatus": 2000000000 """,
            ["surrogate"] = """ "stepTitle": "\ud800" """,
            ["team-1"] = Outage("""{"state": "Down", "from": 0, "to": 90}"""),
        };
        await using var server = await StubServer.StartAsync(
            http => http.Response.WriteAsync($"{StubServer.Progress[..^1]}, {fields[http.Request.Path.Value!.Split('/')[1]]}}}"));
        await using var board = await RunningBoard.StartAsync(
            [.. fields.Keys.Select(name => new TeamEntry { Name = name, Address = $"{server.Address}/{name}" })]);

        await board.WaitForAsync($"{string.Concat(Enumerable.Repeat("otherVersion ", fields.Count - 1))}-", team => team["problem"]);

        Assert.Contains("\"scaleSeconds\":90}", await board.Http.GetStringAsync("/api/v1/board", Ct), StringComparison.Ordinal);

        static string Outage(string band) => $$""" "outage": {"status": "running", "withoutKubectl": [], "bands": [{{band}}]} """;
    }

    [Theory]
    [InlineData("http://lab.example/", Passcode, false)]
    [InlineData("http://localhost.example/", Passcode, false)]
    [InlineData("https://lab.example/", "", false)]
    [InlineData("https://lab.example/", Passcode, true)]
    [InlineData("http://localhost:8081/", Passcode, true)]
    [InlineData("http://[::1]:8081/", Passcode, true)]
    public async Task Passcode_IsSentOnlyOverHttpsOrToLoopback(string address, string passcode, bool isSent)
    {
        using var lab = new LabClient("team-1", new(address), passcode, TimeProvider.System);

        // The call is cancelled before it starts, so nothing is sent anywhere.
        var error = await Record.ExceptionAsync(() => lab.StartResetAsync(new CancellationToken(canceled: true)));

        Assert.Equal((isSent, isSent), (lab.CanSignIn, error is OperationCanceledException));
    }

    [Fact]
    [CiTier]
    public async Task Passcode_ThatALabRefuses_IsNotTriedAtEachPoll()
    {
        await using var server = await StubServer.StartAsync(
            http => http.Response.WriteAsync(http.Request.Path == "/api/v1/me" ? """{"presenter": false}""" : StubServer.Progress));
        await using var board = await RunningBoard.StartAsync([Entry("team-1", server.Address)]);

        await board.WaitForAsync("wrongPasscode", team => team["problem"]);

        await Until.SeenAsync(
            "three polls without the passcode", () => server.Requests.TakeLast(3).ToList(),
            last => last.Count(sent => sent.Authorization == "") == 3);
    }

    [Fact]
    public async Task StartOver_WithoutTheTokenOrFromAnotherSite_ReachesNoLab()
    {
        await using var server = await StubServer.StartAsync(AnswerAsVersion12Async);
        await using var board = await RunningBoard.StartAsync([Entry("team-1", server.Address)]);

        int[] statuses =
        [
            await board.StartOverAsync(null, ["team-1"]), await board.StartOverAsync(Passcode, ["team-1"]),
            await board.StartOverAsync(board.Token, ["team-1"], site: "same-site"),
            await board.StartOverAsync(board.Token, ["team-1", "team-2"]), await board.StartOverAsync(board.Token, []),
        ];

        Assert.Equal([401, 401, 403, 422, 422], statuses);
        await board.WaitForAsync("-", team => team["startOver"]);
    }

    [Fact]
    public async Task Board_UnderAnotherSitesName_IsRefused()
    {
        await using var server = await StubServer.StartAsync(AnswerAsVersion12Async);
        await using var board = await RunningBoard.StartAsync([Entry("team-1", server.Address)]);
        Assert.Contains("js/board/board.js", await board.Http.GetStringAsync("/", Ct), StringComparison.Ordinal);

        board.Http.DefaultRequestHeaders.Host = "other.example";
        using var response = await board.Http.GetAsync("/api/v1/board", Ct);

        Assert.Equal(HttpStatusCode.Forbidden, response.StatusCode);
    }

    [Theory]
    [InlineData("--Urls=http://0.0.0.0:0", "Urls is http://0.0.0.0:0, but the board listens only on this machine. Use --port 8080.")]
    [InlineData("--Lab:Reset=true", "board takes only --port and one --context. See demoapp help board.")]
    public void Setting_ThatIsNotTheBoards_StopsTheStart(string setting, string error) =>
        Assert.Equal([error], Assert.Throws<OptionsValidationException>(() => RunningBoard.Build([], null, setting)).Failures);

    private static TeamEntry Entry(string name, string address) => new() { Name = name, Address = address, Passcode = Passcode };

    private static Task AnswerAsVersion12Async(HttpContext http)
    {
        http.Response.Headers["X-DemoApp"] = "1";
        return Results.NotFound().ExecuteAsync(http);
    }
}
