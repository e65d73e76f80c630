using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>The stage tells what happened when that is not the scripted story.</summary>
[Collection(Labs.Operations)]
public sealed class StageCaptionTests(SharedLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Stage_AfterAKilledPodAndEachNetworkFault_NamesThemAndClaimsNoRepair()
    {
        var stage = await (await BrowsersAsync()).OpenAsync(new Uri(Lab.Address, "/stage").ToString(), 1920, 1080);
        var (caption, diagram) = (stage.Locator("#act-words"), stage.Locator("#diagram svg"));
        await stage.ShopsAreAsync("Serving", "Serving");

        await Lab.DoAsync("""{"kind":"killPods","cluster":"demo-clustera","pods":1}""");
        await Expect(caption).ToContainTextAsync("The quorum held, so nothing had to be repaired.");

        foreach (var (fault, sentence, mark) in new[]
        {
            ("slow", "The network delays every response", "+100 ms"),
            ("linkCut", "Replication between demo-clustera and demo-clusterb is cut", "link cut"),
            ("silent", "A network partition cuts off the database in demo-clustera", "partition"),
        })
        {
            await Lab.DoAsync($$"""{"kind":"fault","clusters":["demo-clustera"],"fault":"{{fault}}"}""");
            await Expect(caption).ToContainTextAsync(sentence);
            await Expect(diagram).ToContainTextAsync(mark);

            await Lab.DoAsync("""{"kind":"endFault","clusters":["demo-clustera"]}""");
            await Expect(caption).ToHaveTextAsync("The network fault in demo-clustera has ended. Nothing had to be repaired.");
        }
    }

    [Fact]
    public async Task Stage_WithAnAttendeeWhoHasNotRefreshed_ShowsAHollowTileAndAsksForARefresh()
    {
        var browsers = await BrowsersAsync();
        var stage = await browsers.OpenAsync(new Uri(Lab.Address, "/stage").ToString(), 1920, 1080);
        var phone = await browsers.OpenAsync(Lab.Address.ToString(), 390, 844);
        await phone.ReloadAsync();
        await phone.CloseAsync();

        await Lab.DoAsync("""{"kind":"fault","clusters":["demo-clustera"],"fault":"silent"}""");

        await Expect(stage.Locator("#wall li[data-stale]").First).ToBeVisibleAsync();
        await Expect(stage.Locator("#wall-words")).ToContainTextAsync("not refreshed");
        await Expect(stage.GetByText("Refresh your phone")).ToBeVisibleAsync();
    }
}
