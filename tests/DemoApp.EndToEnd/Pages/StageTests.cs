using System.Net.Http.Headers;
using System.Net.Http.Json;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>What the last row reads when something else than the story happens.</summary>
[Collection(nameof(PagesLab))]
public sealed class StageTests(PagesLab lab) : PagesLabTests(lab)
{
    private const string Stop = "/api/v1/operations/stop";

    [Fact]
    public async Task Stage_ThatLostTheApplication_SaysEverywhereThatItsPictureIsOldAndComesBack()
    {
        var stage = await OpenAsync();
        await Expect(stage.Locator("#act")).ToHaveTextAsync("Healthy");
        // The wall has a tile for who comes back to the page with a cookie.
        var attendee = await Lab.OpenAsync();
        await attendee.ReloadAsync();
        await Expect(stage.Locator("#wall li").First).ToBeVisibleAsync();

        await stage.Context.SetOfflineAsync(true);

        await Expect(stage.Locator("#headline")).ToHaveTextAsync("Connection lost");
        await Expect(stage.Locator("#act-words")).ToContainTextAsync("Last update");
        await stage.ShopsAreAsync("Unknown", "Unknown");
        await Expect(stage.Cluster(0)).ToContainTextAsync("was 200 OK");
        await Expect(stage.Locator("#wall")).ToHaveAttributeAsync("data-old", "");
        Assert.True(await HeightAsync(stage, "#headline") >= 0.06, "The last row reads a headline of 6 % of the screen.");
        await Browsers.KeepAsync(stage, "stage-connection-lost");

        await stage.Context.SetOfflineAsync(false);

        await Expect(stage.Locator("#act")).ToHaveTextAsync("Healthy");
        await stage.ShopsAreAsync("Serving", "Serving");
        await Expect(stage.Locator("#wall")).Not.ToHaveAttributeAsync("data-old", "");
    }

    [Fact]
    public async Task Stage_OpenedByAnAddressOfThisMachineAlone_SaysWhatToSetInPlaceOfACode()
    {
        var stage = await OpenAsync();
        await Expect(stage.Locator("#invitation")).ToContainTextAsync("Phones cannot reach this address");
        await Expect(stage.Locator("#invitation")).ToContainTextAsync("--room");
        await Expect(stage.Locator("#invitation img")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task EmergencyStop_WithAReason_IsReadOnTheStageUntilItIsLifted()
    {
        const string reason = "Wrong cluster. Back in five minutes.";
        var stage = await OpenAsync();
        await SendAsync(HttpMethod.Post, JsonContent.Create(new { reason }));

        await Expect(stage.Locator("#stop")).ToContainTextAsync(reason);
        Assert.True(await HeightAsync(stage, "#stop") >= 0.06, "The last row reads the reason.");
        await Browsers.KeepAsync(stage, "stage-stopped");
        Assert.Null(await stage.TooWideAsync("stage, stopped", 320, 640));

        await SendAsync(HttpMethod.Delete, null);
        await Expect(stage.Locator("#stop")).ToBeHiddenAsync();
    }

    private async Task<IPage> OpenAsync() =>
        await (await Lab.BrowsersAsync()).OpenAsync(new Uri(Lab.Program.Address, "/stage").ToString(), 1920, 1080);

    private async Task SendAsync(HttpMethod method, HttpContent? content)
    {
        using var request = new HttpRequestMessage(method, Stop) { Content = content };
        request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", DemoProgram.Passcode);
        using var answer = await Lab.Program.Http.SendAsync(request, TestContext.Current.CancellationToken);
        answer.EnsureSuccessStatusCode();
    }

    /// <summary>Of a line's letters, as a share of the screen's height.</summary>
    private static Task<double> HeightAsync(IPage page, string part) =>
        page.Locator(part).EvaluateAsync<double>("e => parseFloat(getComputedStyle(e).fontSize) / innerHeight");
}
