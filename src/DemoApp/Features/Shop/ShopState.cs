using System.Collections.Immutable;
using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Orders;
using DemoApp.Features.Shop.Writes;
using DemoApp.Redis;

namespace DemoApp.Features.Shop;

/// <summary>All one page needs from testdb, read in one round trip.</summary>
internal sealed record ShopState(SharedState Shared, Cart Cart, WriteReport Writes)
{
    /// <summary>What the attendee did last, if it was just now.</summary>
    public RecentCartChange? News { get; init; }

    /// <summary>They have just changed a cart that their browser does not let them keep.</summary>
    public bool LacksCookies { get; init; }
}

/// <summary>What all pages of one round trip show alike.</summary>
/// <param name="Route">The way it came, to the end of the request: the route may have been switched meanwhile.</param>
/// <param name="Elapsed">How long testdb took for it, as the application saw it.</param>
internal sealed record SharedState(
    ImmutableArray<SiteVisits> Visits, ImmutableArray<Order> LatestOrders, TestdbRoute Route, TimeSpan Elapsed);

internal readonly record struct SiteVisits(string Site, long Count);
