using System.Text.Json.Nodes;
using DemoApp.Cli.Teams;
using DemoApp.Features.Board;
using Microsoft.AspNetCore.Http;
using Xunit;

namespace DemoApp.Tests.Features.Board;

public sealed class ClassDebriefTests
{
    private static readonly DateTimeOffset Now = new(2027, 1, 5, 12, 0, 0, TimeSpan.Zero);

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public void Tally_SumsTheTeams_AndCountsTheLabsOfEachOutcome()
    {
        var debrief = new BoardView(
        [
            Row("a", Pods("timesOut", ("works", 2), ("timesOut", 1))), Row("b", Pods("timesOut", ("works", 3), ("ofALaterVersion", 9))),
            Row("c", Pods("refused", ("refused", 4))), Row("void", Pods(null, ("works", 1))), Row("open", new("pods")),
            Row("unasked", null), Row("twice", Pods("timesOut", ("works", 2), ("timesOut", 1)), lab: "a"),
        ]).Debrief;

        Assert.Equal(
            [new("works", "works", 6, 0), new("refused", "gets connection refused", 4, 1), new TallyAnswer("timesOut", "times out", 1, 2)],
            debrief.Tallies[0].Answers);
        Assert.Equal(
            [(3, "11 predictions. The tick marks what happened."), (0, "No team has got this far yet.")],
            debrief.Tallies.Select(tally => (tally.Decided, tally.Summary)));
    }

    [Theory]
    [InlineData(new double[] { }, "")]
    [InlineData(new double[] { 5100 }, "5.1 s, 0.5 ms")]
    [InlineData(new double[] { 9000, 3000, 4000 }, "4 s, 0.4 ms")]
    [InlineData(new double[] { 9000, 3000, 6000, 4000 }, "4 s, 0.4 ms")]
    public void Waits_AreTheMediansOfTheReports(double[] defaults, string expected)
    {
        var waits = ClassWaits.From([.. defaults.Select(time => new LabWaits(new(50, time), new(50, time / 10_000)))]);

        Assert.Equal((defaults.Length, expected), (waits.Reports, string.Join(", ", waits.Clients.Select(client => client.Wait))));
    }

    [Fact]
    [CiTier]
    public async Task Debrief_WithALabThatAsksNothing_HasTheOthersPredictions_AndReadsEachFinalReportOnce()
    {
        const string Outage = """ "outage": {"status": "repaired", "withoutKubectl": [], "bands": [], "report": "r1"} """;
        const string Asked = """ "predictions": [{"id": "pods", "counts": {"works": 3}, "observed": "timesOut"}] """;
        await using var server = await StubServer.StartAsync(http => http.Response.WriteAsync(http.Request.Path.Value!.Split('/') switch
        {
            [_, "unasked", .., "progress"] => Progress("unasked", Outage),
            [_, "negative", .., "progress"] => Progress("negative", """ "predictions": [{"id": "pods", "counts": {"works": -1}}] """),
            [_, var team, .., "progress"] => Progress(team, $"{Outage}, {Asked}"),
            [_, "unasked", ..] => Report(requests: 40, milliseconds: 5000),
            _ => Report(requests: 9, milliseconds: 100),
        }));
        string[] names = ["unasked", "brief", "negative"];
        await using var board = await RunningBoard.StartAsync(
            [.. names.Select(name => new TeamEntry { Name = name, Address = $"{server.Address}/{name}" })]);
        await board.WaitForAsync("- - otherVersion", team => team["problem"]);

        var debrief = await Until.SeenAsync(
            "the times", async () => JsonNode.Parse(await board.Http.GetStringAsync("/api/v1/board", Ct))!["debrief"]!,
            seen => (int)seen["waits"]!["reports"]! > 0 && server.Requests.Any(sent => sent.Path == "/brief/api/v1/reports/r1"));
        Assert.Equal("3 predictions. The tick marks what happened.", $"{debrief["tallies"]![0]!["summary"]}");
        Assert.Equal(["5 s", "0.2 ms"], debrief["waits"]!["clients"]!.AsArray().Select(client => $"{client!["wait"]}"));
        Assert.Single(server.Requests, sent => sent.Path == "/unasked/api/v1/reports/r1");

        static string Progress(string team, string fields) => $$"""{{StubServer.Progress[..^1]}}, "team": "{{team}}", {{fields}}}""";

        static string Report(int requests, int milliseconds) => $$"""
            {"id": "r1", "status": "ended", "waits": {
              "defaults": {"requests": {{requests}}, "p50Ms": {{milliseconds}} }, "shop": {"requests": {{requests}}, "p50Ms": 0.2} } }
            """;
    }

    private static LabPrediction Pods(string? observed, params (string Answer, int Count)[] counts) =>
        new("pods", counts.ToDictionary(), observed);

    private static BoardRow Row(string name, LabPrediction? prediction, string? lab = null)
    {
        var progress = new LabProgress(
            lab ?? name, Now, "repair", "Repair", Now, IsWaiting: false, Steps: [], Drills: [], prediction is null ? [] : [prediction],
            CreatedAt: Now);
        return new(name, new("https://lab.example/admin"), new(Now, progress, Failure: null), Now);
    }
}
