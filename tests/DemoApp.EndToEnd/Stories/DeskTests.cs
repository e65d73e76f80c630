using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Deployment.Own;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>A presenter answers the questions and sends the experiment's requests outside a talk.</summary>
public sealed class DeskTests
{
    private const string Federate = """{"kind":"federate","cluster":"demo-clustera"}""";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Desk_AfterABreakByKubectl_LeadsThroughTheTable_AndTheRoomSeesNoneOfIt()
    {
        await using var program = await DemoProgram.StartAsync();
        await StopsAtAsync(program, "pods");
        Assert.Equal(409, (await CallAsync(program, "/slides/defaults")).Status);
        Assert.Equal(404, (await CallAsync(program, "/slides/ask-pods")).Status);
        Assert.Equal(409, (await CallAsync(program, "/predictions/connections", answer: "all")).Status);
        Assert.Equal("works", $"{(await CallAsync(program, "/predictions/pods", answer: "works")).Body["question"]!["predicted"]}");

        (await program.BreakByKubectlAsync()).Succeeded();
        await Until.SeenAsync(
            "the first result", async () => $"{(await ReadAsync(program))["result"]}",
            result => result.StartsWith("You predicted “works”. The shop timed out: the readiness probe", StringComparison.Ordinal));
        await StopsAtAsync(program, "defaults");
        Assert.Equal(409, (await CallAsync(program, "/slides/reconnect")).Status);
        Assert.InRange((double)(await SendAsync(program, "defaults"))["bars"]![0]!["waitedMs"]!, 4000, double.MaxValue);
        await StopsAtAsync(program, "timeout");
        Assert.Equal(1, (int)(await SendAsync(program, "timeout"))["failed"]!);
        await StopsAtAsync(program, "connections");
        await CallAsync(program, "/predictions/connections", answer: "all");

        await program.DoAsync(Federate);
        await StopsAtAsync(program, "one-connection");
        Assert.Null((await ReadAsync(program))["result"]);
        Assert.DoesNotContain("Some got a reply", $"{await ReadAsync(program)}", StringComparison.Ordinal);
        await SendUntilAsync(program, "one-connection", replied => replied is > 0 and < 10);
        await SendUntilAsync(program, "reconnect", replied => replied == 10);
        Assert.Matches("^It took .* until all 10 had a reply", $"{(await ReadAsync(program))["slides"]![1]!["experiment"]!["conclusion"]}");
        await StopsAtAsync(program, "");
        Assert.StartsWith("You predicted “all”. Some got a reply", $"{(await ReadAsync(program))["result"]}", StringComparison.Ordinal);

        var audience = JsonNode.Parse((await program.PageAsync("/api/v1/audience")).Body)!;
        Assert.Empty(audience["predictions"]!.AsArray());
        Assert.Null(audience["experiment"]);

        await program.DoAsync(Requests.Reset);
        await StopsAtAsync(program, "pods");
        Assert.Null((await ReadAsync(program))["question"]!["predicted"]);
        Assert.DoesNotContain("You predicted", (await program.PageAsync("/takeaways")).Body, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Desk_WithoutPredictions_HasOnlyTheExperiments()
    {
        await using var program = await DemoProgram.StartAsync("0.05", "--Audience:Predictions=false");
        Assert.Null((await ReadAsync(program))["question"]);

        await program.DoAsync("""{"kind":"break","cluster":"demo-clustera"}""");

        await StopsAtAsync(program, "defaults");
        Assert.Null((await ReadAsync(program))["result"]);
    }

    [Fact]
    public async Task Desk_WithAHiddenCause_HasNothing()
    {
        await using var program = await DemoProgram.StartAsync("0.05", "--Story:Hidden=true");
        Assert.Null((await ReadAsync(program))["question"]);

        await program.BeginAsync("""{"kind":"break","cluster":"demo-clustera"}""");
        await program.StatusBecomesAsync("/", 504);

        Assert.Empty((await ReadAsync(program))["slides"]!.AsArray());
        Assert.Equal(409, (await CallAsync(program, "/slides/timeout")).Status);
    }

    [Fact]
    public async Task Desk_DuringATalk_HasNothing()
    {
        await using var program = await DemoProgram.StartAsync();
        await StopsAtAsync(program, "pods");

        await program.BeginAsync("""{"kind":"story","pause":"next","slides":true}""");

        await StopsAtAsync(program, "");
        Assert.Equal(409, (await CallAsync(program, "/predictions/pods", answer: "works")).Status);
    }

    [Fact]
    public async Task Desk_WithAPausedPlainRedis_HasTheFirstTwoExperiments()
    {
        using var redis = new PlainRedis();
        await redis.StartAsync();
        await using var program = OwnSetup.Start("--redis", $"redis://{redis.Address}");
        await program.BannerAsync();
        await program.StatusBecomesAsync("/", 200);
        Assert.Null((await ReadAsync(program))["question"]);

        redis.Signal(Signals.Stop);

        await StopsAtAsync(program, "defaults");
        var slides = (await ReadAsync(program))["slides"]!.AsArray();
        Assert.Equal(["defaults", "timeout"], slides.Select(slide => $"{slide!["experiment"]!["slide"]}"));
        Assert.Equal(1, (int)(await SendAsync(program, "timeout"))["failed"]!);
        redis.Signal(Signals.Kill);
    }

    [Fact]
    public async Task Desk_UnderTheManualsAcl_SendsNothingThatRedisRefuses()
    {
        using var redis = new PlainRedis();
        await redis.StartAsync(
            "--user", "shop", "on", ">password", "~shop:*", "+@read", "+@write", "+@connection", "+info", "&shop:*", "+@pubsub");
        await using var program = OwnSetup.Start("--redis", $"redis://shop:password@{redis.Address}");
        await program.BannerAsync();
        await program.StatusBecomesAsync("/", 200);
        await ReadAsync(program);

        redis.Signal(Signals.Stop);
        await StopsAtAsync(program, "defaults");
        var request = CallAsync(program, "/slides/defaults");
        await Until.SeenAsync(
            "the request", async () => (await ReadAsync(program))["slides"]![0]!,
            slide => (bool)slide["isWaiting"]! || request.IsCompleted);
        redis.Signal(Signals.Continue);
        await request;
        await program.StatusBecomesAsync("/", 200);

        Assert.Equal("", (await redis.CallAsync("ACL", "LOG")).Succeeded().Output.Trim());
    }

    /// <param name="stop">The id of the question or of the experiment's slide, or nothing.</param>
    internal static Task<string> StopsAtAsync(DemoProgram program, string stop) => Until.SeenAsync(
        $"the desk to stop at '{stop}'",
        async () =>
        {
            var desk = await ReadAsync(program);
            return $"{desk["question"]?["id"]}{desk["experiment"]?["slide"]}";
        },
        seen => seen == stop);

    /// <summary>On a busy machine, even a serving database may take longer than the clients' timeout.</summary>
    internal static Task<int> SendUntilAsync(DemoProgram program, string slide, Func<int, bool> isExpected) =>
        Until.SeenAsync($"the replies on {slide}", async () => (int)(await SendAsync(program, slide))["replied"]!, isExpected);

    private static async Task<JsonNode> SendAsync(DemoProgram program, string slide)
    {
        var (status, desk) = await CallAsync(program, $"/slides/{slide}");
        Assert.Equal(200, status);
        return desk["slides"]!.AsArray().Select(listed => listed!["experiment"]!).Single(experiment => $"{experiment["slide"]}" == slide);
    }

    private static async Task<JsonNode> ReadAsync(DemoProgram program) => (await CallAsync(program, "")).Body;

    private static async Task<(int Status, JsonNode Body)> CallAsync(DemoProgram program, string path, string? answer = null)
    {
        using var request = new HttpRequestMessage(path == "" ? HttpMethod.Get : HttpMethod.Post, $"/api/v1/desk{path}");
        request.Headers.Authorization = new("Bearer", DemoProgram.Passcode);
        request.Content = answer is null ? null : JsonContent.Create(new { answer });
        using var response = await program.Http.SendAsync(request, Ct);
        return ((int)response.StatusCode, (await response.Content.ReadFromJsonAsync<JsonNode>(Ct))!);
    }
}
