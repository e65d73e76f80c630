using System.Net.Http.Json;
using System.Text.Json.Nodes;

namespace DemoApp.EndToEnd.Shop;

/// <summary>
/// Adds through the API and sets quantities by the form, one request at a time, and resends whole batches. It never orders, so every page
/// can be checked.
/// </summary>
internal sealed class Editor(string name, Uri address, Random random, History history) : Shopper(name, address, random, history)
{
    private static readonly string[] Products = ["teapot", "metronome", "bookends"];

    private readonly List<Change> changes = [];

    public override void CheckEnd(JsonNode page, IReadOnlyList<(int Quantity, int Total)> orders) => Check(page);

    protected override async Task ActAsync()
    {
        switch (Random.Next(20))
        {
            case < 11 when changes.Count < 100:
                // The first product is only added to, so nothing hides a change that is lost or doubled.
                var product = Random.Next(Products.Length);
                changes.Add(new($"key-{changes.Count}", Products[product], product > 0 && Random.Next(4) == 0 ? Random.Next(4) : null));
                changes[^1].IsCertain = await SendAsync(changes[^1], Site);
                break;
            case 11:
                var site = AnySite();
                foreach (var change in changes.Skip(Random.Next(changes.Count)).Take(20))
                {
                    if (!await SendAsync(change, site))
                    {
                        break;
                    }
                }
                break;
            default:
                if (await LookAsync(Site) is { } page)
                {
                    Check(page);
                }
                break;
        }
    }

    private void Check(JsonNode page)
    {
        // A page that admits to missing writes promises nothing about them.
        if (!SaysAllAreHere(page))
        {
            return;
        }
        foreach (var product in Products)
        {
            var (quantity, (min, max)) = (QuantityOf(page, product), Bounds(product));
            var seen = $"{quantity} × {product} in the cart, and {min} to {max} expected";
            History.Check(quantity >= min, Promise.WritesHereAreInTheCart, Name, seen);
            History.Check(quantity <= max, Promise.RepeatedKeyChangesNothing, Name, seen);
        }
    }

    /// <summary>A change whose first request failed may take effect at any later time, or never.</summary>
    private (int Min, int Max) Bounds(string product)
    {
        var own = changes.FindAll(change => change.Product == product);
        var certain = own.Where(change => change.IsCertain).Aggregate(0, (quantity, change) => change.SetTo ?? quantity + 1);
        var uncertain = own.FindAll(change => !change.IsCertain);
        if (uncertain.Exists(change => change.SetTo is not null))
        {
            return (0, own.Max(change => change.SetTo ?? 0) + own.Count(change => change.SetTo is null));
        }
        return (certain, certain + uncertain.Count);
    }

    private async Task<bool> SendAsync(Change change, string site)
    {
        if (change.SetTo is { } quantity)
        {
            return await PostAsync(site, $"action=set&product={change.Product}&quantity={quantity}&request={change.Key}");
        }
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/api/v1/sites/{site}/cart");
        request.Headers.Add("Idempotency-Key", change.Key);
        request.Content = JsonContent.Create(new { product = change.Product });
        return await SendAsync(request, $"{change.Key}: add {change.Product} at {site}") is not null;
    }

    /// <param name="SetTo">Null for the addition of one.</param>
    private sealed record Change(string Key, string Product, int? SetTo)
    {
        public bool IsCertain { get; set; }
    }
}
