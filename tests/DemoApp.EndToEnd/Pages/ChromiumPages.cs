using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>
/// Checks every page in Chromium, in each state of the story: WCAG 2.2 AA, zoom, keyboard, the content security policy, and that nothing
/// is loaded from another host.
/// </summary>
/// <param name="plain">An attendee's page without JavaScript.</param>
internal sealed class ChromiumPages(DemoProgram program, Axe axe, Witness witness, IPage attendee, IPage plain, IPage stage, IPage console)
{
    private readonly List<string> tooWide = [];

    public IPage Console => console;

    public IEnumerable<string> Findings => axe.Violations.Concat(tooWide).Concat(witness.Notes);

    public static async Task<ChromiumPages> OpenAsync(Browsers browsers, DemoProgram program)
    {
        var witness = new Witness(program.Address);
        Task<IPage> Open(string path, int width, bool script = true) => browsers.OpenAsync(
            new Uri(program.Address, path).ToString(),
            new()
            {
                ViewportSize = new() { Width = width, Height = 900 },
                JavaScriptEnabled = script,
                ReducedMotion = ReducedMotion.Reduce,
            },
            script ? witness.FollowAsync : null);

        return new(
            program, await Axe.LoadAsync(), witness, attendee: await Open("/", 390), plain: await Open("/", 320, script: false),
            stage: await Open("/stage", 1920), console: await Open("/admin", 1440));
    }

    public async Task CheckHealthyAsync()
    {
        await console.DatabaseIsAsync("Serving");
        await Expect(console.Locator("form.act-choose")).ToHaveCountAsync(0);
        await CheckAsync(console, "console, signed out");
        await console.SetViewportSizeAsync(390, 844);
        await CheckAsync(console, "console, phone");
        await console.SetViewportSizeAsync(1440, 900);
        await console.GotoAsync(new Uri(program.Address, "/admin/sign-in").ToString());
        await CheckAsync(console, "sign-in");
        await console.GotoAsync(new Uri(program.Address, "/swagger/index.html").ToString());
        await Expect(console.Locator(".opblock").First).ToBeVisibleAsync();
        await attendee.GotoAsync(new Uri(program.Address, "/nothing").ToString());
        await CheckAsync(attendee, "404");
        await attendee.GotoAsync(program.Address.ToString());
        await CheckAsync(attendee, "shop, empty cart");
        await attendee.GetByRole(AriaRole.Button, new() { Name = "Add Majority Mug" }).ClickAsync();
        await Expect(attendee.Locator("#cart")).ToContainTextAsync("1 item");
        await CheckAsync(attendee, "shop, cart");
        // Firefox uses the sign-in link, which works once.
        await console.GotoAsync(new Uri(program.Address, "/admin/sign-in").ToString());
        await console.GetByLabel("Passcode").FillAsync(DemoProgram.Passcode);
        await console.Keyboard.PressAsync("Enter");
        await console.DatabaseIsAsync("Serving");
        await CheckAsync(console, "console, healthy");
        await CheckAsync(stage, "stage, healthy");
    }

    public async Task CheckDownAsync()
    {
        await console.DatabaseIsAsync("Down");
        await plain.ReloadAsync();
        await Expect(plain.Locator("main")).ToContainTextAsync("500");
        await attendee.ReloadAsync();
        await Expect(attendee.Locator("main")).ToContainTextAsync("500");
        await CheckAsync(attendee, "500");
        await CheckAsync(console, "console, breaking");
        await CheckAsync(stage, "stage, breaking");
    }

    public async Task CheckSilentAsync()
    {
        await console.DatabaseIsAsync("Silent");
        await Expect(attendee.Locator("main")).ToContainTextAsync("504");
        await CheckAsync(attendee, "504");
        // "Your network is fine" must not stay when it is not.
        await attendee.Context.SetOfflineAsync(true);
        await Expect(attendee.Locator("dialog.away")).ToContainTextAsync("This is not part of the demo.");
        await attendee.Context.SetOfflineAsync(false);
        await Expect(attendee.Locator("dialog.away")).ToBeHiddenAsync();
        await CheckAsync(console, "console, silent");
        await CheckAsync(stage, "stage, silent");
        foreach (var sheet in new[] { "dark", "contrast", "light" })
        {
            await stage.Keyboard.PressAsync("t");
            await Expect(stage.Locator("html")).ToHaveAttributeAsync("data-theme", $"stage-{sheet}");
            await axe.CheckColoursAsync(stage, $"stage, silent, {sheet}");
        }
        await stage.Keyboard.PressAsync("q");
        await CheckAsync(stage, "stage, invitation");
        await stage.Keyboard.PressAsync("q");
    }

    public async Task CheckFederatedAsync()
    {
        await Expect(attendee.Locator("#served")).ToContainTextAsync("testdb-federated");
        // Without script as well: the fail page looks every 3 seconds.
        await Expect(plain.Locator("#served")).ToContainTextAsync("testdb-federated");
        await CheckAsync(attendee, "shop, federated");
        await CheckAsync(console, "console, federated");
        await CheckAsync(stage, "stage, federated");
        await Expect(console.Locator(".operations")).ToContainTextAsync("The cluster is back");
    }

    public async Task CheckRepairedAsync()
    {
        await console.DatabaseIsAsync("Serving");
        await CheckAsync(console, "console, repaired");
        foreach (var (detail, content) in new[]
        {
            ("kubectl", ".cluster .federated"), ("Charts", ".plots"), ("Apps", ".applications"), ("Routes", ".waits"),
            ("Events", ".timeline"),
        })
        {
            await console.OpenViewAsync(detail);
            await Expect(console.Locator(content).First).ToBeVisibleAsync();
            await CheckAsync(console, $"console, {detail}");
        }
    }

    /// <summary>Comes last, because the pages stay offline.</summary>
    public async Task CheckOfflineAsync()
    {
        await attendee.Context.SetOfflineAsync(true);
        await console.Context.SetOfflineAsync(true);
        await Expect(attendee.Locator("dialog.away")).ToBeVisibleAsync();
        await CheckAsync(attendee, "shop, offline");
        await Expect(console.Locator("[data-part=link]")).ToHaveAttributeAsync("data-link", "stale");
        await Expect(console.Locator(".lost")).ToBeVisibleAsync();
        await CheckAsync(console, "console, offline");
    }

    /// <summary>At 200 % a laptop's page has half its width; the attendees' are made for 320 px.</summary>
    private async Task CheckAsync(IPage page, string where)
    {
        // A page that has just reloaded itself has its text before its styles.
        await page.WaitForLoadStateAsync();
        await axe.CheckAsync(page, where);
        await Browsers.KeepAsync(page, $"state-{where.Replace(", ", "-", StringComparison.Ordinal).Replace(' ', '-')}");
        foreach (var width in page.ViewportSize!.Width < 600 ? [320] : new[] { page.ViewportSize.Width / 2, 390 })
        {
            tooWide.AddRange(await page.TooWideAsync(where, width, 450) is { } found ? [found] : []);
        }
    }
}
