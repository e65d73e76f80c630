using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Phones are old, narrow and often asleep, and their network loses requests.</summary>
[Collection(nameof(PagesLab))]
public sealed class PhoneTests(PagesLab lab) : PagesLabTests(lab)
{
    private const string Ios15 = """
        delete AbortSignal.timeout; delete window.SharedWorker; delete SubmitEvent.prototype.submitter; delete Array.prototype.at;
        delete HTMLDialogElement.prototype.showModal; delete HTMLDialogElement.prototype.close;
        """;

    [Fact]
    public async Task Ios15_AddsThePressedProduct_AndBlamesTheNetworkOnlyWhileItIsDown()
    {
        var page = await Lab.OpenAsync(prepare: context => context.AddInitScriptAsync(Ios15));

        await Add(page, "lamp").ClickAsync();
        await Expect(page.Locator("#cart .line-name")).ToHaveTextAsync("Leader Lamp");

        await page.Context.SetOfflineAsync(true);
        await Expect(page.Locator("dialog.away")).ToBeInViewportAsync(new() { Ratio = 1 });
        await page.Context.SetOfflineAsync(false);
        await Expect(page.Locator("dialog.away")).ToBeHiddenAsync();
    }

    [Fact]
    public async Task Header_AfterEscapeHasClosedTheOfflineDialog_DoesNotSayServing()
    {
        var page = await Lab.OpenAsync();
        await page.Context.SetOfflineAsync(true);
        await Expect(page.Locator("dialog.away")).ToBeVisibleAsync();

        await page.Keyboard.PressAsync("Escape");

        await Expect(page.Locator("dialog.away")).ToBeHiddenAsync();
        Assert.Equal("Unknown", await page.Locator("#state").TextContentAsync());
        await page.Context.SetOfflineAsync(false);
        await Expect(page.Locator("#state")).ToHaveTextAsync("Serving");
    }

    [Fact]
    public async Task OlderBrowser_GetsThePlainForms()
    {
        var page = await Lab.OpenAsync(prepare: context => context.AddInitScriptAsync($"{Ios15} CSS.supports = () => false;"));

        await Add(page, "lamp").ClickAsync();

        await page.WaitForURLAsync("**#product-lamp");
        await Expect(page.Locator("#outbox")).ToHaveTextAsync("Leader Lamp added.");
    }

    [Fact]
    public async Task ManyWaitingTaps_At320Pixels_TakeNoMoreRoomThanNone_AndTheOrderBehindThemIncludesThem()
    {
        var page = await Lab.OpenAsync();
        await page.SetViewportSizeAsync(320, 568);
        await Add(page, "mug").ClickAsync();
        await Expect(page.Locator("#cart-bar")).ToContainTextAsync("Cart 1");
        var before = (await page.Locator("#dock").BoundingBoxAsync())!.Height;

        await page.RouteAsync("**/cart", route => route.AbortAsync());
        foreach (var product in (string[])["notebook", "lamp", "clock", "bell", "teapot"])
        {
            await Add(page, product).ClickAsync();
        }
        await Expect(page.Locator("#outbox")).ToHaveTextAsync("Waiting: Add Append-Only Notebook and 4 more. Keep this page open.");
        Assert.Equal(before, (await page.Locator("#dock").BoundingBoxAsync())!.Height);

        await page.Locator("#cart-bar button").ClickAsync();
        await page.UnrouteAsync("**/cart");
        await Expect(page.Locator("#outbox")).ToContainTextAsync("placed. Total: $");
        await Expect(page.Locator("#orders .own")).ToContainTextAsync("6 items");
        Assert.Equal(before, (await page.Locator("#dock").BoundingBoxAsync())!.Height);
    }

    [Fact]
    public async Task OrderWithATypedQuantity_IsSentByTheNextTab_WhichSetsItInstead()
    {
        var page = await Lab.OpenAsync();
        await Add(page, "mug").ClickAsync();
        await page.GetByLabel("Quantity of Majority Mug").FillAsync("3");
        await page.RouteAsync("**/cart", route => route.AbortAsync());
        await page.Locator("#cart-bar button").ClickAsync();
        await Expect(page.Locator("#outbox")).ToContainTextAsync("Waiting: Place order");

        var second = await page.Context.NewPageAsync();
        await page.CloseAsync();
        await second.GotoAsync($"{Lab.Program.Address}");

        await Expect(second.Locator("#outbox")).ToHaveTextAsync("Not ordered: you changed a quantity. Check, and order again.");
        await Expect(second.Locator("#cart .total")).ToContainTextAsync("3 items");
    }

    [Fact]
    public async Task Page_ThatWakesUp_ClaimsNothingUntilItHasFetchedItsState()
    {
        var page = await Lab.OpenAsync();
        await Add(page, "mug").ClickAsync();
        await Expect(page.Locator("#writes")).ToContainTextAsync("here");

        await SetHiddenAsync(true);
        await page.APIRequest.PostAsync(
            $"{Lab.Program.Address}api/v1/sites/demo-clustera/cart", new() { DataObject = new { product = "camera" } });
        await page.RouteAsync($"{Lab.Program.Address}", route => route.AbortAsync());
        await page.RunAndWaitForRequestAsync(() => SetHiddenAsync(false), $"{Lab.Program.Address}");
        await Expect(page.Locator("#writes")).ToBeHiddenAsync();

        await page.UnrouteAllAsync();
        await Expect(page.Locator("#writes")).ToBeVisibleAsync();
        Assert.Equal(1, await page.Locator("#line-camera").CountAsync());

        Task SetHiddenAsync(bool isHidden) => page.EvaluateAsync("""
            (hidden) => {
              Object.defineProperty(document, "hidden", { value: hidden, configurable: true });
              Object.defineProperty(document, "visibilityState", { value: hidden ? "hidden" : "visible", configurable: true });
              document.dispatchEvent(new Event("visibilitychange"));
            }
            """, isHidden);
    }

    [Fact]
    public async Task TranslatedShop_KeepsItsTranslation_ExceptWhereAValueChanges()
    {
        var page = await Lab.OpenAsync();
        await Add(page, "mug").ClickAsync();
        await Expect(page.Locator("#cart .total")).ToContainTextAsync("1 item");
        await Translator.TranslateAsync(page);

        await Add(page, "lamp").ClickAsync();

        await Expect(page.Locator("#cart .total")).ToContainTextAsync("2 items");
        await Expect(page.Locator("#line-mug .line-name")).ToHaveTextAsync("MAJORITY MUG");
        await Expect(page.Locator("#line-mug .quantity")).ToHaveAttributeAsync("aria-label", "QUANTITY OF MAJORITY MUG");
        await Expect(page.Locator("#cart-bar button")).ToHaveTextAsync("PLACE ORDER");
        await Expect(page.Locator("#state")).ToHaveTextAsync("SERVING");
    }

    private static ILocator Add(IPage page, string product) => page.Locator($"#product-{product} button");
}
