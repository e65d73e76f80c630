using System.Net;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Pages;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Stories;

/// <summary>What is left of a story: its report in each format, and its replay where there is no cluster.</summary>
[Collection(typeof(RecordedStoryLab))]
public sealed class ReportTests(RecordedStory story) : RecordedStoryTests(story)
{
    private const string Latest = "/api/v1/report";

    [Fact]
    public async Task Report_OfTheStory_HasItsFigures()
    {
        var report = JsonNode.Parse((await FormAsync(Lab, Latest, "application/json")).Body)!;

        Assert.Equal(("ended", "lab", "presenter"), (Text(report, "status"), Text(report, "mode"), Text(report, "by")));
        var site = report["sites"]![0]!;
        Assert.All(["toFirstFailure", "toNotice", "toFailOver", "toRepair", "unserved"],
            name => Assert.True(site["seconds"]![name]!.GetValue<double>() >= 0, name));
        Assert.Equal("testdb-federated", Text(site["times"]!, "failedOverBy"));
        Assert.All(["ok", "refused500", "silent504"], name => Assert.True(site["requests"]![name]!.GetValue<int>() > 0, name));
        Assert.True(report["writes"]!["acknowledged"]!.GetValue<int>() > 0);
        Assert.Equal(0, report["writes"]!["lost"]!.GetValue<int>());
        Assert.Null(report["sites"]![1]!["seconds"]!["toFirstFailure"]);
        var operations = report["events"]!.AsArray().Where(e => Text(e!, "kind") == "Operation").Select(e => Text(e!, "text")).ToArray();
        Assert.Contains("Breaking demo-clustera", operations);
        Assert.Contains("Repaired demo-clustera", operations);
        Assert.Contains(report["seconds"]!["sites"]![1]!["visitor"]!.AsArray(), status => (int?)status == 200);
        // The visitor's requests do not count. The fixture's one request may, because it can fall into the second of the break.
        Assert.InRange(report["sites"]![1]!["requests"]!["total"]!.GetValue<int>(), 0, 1);
        Assert.Contains(report["seconds"]!["sites"]![0]!["lagMs"]!.AsArray(), lag => lag is not null);
    }

    [Fact]
    public async Task Report_OfTheStory_ComesInEachFormat()
    {
        const string Workbook = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";
        foreach (var (accept, type, words) in new[]
        {
            ("text/markdown", "text/markdown", "| No pod ready |"), ("text/csv", "text/csv", "section,at,seconds_from_break"),
                ("text/html", "text/html", "<svg class=\"chart\""),
            ("*/*", "application/json", "\"beganAt\""), (Workbook, Workbook, "xl/workbook.xml"),
        })
        {
            var (status, body, media) = await FormAsync(Lab, Latest, accept);
            Assert.Equal((HttpStatusCode.OK, type), (status, media));
            Assert.Contains(words, body, StringComparison.Ordinal);
        }
        Assert.Equal(HttpStatusCode.NotAcceptable, (await FormAsync(Lab, Latest, "image/png")).Status);
        Assert.Equal(HttpStatusCode.BadRequest, (await FormAsync(Lab, $"{Latest}?format=pdf", "*/*")).Status);
    }

    [Fact]
    public async Task Report_InAProgramWithoutACluster_IsListedAndReplayed()
    {
        var id = JsonNode.Parse((await FormAsync(Lab, Latest, "application/json")).Body)!.Id();
        await using var away = DemoProgram.Host(
            "0.1", $"--Report:Directory={Story.ReportDirectory}", "--Clusters:0:Name=demo-clustera", "--Clusters:0:Testdb=127.0.0.1:1",
            $"--Clusters:0:Kubeconfig={Unreachable()}");
        await away.BannerAsync();

        Assert.Contains(id, (await FormAsync(away, "/api/v1/reports", "*/*")).Body, StringComparison.Ordinal);
        Assert.Equal(404, await away.StatusAsync("/report/20200101-000000-nobody"));
        await ReplayAsync(away, id);
    }

    private static async Task ReplayAsync(DemoProgram away, string id)
    {
        await using var browsers = await Browsers.StartAsync();
        var axe = await Axe.LoadAsync();
        var page = await browsers.OpenAsync($"{away.Address}report/{id}");
        await axe.CheckAsync(page, "report");
        await page.Clock.InstallAsync();
        await page.GotoAsync($"{away.Address}replay");
        await Expect(page.Locator(".replay-badge")).ToHaveTextAsync("REPLAY");
        await page.ShopsAreAsync("Serving", "Serving");
        await Expect(page.Locator(".plot canvas")).ToHaveCountAsync(8);
        // The lag of this run is known, though nothing of it has been shown yet.
        await Expect(page.GetByText("Unknown: this database")).ToHaveCountAsync(0);
        await axe.CheckAsync(page, "replay, before the break");
        await ByAClickerAsync(page);
        await page.Locator("#slider").EvaluateAsync(
            "(slider, to) => { slider.value = to; slider.dispatchEvent(new Event('input')); }", await SilentAtAsync(away, id));
        await page.ShopsAreAsync("Silent", "Serving");
        await Expect(page.Locator(".replay-badge")).ToBeVisibleAsync();
        await axe.CheckAsync(page, "replay, silent");
        Assert.True(axe.Violations.Count == 0, string.Join('\n', axe.Violations));
        await Browsers.KeepAsync(page, "replay");
        Assert.Null(await page.TooWideAsync("replay", 390, 844));
        Assert.Null(await page.TooWideAsync("replay", 320, 640));
        await page.Locator("#speed").SelectOptionAsync("16");
        await page.GetByRole(AriaRole.Button, new() { Name = "Play" }).ClickAsync();
        await Expect(page.Locator("#play")).ToHaveTextAsync("Play again");
        // The diagram is not drawn behind the takeaways, and one slow frame can skip the repair. The stop before is the recording's end.
        await page.Keyboard.PressAsync("PageUp");
        await Expect(page.Cluster(0)).ToBeVisibleAsync();
        await page.ShopsAreAsync("Serving", "Serving");
        browsers.AssertNoComplaints();
    }

    /// <summary>One press tells on to the next moment, a second one is there at once; the way back, and the space bar.</summary>
    private static async Task ByAClickerAsync(IPage page)
    {
        // The page's clock is paused, so that the replay cannot reach its next stop between two steps of the test.
        await page.Clock.PauseAtAsync(TimeProvider.System.GetUtcNow().UtcDateTime.AddMinutes(5));
        await page.Locator("#speed").FocusAsync();
        await page.Keyboard.PressAsync("PageDown");
        await Expect(page.Locator("#play")).ToHaveTextAsync("Pause");
        await page.Keyboard.PressAsync("ArrowRight");
        await Expect(page.Locator("#speed")).ToHaveValueAsync("4");
        await page.Locator("#speed").BlurAsync();
        await Expect(page.Locator("#play")).ToHaveTextAsync("Play");
        await Expect(page.Locator("#act")).ToHaveTextAsync("Break");
        await Expect(page.Cluster(0)).Not.ToHaveAttributeAsync("data-shop", "Serving");
        await page.Keyboard.PressAsync("PageUp");
        await Expect(page.Locator("#act")).ToHaveTextAsync("Healthy");
        await page.Keyboard.PressAsync(" ");
        await Expect(page.Locator("#play")).ToHaveTextAsync("Pause");
        await page.Keyboard.PressAsync(".");
        await Expect(page.Locator("#play")).ToHaveTextAsync("Play");
        await page.Clock.ResumeAsync();
    }

    /// <summary>Seconds from the break to the silence, a moment into it.</summary>
    private static async Task<double> SilentAtAsync(DemoProgram program, string id)
    {
        var report = JsonNode.Parse((await FormAsync(program, $"/api/v1/reports/{id}", "application/json")).Body)!;
        var silent = report["events"]!.AsArray().First(e => Text(e!, "kind") == "Database" && Text(e!, "value") == "Silent")!;
        return (silent["at"]!.GetValue<DateTimeOffset>() - report["beganAt"]!.GetValue<DateTimeOffset>()).TotalSeconds + 0.1;
    }

    /// <summary>A kubeconfig of an API server that is not there.</summary>
    private string Unreachable()
    {
        var path = Path.Combine(Lab.Folder, "unreachable.kubeconfig");
        File.WriteAllText(path, """
            apiVersion: v1
            kind: Config
            clusters: [{name: away, cluster: {server: "https://127.0.0.1:1"}}]
            users: [{name: away, user: {token: none}}]
            contexts: [{name: away, context: {cluster: away, user: away}}]
            current-context: away
            """);
        return path;
    }

    private static async Task<(HttpStatusCode Status, string Body, string? MediaType)> FormAsync(DemoProgram program, string address,
        string accept)
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, address);
        request.Headers.TryAddWithoutValidation("Accept", accept);
        using var answer = await program.Http.SendAsync(request, TestContext.Current.CancellationToken);
        return (answer.StatusCode, await answer.Content.ReadAsStringAsync(TestContext.Current.CancellationToken),
            answer.Content.Headers.ContentType?.MediaType);
    }

    private static string? Text(JsonNode node, string name) => node[name]?.GetValue<string>();
}
