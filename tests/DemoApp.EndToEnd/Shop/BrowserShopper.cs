using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;

namespace DemoApp.EndToEnd.Shop;

/// <summary>
/// Shops in Chromium with a tab at each site, and checks what the open pages show. It never reloads, so the pages have to keep themselves
/// true. It expects every request to succeed, which holds while links are cut.
/// </summary>
internal sealed class BrowserShopper(IPage[] tabs, Random random, History history)
{
    private const string Name = "browser";

    private const string ReadPage = """
        () => [
          document.querySelector('#writes summary')?.textContent ?? '',
          ...Array.from(document.querySelectorAll('#cart li'), (line) => `${line.querySelector('.quantity').value} ${line.querySelector('.line-name').textContent}`),
        ]
        """;

    private const string IsOutboxEmpty =
        "() => Object.entries(localStorage).every(([key, tap]) => !key.startsWith('outbox:') || JSON.parse(tap).endedAt)";

    private static readonly string[] Products = ["Failover Umbrella", "Append-Only Notebook", "Election Bell"];

    private readonly int[] quantities = new int[Products.Length];

    public static async Task<BrowserShopper> OpenAsync(Browsers browsers, Uri address, Random random, History history)
    {
        var first = await browsers.OpenAsync($"{address}sites/{Nemesis.Sites[0]}");
        var second = await first.Context.NewPageAsync();
        await second.GotoAsync($"{address}sites/{Nemesis.Sites[1]}");
        var shopper = new BrowserShopper([first, second], random, history);
        for (var product = 0; product < Products.Length; product++)
        {
            await shopper.AddAsync(first, product);
        }
        return shopper;
    }

    public async Task RunAsync(CancellationToken stop)
    {
        while (!stop.IsCancellationRequested)
        {
            var (tab, product) = (tabs[random.Next(tabs.Length)], random.Next(Products.Length));
            var line = tab.Locator("#cart li", new() { HasText = Products[product] });
            if (quantities[product] == 0 || await line.CountAsync() == 0 || random.Next(3) == 0)
            {
                await AddAsync(tab, product);
            }
            else if (random.Next(2) == 0)
            {
                quantities[product] = random.Next(10, 50);
                await line.Locator(".quantity").FillAsync($"{quantities[product]}");
                await PressAsync(tab, line.GetByText("Update"), $"sets {Products[product]} to {quantities[product]}");
            }
            else
            {
                quantities[product] = 0;
                await PressAsync(tab, line.GetByText("Remove"), $"double-clicks Remove {Products[product]}", clicks: 2);
            }
        }
    }

    /// <summary>Once the links are back, both tabs have to say that all writes are here, beside the cart that the clicks asked for.</summary>
    public async Task CheckEndAsync()
    {
        var expected = string.Join(", ", quantities.Zip(Products).Where(line => line.First > 0).Select(line => $"{line.First} {line.Second}"));
        foreach (var tab in tabs)
        {
            // A refresh begins when the one before has been shown, so after two the page is newer than the last click.
            await tab.WaitForRequestAsync(tab.Url);
            await tab.WaitForRequestAsync(tab.Url);
            var page = await Until.SeenAsync(
                "all writes on the open page", () => tab.EvaluateAsync<string[]>(ReadPage), texts => texts[0].StartsWith("All", StringComparison.Ordinal));
            var shown = string.Join(", ", page.Skip(1));
            history.Check(shown == expected, Promise.WritesHereAreInTheCart, Name, $"{tab.Url} shows [{shown}], not [{expected}]");
        }
        await tabs[0].Context.CloseAsync();
    }

    private Task AddAsync(IPage tab, int product)
    {
        quantities[product]++;
        return PressAsync(tab, tab.GetByRole(AriaRole.Button, new() { Name = $"Add {Products[product]}" }), $"adds {Products[product]}");
    }

    /// <summary>The page drops a click that comes too soon after a change. As a person would, the shopper then presses again.</summary>
    private async Task PressAsync(IPage tab, ILocator button, string what, int clicks = 1)
    {
        history.Add(Name, $"{what} at {tab.Url}");
        await tab.EvaluateAsync("window.isSent = false; addEventListener('submit', () => { window.isSent = true; }, { once: true })");
        await Until.SeenAsync("a click that counts", async () =>
        {
            await button.ClickAsync();
            return await tab.EvaluateAsync<bool>("window.isSent");
        }, isSent => isSent);
        await tab.WaitForFunctionAsync(IsOutboxEmpty);
        if (clicks == 2)
        {
            await tab.Mouse.DownAsync(new() { ClickCount = 2 });
            await tab.Mouse.UpAsync(new() { ClickCount = 2 });
        }
    }
}
