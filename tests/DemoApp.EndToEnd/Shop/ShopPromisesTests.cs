using System.Text.Json.Nodes;
using DemoApp.EndToEnd.Running;
using StackExchange.Redis;
using Xunit;

namespace DemoApp.EndToEnd.Shop;

/// <summary>
/// Checks the shop as Jepsen would: seeded attendees use both sites while a nemesis breaks the lab, and their history is checked against
/// the promises. SHOP_SEEDS names other seeds, such as "1-300". A seed fixes the choices, but not their timing.
/// </summary>
[StartsEarly(Minutes = 2)]
[FullTier("Each seed plays faults in real time, and does not fix their timing.")]
public sealed class ShopPromisesTests
{
    private static readonly (string Id, int Price)[] Products = [("mug", 14), ("lamp", 48), ("clock", 54), ("camera", 89)];

    [Fact]
    public async Task Attendees_ThroughEveryFault_GetWhatTheShopPromises()
    {
        var range = (Environment.GetEnvironmentVariable("SHOP_SEEDS") ?? $"1-{Nemesis.Plays}").Split('-');
        await using var lab = await DemoProgram.Launch("0.02", "--Audience:Refresh=1").WhenHealthyAsync();
        await using var browsers = await Browsers.StartAsync();
        var failures = new List<History>();
        for (var seed = int.Parse(range[0], null); seed <= int.Parse(range[^1], null); seed++)
        {
            var history = await RunAsync(lab, browsers, seed);
            TestContext.Current.SendDiagnosticMessage($"seed {seed}: {history.Count} events, {(history.IsValid ? "valid" : "invalid")}");
            if (!history.IsValid)
            {
                await File.WriteAllTextAsync(Repository.Output("shop", $"seed-{seed}.txt"), $"{history}", TestContext.Current.CancellationToken);
                failures.Add(history);
            }
        }
        Assert.True(failures.Count == 0, $"{failures.Count} seeds failed; test-output/shop has them all. The first:\n{failures.FirstOrDefault()}");
    }

    private static async Task<History> RunAsync(DemoProgram lab, Browsers browsers, int seed)
    {
        var (random, history) = (new Random(seed), new History(seed));
        var began = DateTimeOffset.UtcNow.ToUnixTimeMilliseconds();
        Shopper[] shoppers =
        [
            .. Products.Select(product => new Buyer(product.Id, product.Price, lab.Address, new(random.Next()), history)),
            .. Enumerable.Range(1, 3).Select(n => new Editor($"editor {n}", lab.Address, new(random.Next()), history)),
        ];
        var nemesis = new Nemesis(lab, random, history);
        var browser = Nemesis.OnlyCutsLinks(seed) ? await BrowserShopper.OpenAsync(browsers, lab.Address, new(seed), history) : null;
        using var stop = new CancellationTokenSource();
        var shopping = Task.WhenAll(shoppers.Select(shopper => shopper.RunAsync(stop.Token)));
        var browsing = browser?.RunAsync(stop.Token) ?? Task.CompletedTask;
        try
        {
            await nemesis.PlayAsync(seed);
            await nemesis.HealAsync();
        }
        finally
        {
            await stop.CancelAsync();
        }
        await Task.WhenAll(shopping, browsing);

        if (browser is not null)
        {
            await browser.CheckEndAsync();
        }
        await CheckEndAsync(lab, shoppers, began, history);
        Array.ForEach(shoppers, shopper => shopper.Dispose());
        return history;
    }

    private static async Task CheckEndAsync(DemoProgram lab, Shopper[] shoppers, long began, History history)
    {
        await using var first = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{lab.TestdbPorts[0]}");
        await using var second = await ConnectionMultiplexer.ConnectAsync($"127.0.0.1:{lab.TestdbPorts[1]}");

        // A page repairs the list of orders in the background, so the list counts once a round of pages has left it as it was.
        string[] listed = [], before;
        JsonNode[] pages = [];
        await Until.SeenAsync("a list of orders that stays", async () =>
        {
            await ConvergeAsync(first.GetDatabase(), second.GetDatabase());
            pages = await Task.WhenAll(shoppers.Select(LookAtBothSitesAsync));
            await Task.Delay(300);
            await ConvergeAsync(first.GetDatabase(), second.GetDatabase());
            (before, listed) = (listed, (await first.GetDatabase().SortedSetRangeByScoreAsync("shop:orders", began)).ToStringArray()!);
            return listed.SequenceEqual(before);
        }, stays => stays);

        // A member is NUMBER|SITE|QUANTITY|TOTAL, and the same order from two sites is one.
        var orders = listed.Select(member => member.Split('|')).DistinctBy(order => (order[0], order[3]))
            .Select(order => (int.Parse(order[2], null), int.Parse(order[3], null))).ToArray();
        history.Add(Nemesis.Name, $"the orders are {string.Join(' ', listed)}");
        foreach (var (shopper, page) in shoppers.Zip(pages))
        {
            shopper.CheckEnd(page, orders);
        }
        await CheckAndDeleteKeysAsync(first, history);
    }

    private static async Task<JsonNode> LookAtBothSitesAsync(Shopper shopper)
    {
        var pages = await Until.SeenAsync(
            "the same cart at both sites",
            async () => (First: await shopper.LookAsync(Nemesis.Sites[0]), Second: await shopper.LookAsync(Nemesis.Sites[1])),
            both => both is ({ } a, { } b) && JsonNode.DeepEquals(a["cart"], b["cart"]));
        return pages.First!;
    }

    /// <summary>Links keep the order of writes, so a database that has the other's latest write has all.</summary>
    private static async Task ConvergeAsync(IDatabase first, IDatabase second)
    {
        foreach (var (from, to) in new[] { (first, second), (second, first) })
        {
            var token = Guid.NewGuid().ToString();
            await from.StringSetAsync(token, "", TimeSpan.FromMinutes(2));
            await Until.SeenAsync("replication", () => to.KeyExistsAsync(token), exists => exists);
        }
    }

    /// <summary>Deleting makes the next seed independent of this one.</summary>
    private static async Task CheckAndDeleteKeysAsync(ConnectionMultiplexer testdb, History history)
    {
        await foreach (var key in testdb.GetServers()[0].KeysAsync(pattern: "shop:*"))
        {
            var kind = string.Join(':', $"{key}".Split(':').Take(2));
            history.Check(await testdb.GetDatabase().KeyTimeToLiveAsync(key) is not null, Promise.EveryKeyExpires, kind, $"{key} has no expiry");
            await testdb.GetDatabase().KeyDeleteAsync(key);
        }
    }
}
