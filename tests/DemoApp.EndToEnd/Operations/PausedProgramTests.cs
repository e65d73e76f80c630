using DemoApp.EndToEnd.Running;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Operations;

[Collection(Labs.Process)]
public sealed class PausedProgramTests(ProcessLab shared) : SharedLabTests(shared)
{
    [Fact]
    public async Task Console_ProgramGone_SaysHowOldItsWordIsAndComesBack()
    {
        var browsers = await BrowsersAsync();
        var page = await browsers.OpenAsync($"{Lab.Address}admin");
        await Expect(page.Locator("[data-part=link]")).ToHaveAttributeAsync("data-link", "live");

        Lab.Process.Signal(Signals.Stop);
        try
        {
            await Expect(page.Locator("[data-part=link]")).ToHaveAttributeAsync("data-link", "stale");
            await page.DatabaseIsAsync("Unknown");
            await Browsers.KeepAsync(page, "stale-console");
        }
        finally
        {
            Lab.Process.Signal(Signals.Continue);
        }

        await Expect(page.Locator("[data-part=link]")).ToHaveAttributeAsync("data-link", "live");
        await page.DatabaseIsAsync("Serving");
    }
}
