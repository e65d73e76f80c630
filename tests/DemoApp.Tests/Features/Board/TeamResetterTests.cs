using System.Text.Json.Nodes;
using DemoApp.Cli.Teams;
using DemoApp.Features.Operations.Model;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Features.Board;

/// <summary>The board's <em>Start over</em> on labs that do not simply comply.</summary>
public sealed class TeamResetterTests
{
    private static readonly string ProgressOfTeam2 = StubServer.Progress.Replace("team-1", "team-2", StringComparison.Ordinal);

    [Fact]
    [CiTier]
    public async Task Forget_OnALabThatDropsTheCall_IsTriedAgain_AndEndsOnlyWhenTheLabServes()
    {
        var (deletes, probes) = (0, 0);
        await using var server = await StubServer.StartAsync(http => http.Request.Path.Value switch
        {
            "/api/v1/lab" => Results.StatusCode(++deletes == 1 ? 502 : 202).ExecuteAsync(http),
            "/readyz" => AnswerAsync(http, Results.StatusCode(++probes == 1 ? 503 : 200)),
            _ => http.Response.WriteAsync(StubServer.Progress),
        });

        var outcome = await StartOverAsync(server, forget: true, "succeeded");

        Assert.Equal(("It is a new lab.", 2, 2), ($"{outcome["message"]}", deletes, probes));
    }

    [Fact]
    public async Task Forget_OnALabThatRefuses_FailsAtOnce_WithItsReason()
    {
        await using var server = await StartRefusingLabAsync(Results.Problem("Do it by hand.", statusCode: 422));

        var outcome = await StartOverAsync(server, forget: true, "failed");

        Assert.Equal("No new lab is confirmed. Do it by hand.", $"{outcome["message"]}");
        Assert.Single(server.Requests, sent => sent.Path == "/api/v1/lab");
    }

    [Fact]
    public async Task Reset_ThatNeedsAConfirmation_SaysWhereToGiveIt()
    {
        var refusal = OperationRefusal.Unconfirmed([new("Database full", "demo-clustera", "It is full.", "delete them")], typed: null)!;
        var problem = Results.Problem(
            refusal.Detail, statusCode: refusal.Status, title: refusal.Title,
            extensions: new Dictionary<string, object?> { ["confirm"] = refusal.Confirm });
        await using var server = await StartRefusingLabAsync(problem);

        var outcome = await StartOverAsync(server, forget: false, "failed");

        Assert.Equal(
            "No reset is confirmed. Database full: the reset would delete data of the team. Confirm that with Start over in the team's "
            + "console, or choose Forget everything here.", $"{outcome["message"]}");
    }

    [Fact]
    public async Task Reset_WithAPasscodeThatTheLabRefuses_SaysSo()
    {
        await using var server = await StartRefusingLabAsync(Results.Unauthorized());

        var outcome = await StartOverAsync(server, forget: false, "failed");

        Assert.Equal("No reset is confirmed. The lab refuses the passcode in teams.json.", $"{outcome["message"]}");
    }

    [Theory]
    [InlineData(false, "No reset is confirmed. This is the lab of team-2. Check teams.json.")]
    [InlineData(true, "No new lab is confirmed. This is the lab of team-2. Check teams.json.")]
    public async Task StartOver_OnAnotherTeamsLab_ChangesNothing_AndSaysWhoseItIs(bool forget, string message)
    {
        await using var server = await StubServer.StartAsync(http => http.Response.WriteAsync(ProgressOfTeam2));

        var outcome = await StartOverAsync(server, forget, "failed");

        Assert.Equal(message, $"{outcome["message"]}");
        Assert.DoesNotContain(server.Requests, sent => sent.Path is "/api/v1/lab" or "/api/v1/operations");
    }

    [Fact]
    public async Task Forget_OnALabThatNamesNoTeam_DeletesNothing()
    {
        await using var server = await StubServer.StartAsync(
            http => AnswerAsync(http, http.Request.Path == "/api/v1/progress" ? Results.NotFound() : Results.Accepted()));

        var outcome = await StartOverAsync(server, forget: true, "failed");

        Assert.StartsWith("No new lab is confirmed. It is no team's lab.", $"{outcome["message"]}", StringComparison.Ordinal);
        Assert.DoesNotContain(server.Requests, sent => sent.Path == "/api/v1/lab");
    }

    [Fact]
    [CiTier]
    public async Task Forget_WhenAnotherLabTakesTheAddressBeforeARetry_SparesIt()
    {
        var deletes = 0;
        await using var server = await StubServer.StartAsync(http => http.Request.Path == "/api/v1/lab"
            ? Results.StatusCode(++deletes == 1 ? 502 : 202).ExecuteAsync(http)
            : http.Response.WriteAsync(deletes == 0 ? StubServer.Progress : ProgressOfTeam2));

        var outcome = await StartOverAsync(server, forget: true, "failed");

        Assert.Equal(("No new lab is confirmed. This is the lab of team-2. Check teams.json.", 1), ($"{outcome["message"]}", deletes));
    }

    [Fact]
    [CiTier]
    public async Task Forget_ThatALabHasMissed_LeavesItOutAfterTheBoardRestarts_UntilTheLabIsNew()
    {
        const string OldLab =
            """ "createdAt": "2027-01-04T09:00:00Z", "outage": {"status": "repaired", "withoutKubectl": [], "bands": []} """;
        const string NewLab = """ "createdAt": "2027-01-05T12:00:10Z" """;
        var (fields, folder) = (OldLab, Directory.CreateTempSubdirectory("demoapp-board-"));
        await using var server = await StubServer.StartAsync(http => http.Request.Path.Value switch
        {
            "/api/v1/lab" => Results.StatusCode(502).ExecuteAsync(http),
            "/api/v1/me" => http.Response.WriteAsync("""{"presenter": true}"""),
            _ => http.Response.WriteAsync(
                StubServer.Progress.Replace(""" "createdAt": "2027-01-05T12:00:00Z",""", $"{fields},", StringComparison.Ordinal)),
        });
        TeamEntry[] teams = [new() { Name = "team-1", Address = server.Address, Passcode = "passcode" }];
        var teamsFile = Path.Combine(folder.FullName, "teams.json");
        await using (var first = await RunningBoard.StartAsync(RunningBoard.Build(teams, teamsFile)))
        {
            await first.StartOverAsync(first.Token, ["team-1"], forget: true);
            await Until.TrueAsync("the call", () => server.Requests.Any(sent => sent.Path == "/api/v1/lab"));
        }

        await using var board = await RunningBoard.StartAsync(RunningBoard.Build(teams, teamsFile));

        await board.WaitForAsync("Forget everything failed, so this is still the old lab.", team => team["message"]);
        Assert.Equal(["teams.forget.json"], folder.GetFiles().Select(file => file.Name));
        fields = NewLab;
        await board.WaitForAsync("-", team => team["message"]);
        folder.Delete(recursive: true);
    }

    private static Task<StubServer> StartRefusingLabAsync(IResult refusal) => StubServer.StartAsync(
        http => http.Request.Path == "/api/v1/progress" ? http.Response.WriteAsync(StubServer.Progress) : AnswerAsync(http, refusal));

    private static async Task<JsonNode> StartOverAsync(StubServer server, bool forget, string status)
    {
        await using var board = await RunningBoard.StartAsync([new() { Name = "team-1", Address = server.Address, Passcode = "passcode" }]);
        await board.StartOverAsync(board.Token, ["team-1"], forget);
        return (await board.WaitForAsync(status, team => team["startOver"]?["status"]))[0]!["startOver"]!;
    }

    /// <summary>The header tells a lab's response from a proxy's.</summary>
    private static Task AnswerAsync(HttpContext http, IResult result)
    {
        http.Response.Headers["X-DemoApp"] = "1";
        return result.ExecuteAsync(http);
    }
}
