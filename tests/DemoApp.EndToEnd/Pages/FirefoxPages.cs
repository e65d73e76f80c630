using DemoApp.EndToEnd.Running;
using Xunit;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Checks a phone, a laptop and a projector in Firefox, in each state of the story, dark and light.</summary>
internal sealed class FirefoxPages(Axe axe, FirefoxPage attendee, FirefoxPage console, FirefoxPage stage)
{
    public IEnumerable<string> Findings => axe.Violations;

    public static async Task<FirefoxPages> OpenAsync(Firefox firefox, DemoProgram program) => new(
        await Axe.LoadAsync(),
        attendee: await firefox.OpenAsync($"{program.Address}", 390, 844),
        console: await firefox.OpenAsync(program.SignInLink, 1440, 900),
        stage: await firefox.OpenAsync($"{program.Address}stage", 1920, 1080));

    public async Task CheckHealthyAsync()
    {
        await attendee.SeesAsync("#served", "Serving");
        await SeesDatabaseAsync("Serving");
        await stage.SeesAsync("[data-cluster]", "200 OK");
        // The content security policy must allow the feed's connection.
        await console.SeesAsync("[data-part=link]", "live");
        await CheckAsync("1-healthy");
    }

    public async Task CheckDownAsync()
    {
        await SeesDatabaseAsync("Down");
        await attendee.ReloadAsync();
        await attendee.SeesAsync("main", "500");
        await attendee.SeesAsync("#pods-note", "of 3 ready");
        await CheckAsync("2-down");
    }

    public async Task CheckSilentAsync()
    {
        await SeesDatabaseAsync("Silent");
        await stage.SeesAsync("[data-cluster]", "504");
        await attendee.SeesAsync("main", "504");
        await CheckAsync("3-silent");
    }

    public async Task CheckFederatedAsync()
    {
        await attendee.SeesAsync("#served", "testdb-federated");
        await CheckAsync("4-federated");
    }

    private Task SeesDatabaseAsync(string state) =>
        console.SeesAsync($"[data-cluster=demo-clustera][data-database={state}]", "demo-clustera");

    private async Task CheckAsync(string moment)
    {
        foreach (var (page, who) in new[] { (attendee, "phone"), (console, "console"), (stage, "stage") })
        {
            Assert.Equal("visible", await page.ReadAsync("document.visibilityState"));
            foreach (var theme in page == stage ? ["as projected"] : new[] { "dark", "light" })
            {
                // The preference is the user's; a page that is told its theme keeps to that.
                await page.ReadAsync(theme == "light" ? "document.documentElement.dataset.theme = 'light'" : "''");
                await Until.SeenAsync(
                    $"{who}, {theme}", () => page.ReadAsync("getComputedStyle(document.documentElement).colorScheme"),
                    scheme => scheme == (theme == "dark" ? "dark" : "light"));
                await axe.CheckAsync(page, $"{who}, {moment}, {theme}", coloursOnly: theme == "light");
                if (Repository.KeepsScreenshots)
                {
                    await page.KeepAsync($"firefox-{moment}-{who}-{theme.Replace(' ', '-')}");
                }
            }
            await page.ReadAsync(page == stage ? "''" : "delete document.documentElement.dataset.theme");
            Assert.Equal("", await page.BrokenPoliciesAsync());
            Assert.False(await page.IsTooWideAsync(), $"{who}, {moment}");
        }
    }
}
