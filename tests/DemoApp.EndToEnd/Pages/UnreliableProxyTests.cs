using DemoApp.EndToEnd.Running;
using Microsoft.Playwright;
using Xunit;
using static Microsoft.Playwright.Assertions;

namespace DemoApp.EndToEnd.Pages;

/// <summary>Whatever a proxy has done, untouched pages show the true state once it delivers their files again.</summary>
public sealed class UnreliableProxyTests
{
    public static TheoryData<int> ProxySeeds => [.. Enumerable.Range(0, Seeds.Count(few: 1, many: 3, "PROXY_SEEDS"))];

    [Theory]
    [MemberData(nameof(ProxySeeds))]
    public async Task Outage_DuringARollingUpdate_LeavesNoPageBehind(int seed)
    {
        await using var lab = await DemoProgram.StartAsync("0.2", "--Audience:Refresh=2");
        await using var proxy = new UnreliableProxy(lab.Address, seed);
        await proxy.StartAsync();
        await using var browsers = await Browsers.StartAsync();
        IPage[] phones = [await OpenAsync("/", ServiceWorkerPolicy.Allow), await OpenAsync("/")];
        await Until.TrueAsync("the service worker", () => phones[0].EvaluateAsync<bool>("navigator.serviceWorker.controller !== null"));
        var console = await OpenAsync("/admin/sign-in");
        await console.GetByLabel("Passcode").FillAsync(DemoProgram.Passcode);

        // Each tap reaches the shop, but its reply is lost until the outage has begun.
        foreach (var phone in phones)
        {
            await phone.EvaluateAsync("""
                () => {
                  const real = fetch;
                  window.fetch = (url, how) => real(url, how).then((reply) => (how?.body ? Promise.reject() : reply));
                }
                """);
            await phone.GetByRole(AriaRole.Button, new() { Name = "Add Leader Lamp" }).ClickAsync();
            await phone.GetByRole(AriaRole.Button, new() { Name = "Add Eventual Clock" }).ClickAsync();
        }

        proxy.IsUpdating = true;
        await console.Keyboard.PressAsync("Enter");
        var stage = await OpenAsync("/stage");
        await lab.DoAsync("""{"kind":"break","clusters":["demo-clustera"]}""");
        proxy.IsUpdating = false;

        foreach (var phone in phones)
        {
            await Expect(phone.Locator(".live h1")).ToContainTextAsync("504");
        }
        await Expect(stage.Locator("#headline")).ToHaveTextAsync("The pods are back. The database is not.");
        await Expect(console.FrameLocator("iframe").Locator(".live h1")).ToContainTextAsync("504");
        Assert.Equal(504, (await phones[0].GotoAsync(proxy.Address))!.Status);
        await Expect(phones[0].Locator(".live h1")).ToContainTextAsync("504");

        var loads = 0;
        Array.ForEach(phones, phone => phone.Load += (_, _) => Interlocked.Increment(ref loads));
        await AssertBlamesOnlyAsync(phones, "The demo's server is not responding", isBroken => proxy.HasBackend = !isBroken);
        await AssertBlamesOnlyAsync(phones, "A sign-in page responded instead of the demo", isBroken => proxy.IsSignInExpired = isBroken);

        await Browsers.PressAsync(console, "Fail over to demo-clusterb");
        foreach (var phone in phones)
        {
            await Expect(phone.Locator(".live #state")).ToHaveTextAsync("Serving");
            await Expect(phone.GetByLabel("Quantity of Eventual Clock")).ToHaveValueAsync("1");
            await Expect(phone.GetByLabel("Quantity of Leader Lamp")).ToHaveValueAsync("1");
        }
        await Expect(stage.Locator("#head")).ToContainTextAsync("its shop works");
        Assert.Equal(["dropped", "no backend", "other version", "replaced"], proxy.Faults.Distinct().Order());
        // Each phone loads the shop, and one may still have had a reload pending from the update.
        Assert.InRange(loads, phones.Length, phones.Length + 1);

        proxy.IsSignInExpired = true;
        await phones[0].GetByRole(AriaRole.Link, new() { Name = "Open the sign-in page" }).ClickAsync();
        await Expect(phones[0]).ToHaveTitleAsync(UnreliableProxy.Title);

        Task<IPage> OpenAsync(string path, ServiceWorkerPolicy worker = ServiceWorkerPolicy.Block) => browsers.OpenAsync(
            proxy.Address + path,
            how: new()
            {
                HttpCredentials = new() { Username = "room", Password = "door" },
                ReducedMotion = ReducedMotion.Reduce,
                ServiceWorkers = worker,
            });
    }

    /// <summary>The first headline that each phone shows must be the right one, and it must go with the fault.</summary>
    private static async Task AssertBlamesOnlyAsync(IPage[] phones, string headline, Action<bool> setFault)
    {
        var headlines = phones.Select(phone => phone.Locator(".away[open] h1")).ToArray();
        setFault(true);
        Assert.All(await Task.WhenAll(headlines.Select(first => first.InnerTextAsync())), shown => Assert.Equal(headline, shown));
        setFault(false);
        await Task.WhenAll(headlines.Select(shown => Expect(shown).ToHaveCountAsync(0)));
    }
}
