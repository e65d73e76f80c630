using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Plays the story with three clicks, and holds each of its states until Chromium and Firefox have checked their pages.</summary>
[StartsEarly(Minutes = 2)]
[FullTier("It checks every page in every state with axe, in two browsers.")]
public sealed class AccessibleStoryTests
{
    [Fact]
    public async Task Pages_InEveryStateOfTheStory_CanBeUsedByEveryoneAndKeepThePolicy()
    {
        await using var program = await DemoProgram.StartAsync();
        await using var browsers = await Browsers.StartAsync();
        await using var firefoxProcess = await Firefox.StartAsync();
        var chromium = await ChromiumPages.OpenAsync(browsers, program);
        var firefox = await FirefoxPages.OpenAsync(firefoxProcess, program);
        var presenter = new ThreeClicks(chromium.Console);
        await Task.WhenAll(chromium.CheckHealthyAsync(), firefox.CheckHealthyAsync());
        await presenter.FillCartAsync();

        await using var cordon = await Cordon.CreateAsync(program);
        await presenter.BreakByKeyboardAsync();
        await Task.WhenAll(chromium.CheckDownAsync(), firefox.CheckDownAsync());

        await cordon.LiftAsync();
        await Task.WhenAll(chromium.CheckSilentAsync(), firefox.CheckSilentAsync());
        await presenter.CheckSilentAsync();

        await presenter.FailOverAsync();
        await Task.WhenAll(chromium.CheckFederatedAsync(), firefox.CheckFederatedAsync());

        await presenter.RepairAsync();
        await chromium.CheckRepairedAsync();
        // The three phones count as attendees, and the frames of the two consoles do not.
        var audience = await program.Http.GetFromJsonAsync<JsonNode>("/api/v1/audience", TestContext.Current.CancellationToken);
        Assert.Equal(3, (int)audience!["attendees"]!);
        await presenter.HideShopAsync();
        await chromium.CheckOfflineAsync();

        string[] findings = [.. chromium.Findings.Concat(firefox.Findings).Distinct().Order(StringComparer.Ordinal)];
        Assert.True(findings.Length == 0, string.Join('\n', findings));
    }
}
