using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Pages;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Stories;

[StartsEarly]
public sealed class LessonTests
{
    [Fact]
    [FullTier("It plays an outage and three lessons in a browser.")]
    public async Task Lessons_AtADesk_FollowTheFilledButton_AndCompareDowntime()
    {
        await using var lab = await DemoProgram.StartAsync("0.1");
        await using var browsers = await Browsers.StartAsync();
        var axe = await Axe.LoadAsync();
        var console = await browsers.OpenAsync(lab.SignInLink, 1366, 640);
        var stage = await browsers.OpenAsync($"{lab.Address}stage");
        await lab.DoAsync("""{"kind":"break","cluster":"demo-clustera"}""");
        await lab.DoAsync("""{"kind":"federate","cluster":"demo-clustera"}""");
        await lab.DoAsync(Requests.Repair);

        // The console's own phone has seen the outage, but it is not an attendee.
        await Expect(console.Locator("#ending .closing-figures li")).ToHaveTextAsync([new Regex("shop downtime$")]);
        await Expect(console.Locator(".entry-note:visible")).ToContainTextAsync("It first undoes the failover.");
        var outage = (await console.GetByRole(AriaRole.Link, new() { Name = "Report" }).GetAttributeAsync("href"))!.Split('/')[^1];

        foreach (var title in (string[])["Lose one pod", "Break it again, prepared"])
        {
            var lesson = await PlayAsync(title);
            var reports = await Task.WhenAll(lesson["timelines"]!.AsArray().Select(run => GetAsync(lab, $"reports/{run!["report"]}")));
            Assert.Equal(outage, $"{reports[0]["id"]}");
            var (before, now) = (reports[0]["headline"]!, reports[1]["headline"]!);
            // A takeover that the visitor has missed counts as one second.
            var atLeast = title == "Lose one pod" && (double)now["databaseDowntimeSeconds"]! > 0 ? 1 : 0;
            await ExpectFiguresAsync($"{before["shopDowntimeSeconds"]} s", $"{Math.Max(atLeast, (int)now["shopDowntimeSeconds"]!)} s");
            await Expect(stage.Locator("#lesson svg")).ToHaveCountAsync(2);
            Assert.DoesNotContain("request", $"{lesson["text"]}", StringComparison.Ordinal);
        }

        await PlayAsync("Cut the link");
        var stored = (await lab.RedisAsync(1, "ZRANGE", "shop:visits:by-writer", "0", "-1", "WITHSCORES")).Output.Split('\n');
        await ExpectFiguresAsync($"{stored.Sum(line => int.TryParse(line, out var count) ? count : 0)}", "0");
        await Expect(stage.Locator("#lesson polyline")).ToHaveCountAsync(2);
        await axe.CheckAsync(stage, "a lesson's result");
        await axe.CheckAsync(console, "a lesson's result");

        var operations = (await GetAsync(lab, "operations")).AsArray().Count;
        await console.GetByRole(AriaRole.Button, new() { Name = "Break it again, prepared" }).ClickAsync();
        await Expect(stage.Locator("#lesson b").Last).ToHaveTextAsync("0 s");
        await Expect(console.GetByRole(AriaRole.Button, new() { Name = "Play it again" })).ToBeVisibleAsync();
        Assert.Equal(operations, (await GetAsync(lab, "operations")).AsArray().Count);

        await Expect(console.Locator(".button:visible")).ToHaveTextAsync("Start over");
        await console.GetByRole(AriaRole.Button, new() { Name = "Back to the ending" }).ClickAsync();
        await Expect(console.Locator(".takeaways")).ToBeVisibleAsync();
        await Expect(console.GetByRole(AriaRole.Link, new() { Name = "Replay" })).ToHaveAttributeAsync("href", $"/replay/{outage}");
        Assert.Contains($"/reports/{outage}?", (await lab.PageAsync("/replay")).Body, StringComparison.Ordinal);
        await Browsers.PressAsync(console, "Start over");
        await Expect(console.Locator(".button:visible")).ToHaveTextAsync("Break demo-clustera");
        Assert.Empty(axe.Violations);
        browsers.AssertNoComplaints();

        async Task<JsonNode> PlayAsync(string title)
        {
            await Browsers.PressAsync(console, $"Next: {title}");
            var lesson = await EndAsync(lab, title);
            Assert.True((bool)lesson["asAnnounced"]!, $"{lesson}");
            await Expect(stage.Locator("#headline")).ToHaveTextAsync($"{lesson["headline"]}");
            return lesson;
        }

        async Task ExpectFiguresAsync(params string[] figures)
        {
            await Expect(console.Locator("#lesson b")).ToHaveTextAsync(figures);
            await Expect(stage.Locator("#lesson b")).ToHaveTextAsync(figures);
        }
    }

    [Fact]
    [FullTier("It plays a talk and the lessons in a browser.")]
    public async Task Clicker_AfterATalk_LeadsThroughTheLessons_AndBackToTheClosingScreen()
    {
        await using var lab = await DemoProgram.StartAsync("0.05");
        await using var browsers = await Browsers.StartAsync();
        var console = await browsers.OpenAsync(lab.SignInLink, 1280, 590);
        // The stage is in another browser, so only the server can tell it where the clicker has led.
        var stage = await browsers.OpenAsync($"{lab.Address}stage");
        var talk = await lab.BeginAsync("""{"kind":"story","pause":"next"}""");
        await Until.SeenAsync(
            "the talk's end", () => lab.AskAsync("", $"/{talk}/next"), answer => answer.Status == HttpStatusCode.Conflict);
        await Expect(console.Locator(".talk-instruction")).ToContainTextAsync("to start Lose one pod");
        await Expect(stage.Locator("#closing")).ToContainTextAsync("One page has all this");
        await Expect(stage.Locator("#way")).ToBeHiddenAsync();

        await ForwardToAsync("Lose one pod");
        await EndAsync(lab, "Lose one pod");
        await Expect(console.Locator(".talk-say")).ToContainTextAsync("nobody had to do anything");
        await console.Keyboard.PressAsync("PageUp");
        await Expect(stage.Locator("#closing")).ToBeVisibleAsync();

        await ForwardToAsync("Break it again, prepared");
        await EndAsync(lab, "Break it again, prepared");
        var cancelled = await ForwardToAsync("Cut the link");
        await Expect(stage.Locator("#headline")).ToContainTextAsync("counts alone");
        await console.Keyboard.PressAsync("PageUp");
        await Expect(stage.Locator("#closing")).ToBeVisibleAsync();
        Assert.Equal("cancelled", (await GetAsync(lab, $"operations/{cancelled}")).Status());

        await ForwardToAsync("Cut the link");
        await Expect(stage.Locator("#way")).ToHaveTextAsync("Takeaways →");
        await Until.SeenAsync("the closing screen", PressForwardAsync, lesson => (bool)lesson["isClosed"]!);
        await Expect(stage.Locator("#closing .step")).ToHaveTextAsync(["Break", "Fail over", "Repair", "Reset"]);
        browsers.AssertNoComplaints();

        // A press in the first two seconds of a screen does not count, so it is repeated.
        async Task<string> ForwardToAsync(string title) => $"{(await Until.SeenAsync(
            title, PressForwardAsync, lesson => $"{lesson["title"]}" == title && lesson["finishedAt"] is null))["operation"]}";

        async Task<JsonNode> PressForwardAsync()
        {
            await console.Keyboard.PressAsync("PageDown", new() { Delay = 200 });
            return await CurrentAsync(lab);
        }
    }

    [Fact]
    public async Task Lesson_ByItsOwnCall_TakesAClusterAndAKey_CountsAttendees_AndShowsOnEveryReplica()
    {
        await using var lab = await DemoProgram.StartAsync("0.1");
        await using var replica = await lab.ReplicaAsync();
        await using var browsers = await Browsers.StartAsync();
        var stage = await browsers.OpenAsync($"{replica.Address}stage");

        Assert.Equal(400, (await StartAsync("""{"clutser":"demo-clusterb"}""")).Status);
        var (first, repeated) = (await StartAsync("""{"cluster":"demo-clusterb"}"""), await StartAsync("""{"cluster":"demo-clusterb"}"""));
        Assert.Equal((202, 202, first.Operation), (first.Status, repeated.Status, repeated.Operation));
        await Expect(stage.Locator("#headline")).ToContainTextAsync("are a quorum");
        var pages = await Task.WhenAll(Enumerable.Range(0, 10).Select(_ => lab.StatusAsync("/sites/demo-clusterb")));

        var lesson = await EndAsync(replica, "Lose one pod");
        Assert.Equal("demo-clusterb", $"{lesson["cluster"]}");
        Assert.EndsWith($"{pages.Count(status => status != 200)} of 10 requests failed.", $"{lesson["text"]}", StringComparison.Ordinal);
        await Expect(stage.Locator("#headline")).ToHaveTextAsync($"{lesson["headline"]}");

        async Task<(int Status, string Operation)> StartAsync(string body)
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "/api/v1/lessons/lose-one-pod")
            {
                Content = JsonContent.Create(JsonNode.Parse(body)),
                Headers = { { "Idempotency-Key", "once" }, { "Authorization", $"Bearer {DemoProgram.Passcode}" } },
            };
            using var response = await lab.Http.SendAsync(request, TestContext.Current.CancellationToken);
            return ((int)response.StatusCode, $"{JsonNode.Parse(await response.Content.ReadAsStringAsync())!["current"]?["operation"]}");
        }
    }

    [Fact]
    public async Task Ending_OfAnOutageByKubectl_SurvivesARestart()
    {
        await using var before = await DemoProgram.StartAsync("0.05");
        await before.ReadyToReportAsync();
        await before.KubectlAsync(
            "-n", "redis", "patch", "rec", "demo-clustera", "--type", "merge", "-p", """{"spec":{"clusterRecovery":true}}""");
        await Until.SeenAsync("the pods", before.ClusterAsync, cluster => cluster.AwaitsRepair());
        await before.DoAsync(Requests.Repair);
        var report = await Until.SeenAsync("the run's end", () => GetAsync(before, "report"), run => $"{run["status"]}" == "ended");

        await before.InterruptAsync();
        await using var after = await DemoProgram.RestartAsync(before);

        var live = await Until.SeenAsync("the ending", () => GetAsync(after, "live"), feed => feed["outage"]!["lessons"] is not null);
        // An ending that names no report is shown with the latest one.
        var shown = live["outage"]!["ending"]!["report"] is { } id ? $"reports/{id}" : "report";
        Assert.Equal($"{report["id"]}", $"{(await GetAsync(after, shown))["id"]}");
    }

    private static Task<JsonNode> EndAsync(DemoProgram program, string title) => Until.SeenAsync(
        $"the end of {title}", () => CurrentAsync(program), lesson => $"{lesson["title"]}" == title && lesson["finishedAt"] is not null);

    private static async Task<JsonNode> CurrentAsync(DemoProgram program) =>
        (await GetAsync(program, "lessons"))["current"] ?? new JsonObject();

    private static async Task<JsonNode> GetAsync(DemoProgram program, string path) =>
        (await program.Http.GetFromJsonAsync<JsonNode>($"/api/v1/{path}", TestContext.Current.CancellationToken))!;
}
