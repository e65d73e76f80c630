using System.Net.Http.Json;
using System.Text.Json.Nodes;
using DemoApp.Features.Audience;
using DemoApp.Features.Shop;
using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Orders;
using DemoApp.Features.Shop.Writes;
using DemoApp.Tests.Auth;
using Xunit;

namespace DemoApp.Tests.Features.Shop;

/// <summary>Compares every field of the shop's results. The examples' values differ, so that a field from the wrong source shows.</summary>
public sealed class WholeShopTests
{
    private static CancellationToken Ct => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Shop_AfterTwoOrdersAndMoreChanges_HasEachFigureInItsField()
    {
        await using var redis = await TestdbServer.StartAsync();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        await host.GetAsync("/sites/site-b");
        await TapAsync(host, "site-a", "action=add&product=mug&quantity=2");
        await TapAsync(host, "site-a", "action=add&product=bell&quantity=3");
        var first = await TapAsync(host, "site-b", $"action=order&cart={await host.ShownVersionAsync()}");
        await TapAsync(host, "site-a", "action=add&product=camera&quantity=9");
        var second = await TapAsync(host, "site-a", $"action=order&cart={await host.ShownVersionAsync()}");
        await TapAsync(host, "site-a", "action=add&product=cactus&quantity=7");
        await TapAsync(host, "site-a", "action=add&product=lamp&quantity=4");
        await host.GetAsync("/sites/site-a");

        var shop = (await host.Client.GetFromJsonAsync<JsonObject>("/api/v1/sites/site-a/shop", Ct))!;

        Assert.Equal("""{"id":"lamp","name":"Leader Lamp","price":48}""", shop["products"]![1]!.ToJsonString());
        AssertJson(
            $$"""
            {
              "site": "site-a",
              "visits": { "total": 5, "sites": [{ "cluster": "site-a", "visits": 4 }, { "cluster": "site-b", "visits": 1 }] },
              "cart": {
                "lines": [
                  { "product": "lamp", "name": "Leader Lamp", "quantity": 4, "price": 192 },
                  { "product": "cactus", "name": "Durable Cactus", "quantity": 7, "price": 112 }],
                "quantity": 11, "total": 304
              },
              "orders": [
                { "number": "{{second.Order}}", "site": "site-a", "quantity": 9, "total": 801 },
                { "number": "{{first.Order}}", "site": "site-b", "quantity": 5, "total": 82 }],
              "writes": {
                "acknowledged": 11, "here": 11, "notHere": 0, "late": 0, "lost": 0,
                "sites": [
                  { "cluster": "site-a", "acknowledged": 10, "here": 10, "notHere": 0, "late": 0, "lost": 0, "notHereSince": null },
                  { "cluster": "site-b", "acknowledged": 1, "here": 1, "notHere": 0, "late": 0, "lost": 0, "notHereSince": null }]
              },
              "servedBy": { "cluster": "site-a", "service": "testdb", "endpoint": "127.0.0.1:{{redis.Port}}" },
              "route": "testdb",
              "cancelledOrders": [],
              "missingOrders": [],
              "lastOrder": { "number": "{{second.Order}}", "site": "site-a", "quantity": 9, "total": 801, "state": "Placed" }
            }
            """,
            shop, except: ["products", "testdbMs", "request"]);
    }

    [Fact]
    public async Task Cart_ChangedByTheApi_IsReturnedWhole()
    {
        await using var redis = await TestdbServer.StartAsync();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        await host.PostAsync("/sites/site-a/cart", ("product", "bell"), ("quantity", "3"));

        using var response = await host.Client.PostAsJsonAsync("/api/v1/sites/site-a/cart", new { product = "mug", quantity = 4 }, Ct);

        AssertJson(
            """
            {
              "lines": [
                { "product": "mug", "name": "Majority Mug", "quantity": 4, "price": 56 },
                { "product": "bell", "name": "Election Bell", "quantity": 3, "price": 54 }],
              "quantity": 7, "total": 110
            }
            """,
            (await response.Content.ReadFromJsonAsync<JsonObject>(Ct))!, except: ["request"]);
    }

    [Fact]
    public async Task Outcome_OfEachChange_NamesItsProductAndQuantity()
    {
        await using var redis = await TestdbServer.StartAsync();
        await using var host = await ShopHost.ServingAsync(redis.Port);
        await host.GetAsync("/");
        (string Form, CartOutcome Outcome)[] taps =
        [
            ($"action=order&cart={CartLog.Read([]).Version}", new("emptyCart", Done: false, "Not ordered: your cart is empty.")),
            ("action=add&product=mug", new("added", Done: true, "Majority Mug added.")),
            ("action=add&product=mug&quantity=4", new("added", Done: true, "4 × Majority Mug added.")),
            ("action=set&product=bell&quantity=99", new("set", Done: true, "Election Bell: now 99.")),
            ("action=add&product=mug&quantity=95", new("full", Done: true, "Majority Mug: 99, the most that a cart holds.")),
            ("action=remove&product=bell", new("removed", Done: true, "Election Bell removed.")),
        ];

        foreach (var (form, outcome) in taps)
        {
            Assert.Equal(outcome, await TapAsync(host, "site-a", form) with { Versions = null });
        }
    }

    [Fact]
    public void Orders_OnThePage_AreTheLatestFive_EachOnce() => Assert.Equal(
        [new("F6", "b", 7, 98), new("E5", "a", 2, 36), new("D4", "b", 3, 54), new("C3", "a", 9, 108), new("B2", "a", 1, 89)],
        Order.Latest(["F6|b|7|98", "E5|a|2|36", "F6|a|7|98", "not ours", "D4|b|3|54", "C3|a|9|108", "B2|a|1|89", "A1|b|4|56"]));

    [Fact]
    public void Visits_OfSeveralProcesses_AreAddedUpForEachSite() => Assert.Equivalent(
        new VisitsAnswer(Total: 21, [new("a", 16), new("b", 5)]),
        VisitsAnswer.From(VisitCounter.Sum([new("a|first", 3), new("b|first", 5), new("a|second", 13), new("not ours", 100)])),
        strict: true);

    [Fact]
    public void Writes_ThatAreHereLateLostAndMissing_HaveEachCountInItsField()
    {
        var start = DateTimeOffset.UnixEpoch;
        var own = new WriteRecord("a", "a", Own: true);
        // Of seven missing writes, two arrive and five are given up. Three later ones then go missing.
        foreach (var (second, writes, here) in new[] { (0, 20, 13), (10, 20, 15), (70, 20, 15), (80, 25, 17) })
        {
            own = own.Seen(new("a", "a", true, writes, here), start.AddSeconds(second), lostAfter: TimeSpan.FromMinutes(1));
        }
        var other = new WriteRecord("b", "a", Own: true).Seen(new("b", "a", true, 10, 6), start.AddSeconds(90), TimeSpan.FromMinutes(1));

        Assert.Equivalent(
            new WritesAnswer(Acknowledged: 35, Here: 23, NotHere: 7, Late: 2, Lost: 5,
            [
                new("a", Acknowledged: 25, Here: 17, NotHere: 3, Late: 2, Lost: 5, start.AddSeconds(80)),
                new("b", Acknowledged: 10, Here: 6, NotHere: 4, Late: 0, Lost: 0, start.AddSeconds(90)),
            ]),
            WritesAnswer.From(new WriteReport([own, other], lastOnly: false)), strict: true);
    }

    private static async Task<CartOutcome> TapAsync(ShopHost host, string site, string form)
    {
        using var content = new StringContent(form, null, "application/x-www-form-urlencoded");
        using var response = await host.Client.SendAsync(
            HttpMethod.Post, $"/sites/{site}/cart", content, ("Prefer", "return=representation"));
        return (await response.Content.ReadFromJsonAsync<CartOutcome>(Ct))!;
    }

    /// <param name="except">Fields with measured times, or with the whole catalogue.</param>
    private static void AssertJson(string expected, JsonObject actual, string[] except)
    {
        Assert.All(except, field => Assert.True(actual.Remove(field)));
        Assert.Equal(JsonNode.Parse(expected)!.ToJsonString(), actual.ToJsonString());
    }
}
