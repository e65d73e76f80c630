using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

[Collection(nameof(PagesLab))]
public sealed class SwaggerPageTests(PagesLab lab) : PagesLabTests(lab)
{
    [Fact]
    public async Task Link_InTheIntroduction_OpensItsCall_AndASecondClickLeavesItOpen()
    {
        var page = await Lab.OpenAsync("/swagger");
        var links = page.Locator(".info .description a");
        await Expect(links).ToHaveCountAsync(3);

        foreach (var link in await links.AllAsync())
        {
            var call = page.Locator((await link.GetAttributeAsync("href"))!);
            await link.ClickAsync();
            await Expect(call.GetByText("Try it out")).ToBeInViewportAsync();
            await link.ClickAsync();
            await Expect(call.GetByText("Try it out")).ToBeInViewportAsync();
        }
    }
}
