using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Stories;

/// <summary>Attendees predict, and the lab's outage decides. The rules themselves are in the table predictions.txt.</summary>
public sealed class PredictionTests
{
    private const string Talk = """{"kind":"story","pause":"next","slides":true}""";
    private const string Team = "--Workshop:Team=team-1";

    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Talk_WithThreePhones_AsksBothQuestions_AndKeepsTheResults()
    {
        await using var program = await DemoProgram.StartAsync();
        await using var browsers = await Browsers.StartAsync();
        var phone = await browsers.OpenAsync($"{program.Address}", 390, 664);
        var stage = await browsers.OpenAsync($"{program.Address}stage", 1440, 900);
        var console = await browsers.OpenAsync(program.SignInLink);
        await using var cordon = await Cordon.CreateAsync(program);
        Assert.Equal(409, await AnswerAsync(program, 1, "pods", "works"));

        var talk = await program.BeginAsync(Talk);
        await ShowAsync("ask-pods");
        await PressAsync(phone, "gets connection refused");
        await PressAsync(phone, "works");
        await Expect(phone.Locator("[aria-pressed=true]")).ToHaveTextAsync("works");
        var plain = await browsers.OpenAsync($"{program.Address}", new BrowserNewContextOptions { JavaScriptEnabled = false });
        await PressAsync(plain, "times out");
        await Expect(plain.Locator("[aria-pressed=true]")).ToHaveTextAsync("times out");
        Assert.Equal(204, await AnswerAsync(program, 1, "pods", "works"));
        Assert.Equal(400, await AnswerAsync(program, 1, "pods", "some"));
        Assert.Equal(400, await AnswerAsync(program, attendee: null, "pods", "works"));
        Assert.Equal(403, await AnswerAsync(program, 2, "pods", "works", origin: "https://other.example"));
        Assert.Equal(409, await AnswerAsync(program, 1, "connections", "all"));
        await BecomesAsync(program, "pods open 3");
        await Expect(stage.Locator("#slide")).ToContainTextAsync("3 have answered");
        await Expect(stage.Locator("#slide")).ToContainTextAsync("Predict, on your phone");
        await Expect(console.Locator(".talk-say")).ToContainTextAsync("Predict, on your phone");
        await Expect(console.Locator(".talk-next")).ToHaveTextAsync("3 have answered");
        await Expect(console.FrameLocator("iframe").Locator("#room-card")).ToBeHiddenAsync();

        await program.AskAsync("", $"/{talk}/next?act=break");
        await Expect(phone.Locator(".failure")).ToBeVisibleAsync();
        await cordon.LiftAsync();
        const string First = "pods decided 3 works=2 refused=0 timesOut=1 timesOut";
        await BecomesAsync(program, $"{First}, connections open 0");
        await ShowAsync("result-pods");
        await Expect(phone.Locator("#room-card")).ToContainTextAsync("You predicted: works, like one other. The shop timed out");
        await Expect(stage.Locator("#slide [data-current]")).ToContainTextAsync("times out");
        await Expect(stage.Locator(".slide-checks li")).ToContainTextAsync(["passes on 3 of 3 pods", "is accepted", "gets no reply"]);
        await Expect(console.Locator(".talk-say")).ToContainTextAsync("1 of 3 predicted that.");
        Assert.Equal(409, await AnswerAsync(program, 1, "pods", "timesOut"));

        await ShowAsync("ask-connections");
        await PressAsync(phone, "all");
        await BecomesAsync(program, $"{First}, connections open 1");
        await program.AskAsync("", $"/{talk}/next?act=federate");
        const string Both = $"{First}, connections decided 1 all=1 some=0 none=0 some";
        await BecomesAsync(program, Both);
        await ShowAsync("result-connections");
        await Expect(phone.Locator("#room-card")).ToContainTextAsync("You predicted: all. Some got a reply");
        browsers.AssertNoComplaints();
        var cookies = string.Join("; ", (await phone.Context.CookiesAsync()).Select(cookie => $"{cookie.Name}={cookie.Value}"));
        await browsers.ClosePagesAsync();

        await program.InterruptAsync();
        await using var restarted = await DemoProgram.RestartAsync(program);
        await BecomesAsync(restarted, Both);
        Assert.Contains("TCP connect\",", (await restarted.PageAsync("/api/v1/audience")).Body, StringComparison.Ordinal);
        await restarted.DoAsync(Requests.Reset);
        using var reader = new HttpClient(new SocketsHttpHandler { UseCookies = false });
        reader.DefaultRequestHeaders.Add("Cookie", cookies);
        var takeaways = await reader.GetStringAsync(new Uri(restarted.Address, "/takeaways"), Ct);
        Assert.Equal(2, takeaways.Split("You predicted").Length - 1);
        await Until.SeenAsync(
            "the report's line", async () => (await restarted.PageAsync("/report")).Body,
            page => page.Contains("predicted: works 2, gets connection refused 0, times out 1. The shop timed", StringComparison.Ordinal));

        Task ShowAsync(string slide) => Until.SeenAsync(
            $"the slide {slide}", () => program.AskAsync("", $"/{talk}/slides/{slide}"), answer => answer.Status == HttpStatusCode.OK);
    }

    [Fact]
    public async Task Answers_ToSeveralReplicas_AddUp_AndOutliveTheirReplica()
    {
        await using var lab = await DemoProgram.StartAsync("0.05", "--Report:Keep=none");
        string[] settings = [.. lab.AsClusters(), "--Report:Keep=configmap"];
        await using var first = await DemoProgram.StartAsync("1", settings);
        await using var second = await DemoProgram.StartAsync("1", settings);
        var talk = await first.BeginAsync(Talk);
        await Task.WhenAll(BecomesAsync(first, "pods open 0"), BecomesAsync(second, "pods open 0"));

        await AnswerAsync(first, 1, "pods", "works");
        await AnswerAsync(first, 2, "pods", "works");
        // Until the replicas have exchanged an answer, only their clocks order it, and two calls can fall into one millisecond.
        await BecomesAsync(second, "pods open 2");
        await AnswerAsync(second, 2, "pods", "refused");
        await AnswerAsync(second, 3, "pods", "timesOut");
        await Task.WhenAll(BecomesAsync(first, "pods open 3"), BecomesAsync(second, "pods open 3"));
        await second.InterruptAsync();
        await first.AskAsync("", $"/{talk}/next?act=break");

        await BecomesAsync(first, "pods decided 3 works=1 refused=1 timesOut=1 timesOut");
    }

    [Fact]
    public async Task Questions_AreAskedOnlyInATalk_AndAreVoidWhenItIsCutShort()
    {
        await using var program = await DemoProgram.StartAsync();
        await using var cordon = await Cordon.CreateAsync(program);
        var talk = await program.BeginAsync(Talk);
        await BecomesAsync(program, "pods open 0");
        await AnswerAsync(program, 1, "pods", "works");

        await program.AskAsync("", $"/{talk}/cancel");
        const string Void = "pods void 1 works=1 refused=0 timesOut=0";
        await BecomesAsync(program, Void);
        var timed = await program.BeginAsync("""{"kind":"story","pause":"3600"}""");
        await BecomesAsync(program, Void);
        await program.AskAsync("", $"/{timed}/cancel");
        await program.BeginAsync(Talk);

        await BecomesAsync(program, "pods open 0");
    }

    [Fact]
    public async Task Team_KeepsAnAnswerOverARestart_AndItsResultAfterStartingOver()
    {
        const string Decided = "pods decided 1 works=0 refused=1 timesOut=0 timesOut";
        await using var program = await DemoProgram.StartAsync("0.05", Team);
        await BecomesAsync(program, "pods open 0", "progress");
        using var browser = new HttpClient(new SocketsHttpHandler { CookieContainer = new CookieContainer() });
        (await browser.GetAsync(program.Address, Ct)).Dispose();
        (await browser.PostAsJsonAsync($"{program.Address}api/v1/predictions/pods", new { answer = "refused" }, Ct)).Dispose();
        await program.InterruptAsync();
        await using var restarted = await DemoProgram.RestartAsync(program, Team);
        await restarted.HealthyAsync();
        (await browser.GetAsync(restarted.Address, Ct)).Dispose();
        await BecomesAsync(restarted, "pods open 1", "progress");

        await restarted.BreakByKubectlAsync();
        await BecomesAsync(restarted, $"{Decided}, connections open 0", "progress");
        await restarted.DoAsync(Requests.Reset);
        await BecomesAsync(restarted, Decided, "progress");
        Assert.Equal(409, await AnswerAsync(restarted, 1, "pods", "timesOut"));

        await restarted.BreakByKubectlAsync();
        await BecomesAsync(restarted, $"{Decided}, connections open 0", "progress");
    }

    private static Task PressAsync(IPage phone, string answer) =>
        phone.GetByRole(AriaRole.Button, new() { Name = answer, Exact = true }).ClickAsync();

    private static async Task<int> AnswerAsync(DemoProgram program, int? attendee, string question, string answer, string? origin = null)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, new Uri(program.Address, $"/api/v1/predictions/{question}"));
        request.Content = JsonContent.Create(new { answer });
        request.Headers.Add("Cookie", attendee is null ? "other=1" : $"cart={attendee:x32}");
        request.Headers.Add("Origin", origin ?? program.Address.GetLeftPart(UriPartial.Authority));
        using var response = await program.Http.SendAsync(request, Ct);
        return (int)response.StatusCode;
    }

    private static async Task BecomesAsync(DemoProgram program, string expected, string source = "audience") => await Until.SeenAsync(
        $"the predictions '{expected}'",
        async () => JsonNode.Parse((await program.PageAsync($"/api/v1/{source}")).Body)!["predictions"]!.AsArray(),
        predictions => string.Join(", ", predictions.Select(Describe)) == expected);

    private static string Describe(JsonNode? prediction)
    {
        var counts = prediction!["counts"]?.AsObject().Select(count => $" {count.Key}={count.Value}") ?? [];
        return $"{prediction["id"]} {prediction["state"]} {prediction["answered"]}{string.Concat(counts)} {prediction["observed"]}".Trim();
    }
}
