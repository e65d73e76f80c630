using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Stories;

[Long]
public sealed class LessonTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Lessons_FromTheEnding_EndWithTheFiguresThatAPhoneCounts(bool byClicker)
    {
        await using var lab = await DemoProgram.StartAsync("0.1");
        await using var browsers = await Browsers.StartAsync();
        await lab.DoAsync("""{"kind":"break","cluster":"demo-clustera"}""");
        var failedInOutage = await CountFailuresAsync(lab, 5);
        await lab.DoAsync(Requests.Repair);
        var console = await browsers.OpenAsync(lab.SignInLink);
        var stage = await browsers.OpenAsync($"{lab.Address}stage");
        var failedInFrame = 0;
        console.Response += (_, response) => failedInFrame += response.Status >= 500 ? 1 : 0;

        foreach (var (title, during) in new[] { ("Lose one pod", "are a quorum"), ("Break it again", "failover in place") })
        {
            await StartAsync(title, during);
            var failed = await CountFailuresAsync(lab, 10);
            var lesson = await EndAsync();
            await ExpectFiguresAsync(lesson, failedInOutage, failed + failedInFrame + (int)lesson["ownVisitsFailed"]!);
            failedInFrame = 0;
            await Expect(stage.Locator("#lesson svg")).ToHaveCountAsync(2);
        }

        var visitsOfFrame = 0;
        console.Response += (_, response) => visitsOfFrame += new Uri(response.Url).AbsolutePath == "/sites/demo-clustera" ? 1 : 0;
        await StartAsync("Cut the link", "counts alone");
        Assert.Equal(0, await CountFailuresAsync(lab, 7));
        await Expect(stage.Locator("#diagram")).ToContainTextAsync("visits");
        var cut = await EndAsync();
        var third = (int)cut["ownVisits"]! / 3;
        var stored = (await lab.RedisAsync(1, "ZRANGE", "shop:visits:by-writer", "0", "-1", "WITHSCORES")).Output.Split('\n');
        Assert.Equal(stored.Sum(line => int.TryParse(line, out var count) ? count : 0), (int)cut["visits"]!["demo-clustera"]!);
        // The console's frame also visits the shop, and may do so before, during or after the cut.
        var writes = (int)cut["figures"]![0]!["value"]!;
        Assert.InRange(writes - (2 * third) - 7, 0, visitsOfFrame);
        await ExpectFiguresAsync(cut, writes, third, 0);
        Assert.Contains("replication link cut", (await lab.PageAsync("/report")).Body, StringComparison.Ordinal);

        async Task StartAsync(string title, string headline)
        {
            var offer = console.Locator(".lesson-offers").GetByText($"→ {title}");
            await Expect(offer).ToBeVisibleAsync();
            while (await offer.IsVisibleAsync() && byClicker)
            {
                await console.Keyboard.PressAsync("PageDown", new() { Delay = 200 });
            }
            await (byClicker ? Task.CompletedTask : offer.ClickAsync());
            await Until.SeenAsync(headline, CurrentAsync, lesson => $"{lesson["headline"]}".Contains(headline, StringComparison.Ordinal));
        }

        async Task ExpectFiguresAsync(JsonNode lesson, params int[] figures)
        {
            Assert.True((bool)lesson["asAnnounced"]!, $"{lesson}");
            foreach (var page in (IPage[])[console, stage])
            {
                await Expect(page.GetByRole(AriaRole.Heading, new() { Name = $"{lesson["headline"]}" })).ToBeVisibleAsync();
                await Expect(page.Locator("#lesson b")).ToHaveTextAsync(figures.Select(figure => $"{figure}"));
            }
            await lab.HealthyAsync();
        }

        Task<JsonNode> EndAsync() => Until.SeenAsync("the lesson's end", CurrentAsync, lesson => lesson["finishedAt"] is not null);

        async Task<JsonNode> CurrentAsync() =>
            (await lab.Http.GetFromJsonAsync<JsonNode>("/api/v1/lessons", TestContext.Current.CancellationToken))!["current"]
            ?? new JsonObject();
    }

    private static async Task<int> CountFailuresAsync(DemoProgram lab, int pages) =>
        (await Task.WhenAll(Enumerable.Range(0, pages).Select(_ => lab.StatusAsync("/")))).Count(status => status != 200);
}
