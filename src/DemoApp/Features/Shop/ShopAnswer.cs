using System.Collections.Immutable;
using System.Text.Json.Serialization;
using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Catalog;
using DemoApp.Features.Shop.Orders;
using DemoApp.Features.Shop.Writes;
using DemoApp.Redis;

namespace DemoApp.Features.Shop;

/// <summary>The page as JSON.</summary>
internal sealed record ShopAnswer(
    string Site, VisitsAnswer Visits, CartAnswer Cart, ImmutableArray<Order> Orders, WritesAnswer Writes, ServedBy ServedBy, string Route,
    double TestdbMs, ImmutableArray<string> CancelledOrders)
{
    public ImmutableArray<ProductAnswer> Products { get; } =
        [.. Catalogue.Products.Select(product => new ProductAnswer(product.Id, product.Name, product.Price))];

    public static ShopAnswer From(TestdbSite site, ShopState state) => new(
        site.Config.Name,
        VisitsAnswer.From(state.Visits),
        CartAnswer.From(state.Cart),
        state.LatestOrders,
        WritesAnswer.From(state.Writes),
        new(state.Route.Cluster, state.Route.Service, state.Route.Endpoint),
        state.Route.Service,
        Math.Round(state.Elapsed.TotalMilliseconds, 2),
        state.CancelledOrders);
}

internal sealed record ProductAnswer(string Id, string Name, int Price);

internal sealed record VisitsAnswer(long Total, ImmutableArray<SiteVisitsAnswer> Sites)
{
    public static VisitsAnswer From(ImmutableArray<SiteVisits> visits) =>
        new(visits.Sum(site => site.Count), [.. visits.Select(site => new SiteVisitsAnswer(site.Site, site.Count))]);
}

internal sealed record SiteVisitsAnswer(string Cluster, long Visits);

internal sealed record ServedBy(string Cluster, string Service, string Endpoint);

internal sealed record CartAnswer(ImmutableArray<CartLineAnswer> Lines, int Quantity, int Total)
{
    public static CartAnswer From(Cart cart) => new(
        [.. cart.Lines.Select(line => new CartLineAnswer(line.Product.Id, line.Product.Name, line.Quantity, line.Price))],
        cart.Quantity, cart.Total);
}

internal sealed record CartLineAnswer(string Product, string Name, int Quantity, int Price);

/// <summary>What became of the caller's acknowledged writes in the database that answered; all 0 for a caller without cookies.</summary>
internal sealed record WritesAnswer(
    long Acknowledged, long Here, long NotHere, long Late, long Lost, ImmutableArray<SiteWritesAnswer> Sites)
{
    public static WritesAnswer From(WriteReport report) => new(
        report.Writes, report.Here, report.NotHere, report.Late, report.Lost,
        [.. report.Sites.Select(s => new SiteWritesAnswer(s.MadeAt, s.Writes, s.Here, s.Missing - s.Lost, s.Late, s.Lost, s.Since))]);
}

/// <param name="NotHereSince">Null when none is awaited.</param>
internal sealed record SiteWritesAnswer(
    string Cluster, long Acknowledged, long Here, long NotHere, long Late, long Lost, DateTimeOffset? NotHereSince);

/// <param name="Product">The id of the product.</param>
/// <param name="Quantity">How many to add, from 1 to 99. The default is 1.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record CartRequest(string? Product, int? Quantity = 1);
