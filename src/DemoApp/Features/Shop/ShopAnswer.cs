using System.Collections.Immutable;
using System.Text.Json.Serialization;
using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Catalog;
using DemoApp.Features.Shop.Orders;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Errors;
using DemoApp.Redis;

namespace DemoApp.Features.Shop;

/// <summary>The page as JSON.</summary>
/// <param name="Site">The shop's cluster.</param>
/// <param name="Visits">The page views, as the database that replied has counted them.</param>
/// <param name="Cart">The caller's cart, which is empty without a cookie.</param>
/// <param name="Orders">The latest orders of all attendees.</param>
/// <param name="ServedBy">The address that the shop connected to. For the cluster whose database replied, read request.repliedBy.</param>
/// <param name="Route">The same as servedBy.service.</param>
/// <param name="TestdbMs">The round trip of the attempt that succeeded, in milliseconds.</param>
/// <param name="CancelledOrders">The numbers of the caller's orders that were cancelled since their last order.</param>
/// <param name="MissingOrders">The numbers of the caller's confirmed orders that the database lacks. They may still arrive.</param>
/// <param name="LastOrder">The caller's last order. It is null if they have none.</param>
internal sealed record ShopAnswer(
    string Site, VisitsAnswer Visits, CartAnswer Cart, ImmutableArray<Order> Orders, WritesAnswer Writes, ServedBy ServedBy, string Route,
    double TestdbMs, ImmutableArray<string> CancelledOrders, ImmutableArray<string> MissingOrders, OwnOrder? LastOrder,
    RequestFacts Request)
{
    /// <summary>The catalogue.</summary>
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
        state.OwnOrders.Cancelled,
        [.. state.OwnOrders.Missing.Select(order => order.Number)],
        state.OwnOrders.Last,
        state.Request);
}

/// <param name="Id">The id with which it is added to a cart.</param>
/// <param name="Name">Its name for people.</param>
/// <param name="Price">The price of one, in dollars.</param>
internal sealed record ProductAnswer(string Id, string Name, int Price);

/// <param name="Total">The page views of all shops.</param>
/// <param name="Sites">The page views of each shop.</param>
internal sealed record VisitsAnswer(long Total, ImmutableArray<SiteVisitsAnswer> Sites)
{
    public static VisitsAnswer From(ImmutableArray<SiteVisits> visits) =>
        new(visits.Sum(site => site.Count), [.. visits.Select(site => new SiteVisitsAnswer(site.Site, site.Count))]);
}

/// <param name="Cluster">The shop's cluster.</param>
/// <param name="Visits">Its page views.</param>
internal sealed record SiteVisitsAnswer(string Cluster, long Visits);

/// <param name="Cluster">The cluster of that address. A federated Service is in the shop's own cluster, wherever it leads.</param>
/// <param name="Service">The route: testdb, testdb-federated or group.</param>
/// <param name="Endpoint">The host and port that the shop connected to.</param>
internal sealed record ServedBy(string Cluster, string Service, string Endpoint);

/// <param name="Lines">One line for each product in the cart.</param>
/// <param name="Quantity">The number of all items.</param>
/// <param name="Total">The price of all items, in dollars.</param>
internal sealed record CartAnswer(ImmutableArray<CartLineAnswer> Lines, int Quantity, int Total)
{
    /// <summary>What happened to the request that changed the cart. It is absent in the shop's JSON, which has its own.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RequestFacts? Request { get; init; }

    public static CartAnswer From(Cart cart) => new(
        [.. cart.Lines.Select(line => new CartLineAnswer(line.Product.Id, line.Product.Name, line.Quantity, line.Price))],
        cart.Quantity, cart.Total);
}

/// <param name="Product">The product's id.</param>
/// <param name="Name">The product's name.</param>
/// <param name="Quantity">How many of it are in the cart.</param>
/// <param name="Price">The price of all of them, in dollars.</param>
internal sealed record CartLineAnswer(string Product, string Name, int Quantity, int Price);

/// <summary>What became of the caller's acknowledged writes in the database that answered; all 0 for a caller without cookies.</summary>
/// <param name="Acknowledged">How many writes the shop has confirmed.</param>
/// <param name="Here">How many of them the database has.</param>
/// <param name="NotHere">How many are missing, and may still arrive.</param>
/// <param name="Late">How many were missing, and then arrived.</param>
/// <param name="Lost">How many are no longer expected.</param>
/// <param name="Sites">The same for each shop that the caller has used.</param>
internal sealed record WritesAnswer(
    long Acknowledged, long Here, long NotHere, long Late, long Lost, ImmutableArray<SiteWritesAnswer> Sites)
{
    public static WritesAnswer From(WriteReport report) => new(
        report.Writes, report.Here, report.NotHere, report.Late, report.Lost,
        [.. report.Sites.Select(s => new SiteWritesAnswer(s.MadeAt, s.Writes, s.Here, s.Missing - s.Lost, s.Late, s.Lost, s.Since))]);
}

/// <param name="Cluster">The cluster whose shop took the writes.</param>
/// <param name="Acknowledged">How many writes the shop has confirmed.</param>
/// <param name="Here">How many of them the database has.</param>
/// <param name="NotHere">How many are missing, and may still arrive.</param>
/// <param name="Late">How many were missing, and then arrived.</param>
/// <param name="Lost">How many are no longer expected.</param>
/// <param name="NotHereSince">Null when none is awaited.</param>
internal sealed record SiteWritesAnswer(
    string Cluster, long Acknowledged, long Here, long NotHere, long Late, long Lost, DateTimeOffset? NotHereSince);

/// <param name="Product">The id of the product.</param>
/// <param name="Quantity">How many to add, from 1 to 99. The default is 1.</param>
[JsonUnmappedMemberHandling(JsonUnmappedMemberHandling.Disallow)]
internal sealed record CartRequest(string? Product, int? Quantity = 1);
