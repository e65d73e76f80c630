using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Attendees send requests through the four clients in the lab's outage. The words are in experiment-stage.txt.</summary>
public sealed class ExperimentTests
{
    private const string Talk = """{"kind":"story","pause":"next","slides":true}""";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Room_OnEachSlide_GetsWhatThatClientGets_AndTheShopCountsNoneOfIt()
    {
        await using var program = await DemoProgram.StartAsync();
        var talk = await program.BeginAsync(Talk);
        Assert.Equal(409, (await SendAsync(program, 1)).Status);
        await PlayAsync(program, talk, "break", "defaults");

        await BecomesAsync(program, "defaults 0 0 test clients");
        Assert.Equal(400, (await SendAsync(program, attendee: null)).Status);
        Assert.Equal(403, (await SendAsync(program, 1, origin: "https://other.example")).Status);
        var twice = await Task.WhenAll(SendAsync(program, 1), SendAsync(program, 1));
        var defaults = Assert.Single(twice, response => response.Status == 200);
        Assert.Single(twice, response => response.Status == 429);
        Assert.Equal(("failed", true), (defaults.Outcome, defaults.WaitedMs > 4000));
        await BecomesAsync(program, "defaults 0 1");

        await ShowAsync(program, talk, "timeout");
        var timeout = await SendAsync(program, 1, defaults.Cookie);
        Assert.Equal($"No reply. With the defaults, you waited {defaults.Body!["wait"]}.", $"{timeout.Body!["sentence"]}");
        var form = await SendAsync(program, 2, form: new([new("site", "demo-clusterb")]));
        Assert.Equal((303, "/sites/demo-clusterb", true), (form.Status, form.Location, form.Cookie is not null));
        await BecomesAsync(program, "timeout 0 2");

        await PlayAsync(program, talk, "federate", "one-connection");
        await RoomBecomesAsync(program, replied: count => count is > 0 and < 16);
        await ShowAsync(program, talk, "reconnect");
        await RoomBecomesAsync(program, replied: count => count == 16);
        await BecomesAsync(program, "reconnect 16 0");

        var audience = JsonNode.Parse((await program.PageAsync("/api/v1/audience")).Body)!;
        Assert.Equal((0, 0), ((int)audience["attendees"]!, (int)audience["writes"]!["acknowledged"]!));
        await program.AskAsync("", $"/{talk}/next?act=repair");
        await BecomesAsync(program, "");
        Assert.Equal(409, (await SendAsync(program, 1)).Status);
        Assert.Equal(303, (await SendAsync(program, 1, form: new([new("site", "")]))).Status);
    }

    [Fact]
    public async Task Room_AfterARestartInTheFailover_GetsWhatItGotBefore()
    {
        await using var program = await DemoProgram.StartAsync();
        var talk = await program.BeginAsync(Talk);
        await PlayAsync(program, talk, "break", "defaults");
        await PlayAsync(program, talk, "federate", "one-connection");

        await program.InterruptAsync();
        await using var restarted = await DemoProgram.RestartAsync(program);

        await Until.SeenAsync("the slide", () => SendAsync(restarted, 1), response => response.Status == 200);
        await RoomBecomesAsync(restarted, replied: count => count is > 0 and < 16);
        await ShowAsync(restarted, talk, "reconnect");
        await RoomBecomesAsync(restarted, replied: count => count == 16);
    }

    [Fact]
    public async Task Results_OfSeveralReplicas_AddUp_AndCountAnAttendeeOnce()
    {
        await using var lab = await DemoProgram.StartAsync("0.05", "--Report:Keep=none");
        string[] settings = [.. lab.AsClusters(), "--Report:Keep=configmap"];
        await using var first = await DemoProgram.StartAsync("1", settings);
        await using var second = await DemoProgram.StartAsync("1", settings);
        await PlayAsync(first, await first.BeginAsync(Talk), "break", "timeout");
        await BecomesAsync(second, "timeout 0 0 test clients");

        await Task.WhenAll(SendAsync(first, 1), SendAsync(first, 2), SendAsync(second, 2), SendAsync(second, 3));

        await Task.WhenAll(BecomesAsync(first, "timeout 0 3"), BecomesAsync(second, "timeout 0 3"));
    }

    /// <summary>Starts the act, and shows one of the slides that follow it.</summary>
    private static async Task PlayAsync(DemoProgram program, string talk, string act, string slide) => await Until.SeenAsync(
        $"the slide {slide} after {act}",
        async () =>
        {
            await program.AskAsync("", $"/{talk}/next?act={act}");
            return await ShowAsync(program, talk, slide);
        },
        status => status == HttpStatusCode.OK);

    private static async Task<HttpStatusCode> ShowAsync(DemoProgram program, string talk, string slide) =>
        (await program.AskAsync("", $"/{talk}/slides/{slide}")).Status;

    /// <summary>On a busy machine, a working connection can miss the timeout too. The phones then ask again, as real ones do.</summary>
    private static async Task RoomBecomesAsync(DemoProgram program, Func<int, bool> replied) => await Until.SeenAsync(
        "the replies of 16 phones",
        async () =>
        {
            var responses = await Task.WhenAll(Enumerable.Range(1, 16).Select(attendee => SendAsync(program, attendee)));
            Assert.All(responses, response => Assert.Equal(200, response.Status));
            return responses.Count(response => response.Outcome == "replied");
        },
        replied);

    private static async Task<Response> SendAsync(
        DemoProgram program, int? attendee, string? cookie = null, string? origin = null, FormUrlEncodedContent? form = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(program.Address, "/api/v1/experiment")) { Content = form };
        request.Headers.Add("Cookie", attendee is null ? "other=1" : $"cart={attendee:x32}; {cookie}");
        request.Headers.Add("Origin", origin ?? program.Address.GetLeftPart(UriPartial.Authority));
        using var response = await program.Http.SendAsync(request, Ct);
        var body = response.IsSuccessStatusCode ? JsonNode.Parse(await response.Content.ReadAsStringAsync(Ct)) : null;
        var given = response.Headers.TryGetValues("Set-Cookie", out var cookies) ? cookies.Single().Split(';')[0] : null;
        return new((int)response.StatusCode, body, given, response.Headers.Location?.ToString());
    }

    private static async Task BecomesAsync(DemoProgram program, string expected) => await Until.SeenAsync(
        $"the experiment '{expected}'",
        async () => Describe(JsonNode.Parse((await program.PageAsync("/api/v1/audience")).Body)!["experiment"]),
        seen => seen == expected);

    private static string Describe(JsonNode? experiment)
    {
        if (experiment is null)
        {
            return "";
        }

        var who = (bool)experiment["areTestClients"]! ? " test clients" : "";
        return $"{experiment["slide"]} {experiment["replied"]} {experiment["failed"]}{who}";
    }

    private sealed record Response(int Status, JsonNode? Body, string? Cookie, string? Location)
    {
        public string Outcome => $"{Body!["outcome"]}";

        public double WaitedMs => (double)Body!["waitedMs"]!;
    }
}
