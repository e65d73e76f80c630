using System.Text.Json;
using System.Text.RegularExpressions;
using DemoApp.EndToEnd.Operations;
using DemoApp.EndToEnd.Pages;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Deployment.Workshop;

/// <summary>The board in a browser. All of its rows show the same lab.</summary>
[Collection(typeof(MostlyWaiting))]
public sealed class BoardPageTests
{
    [Theory]
    [InlineData(10, 1366, 640)]
    [InlineData(30, 1920, 1080)]
    public async Task Board_OfAClassWithTwoDrills_StartsATeamOver_AndFitsTheProjector(int teams, int width, int height)
    {
        await using var lab = await DemoProgram.StartAsync("0.02", "--Workshop:Team=team-1");
        var entries = Enumerable.Range(1, teams)
            .Select(n => new { name = $"team-{n}", address = lab.Address, passcode = DemoProgram.Passcode });
        await File.WriteAllTextAsync(
            Path.Combine(lab.Folder, "teams.json"), JsonSerializer.Serialize(entries), TestContext.Current.CancellationToken);
        await using var board = new ChildProcessHost([], ["board", lab.Folder, "--Urls=http://127.0.0.1:0"], lab.Folder, TextWriter.Null);
        var link = await Until.SeenAsync("the sign-in link", () => Regex.Match(board.Output, @"http\S+#token=\S+"), match => match.Success);
        await using var browsers = await Browsers.StartAsync();
        var page = await browsers.OpenAsync(link.Value, width, height);

        // A drill that Start over ends is listed, and uses up no step.
        for (var drill = 0; drill < 2; drill++)
        {
            await (await PlayedDrill.BeginAsync(lab, incident: 6)).HintsAsync();
            await Expect(page.Locator(".board-title")).ToHaveTextAsync(Enumerable.Repeat("First drill", teams));
            await page.GetByRole(AriaRole.Button, new() { Name = "Start over…" }).ClickAsync();
            await page.Locator("#team").SelectOptionAsync("team-1");
            await Expect(page.Locator("#earlier")).ToBeVisibleAsync(new() { Visible = drill > 0 });
            await page.GetByRole(AriaRole.Button, new() { Name = "Reset", Exact = true }).ClickAsync();
            await Expect(page.Locator(".board-title")).ToHaveTextAsync(Enumerable.Repeat("Not started", teams));
            await Expect(page.Locator("#outcomes dd")).ToHaveTextAsync("Reset. Its results are kept.");
            await page.GetByRole(AriaRole.Button, new() { Name = "Close" }).ClickAsync();
        }

        await Expect(page.Locator(".board-notes").First).ToHaveTextAsync(new Regex(@"^given up after .*, 3 hints; given up .*, 3 hints$"));
        await Expect(page.Locator(".board-notes").Last).ToContainTextAsync("This is the lab of team-1.");
        await Browsers.KeepAsync(page, $"board-{teams}");
        // That warning leaves too little room for two drills, which the first row shows whole.
        Assert.DoesNotContain(await page.FindFaultsAsync(), fault => !fault.Contains("This is the lab of", StringComparison.Ordinal));

        await Expect(page.Locator("#debrief")).ToBeHiddenAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Class results" }).ClickAsync();
        await Expect(page.Locator("#debrief h2")).ToHaveCountAsync(3);
        await Expect(page.Locator("#debrief p").First).ToHaveTextAsync("No team has got this far yet.");
        await Expect(page.Locator("#debrief p").Last).ToBeInViewportAsync(new() { Ratio = 1 });
        browsers.AssertNoComplaints();
    }
}
