using System.Globalization;
using System.Net;
using System.Net.Http.Headers;
using System.Net.Http.Json;
using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>
/// The shop on a phone: light, usable without script, and refreshing itself without taking anything out of the attendee's hands.
/// </summary>
[Collection(nameof(PagesLab))]
public sealed class AttendeePageTests(PagesLab lab) : PagesLabTests(lab)
{
    private const string Rate = "/api/v1/audience/refresh";

    [Fact]
    public async Task Page_WithAllItAsksFor_WeighsNoMoreThanSixtyKilobytes()
    {
        var weight = new PageWeight();
        var page = await Lab.OpenAsync(prepare: weight.WatchAsync);
        // A machine that was busy may have missed the deadline of the first answer; the fail page turns by itself.
        await Expect(page.Locator("#served")).ToBeVisibleAsync();
        var seen = await VisitsAsync(page);
        await Until.SeenAsync("two refreshes, by which all is loaded", () => VisitsAsync(page), visits => visits >= seen + 2);

        await weight.CheckAsync("attendee-page", "/css/shop.css", "/js/shared/live.js");
    }

    [Fact]
    public async Task Page_WhileTheRoomIsShownNothing_DoesNotAskForItsCard()
    {
        var page = await Lab.OpenAsync();
        var seen = await VisitsAsync(page);

        await Until.SeenAsync("three refreshes, and so a heartbeat", () => VisitsAsync(page), visits => visits >= seen + 3);

        var addresses = await page.EvaluateAsync<string[]>("performance.getEntriesByType('resource').map((entry) => entry.name)");
        Assert.DoesNotContain(addresses, address => address.Contains("/room-card?", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Page_WithoutScript_FillsACartAndOrders()
    {
        var page = await Lab.OpenAsync(script: false);
        await page.GetByRole(AriaRole.Button, new() { Name = "Add Leader Lamp" }).ClickAsync();
        await page.GetByLabel("Quantity of Leader Lamp").FillAsync("3");
        await page.GetByRole(AriaRole.Button, new() { Name = "Update" }).ClickAsync();
        await Expect(page.Locator("#cart")).ToContainTextAsync("3 items");
        await page.Locator("#cart-bar").GetByRole(AriaRole.Button, new() { Name = "Place order" }).ClickAsync();
        await Expect(page.Locator("#orders li").First).ToContainTextAsync("3 items");
        await Expect(page.Locator("#state")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Page_RefreshingItself_KeepsFocusScrollAndWhatIsTyped()
    {
        var page = await Lab.OpenAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Add Eventual Clock" }).ClickAsync();
        var quantity = page.GetByLabel("Quantity of Eventual Clock");
        await quantity.FillAsync("7");
        var scrolled = await page.EvaluateAsync<int>("scrollY");
        var seen = await VisitsAsync(page);

        await Until.SeenAsync("two refreshes", () => VisitsAsync(page), visits => visits >= seen + 2);

        Assert.True(await quantity.EvaluateAsync<bool>("field => field === document.activeElement"));
        await Expect(quantity).ToHaveValueAsync("7");
        Assert.Equal(scrolled, await page.EvaluateAsync<int>("scrollY"));
    }

    [Fact]
    public async Task Quantity_TypedWhileAnotherFormIsOnItsWay_IsKept()
    {
        var page = await Lab.OpenAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Add Eventual Clock" }).ClickAsync();
        var quantity = page.GetByLabel("Quantity of Eventual Clock");
        await Expect(quantity).ToHaveValueAsync("1");
        var typed = new TaskCompletionSource();
        await page.RouteAsync("**/cart", async form =>
        {
            await typed.Task;
            await form.ContinueAsync();
        });

        await page.GetByRole(AriaRole.Button, new() { Name = "Add Leader Lamp" }).ClickAsync();
        await quantity.FillAsync("7");
        typed.SetResult();

        await Expect(page.Locator("#cart")).ToContainTextAsync("Leader Lamp");
        Assert.Equal("7", await quantity.InputValueAsync());
        await Expect(quantity).ToBeFocusedAsync();
    }

    [Fact]
    public async Task Form_OnItsWayWhileARefreshFails_Arrives()
    {
        var page = await Lab.OpenAsync();
        var seen = await VisitsAsync(page);
        await Until.SeenAsync("a refresh", () => VisitsAsync(page), visits => visits > seen);
        var (isOnItsWay, asked) = (false, 0);
        var again = new TaskCompletionSource();
        await page.RouteAsync("**/", async refresh =>
        {
            if (refresh.Request.ResourceType != "xhr" || !Volatile.Read(ref isOnItsWay))
            {
                await refresh.ContinueAsync();
                return;
            }
            if (Interlocked.Increment(ref asked) == 2)
            {
                again.TrySetResult();
            }
            await refresh.FulfillAsync(new() { Status = 500, Headers = new Dictionary<string, string> { ["X-DemoApp"] = "1" } });
        });
        // The second comes when the first has had its effect.
        await page.RouteAsync("**/cart", async form =>
        {
            Volatile.Write(ref isOnItsWay, true);
            await again.Task;
            await form.ContinueAsync();
        });

        await page.GetByRole(AriaRole.Button, new() { Name = "Add Leader Lamp" }).ClickAsync();

        await Expect(page.Locator("#cart")).ToContainTextAsync("Leader Lamp");
    }

    [Fact]
    public async Task Button_PressedWhileThePageRefreshes_Works()
    {
        var page = await Lab.OpenAsync();
        await page.GetByRole(AriaRole.Button, new() { Name = "Add Eventual Clock" }).ClickAsync();
        // As browsers do that give no focus to a pressed button.
        await page.EvaluateAsync("addEventListener('mousedown', press => press.preventDefault())");
        await page.GetByRole(AriaRole.Button, new() { Name = "Remove" }).HoverAsync();
        var seen = await VisitsAsync(page);

        await page.Mouse.DownAsync();
        await Until.SeenAsync("a refresh", () => VisitsAsync(page), visits => visits > seen);
        await page.Mouse.UpAsync();

        await Expect(page.Locator("#cart")).Not.ToContainTextAsync("Eventual Clock");
    }

    [Fact]
    public async Task Rate_SetByThePresenter_IsFollowedAndByNobodyElse()
    {
        Assert.Equal(HttpStatusCode.Unauthorized, (await PutAsync(2, null)).StatusCode);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, (await PutAsync(-1, DemoProgram.Passcode)).StatusCode);
        Assert.Equal(HttpStatusCode.UnprocessableEntity, (await PutAsync(3601, DemoProgram.Passcode)).StatusCode);
        var page = await Lab.OpenAsync();
        await Expect(page.Locator("#served")).ToHaveAttributeAsync("data-refresh", "1");

        (await PutAsync(0, DemoProgram.Passcode)).EnsureSuccessStatusCode();

        await Expect(page.Locator("#served")).ToHaveAttributeAsync("data-refresh", "0");
        Assert.Equal("""{"seconds":0}""", await Lab.Program.Http.GetStringAsync(Rate, TestContext.Current.CancellationToken));
        (await PutAsync(1, DemoProgram.Passcode)).EnsureSuccessStatusCode();
    }

    private static async Task<int> VisitsAsync(IPage page) =>
        int.Parse(await page.Locator(".visits span").First.InnerTextAsync(), NumberStyles.Number, CultureInfo.InvariantCulture);

    private async Task<HttpResponseMessage> PutAsync(int seconds, string? passcode)
    {
        using var request = new HttpRequestMessage(HttpMethod.Put, Rate) { Content = JsonContent.Create(new { seconds }) };
        request.Headers.Authorization = passcode is null ? null : new AuthenticationHeaderValue("Bearer", passcode);
        return await Lab.Program.Http.SendAsync(request, TestContext.Current.CancellationToken);
    }
}
