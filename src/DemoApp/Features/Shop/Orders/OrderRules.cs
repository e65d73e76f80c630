using DemoApp.Features.Shop.Carts;

namespace DemoApp.Features.Shop.Orders;

/// <summary>Decides what an order form does to a cart, and what its sender is told. <see cref="Checkout"/> does the I/O.</summary>
internal static class OrderRules
{
    /// <summary>Returns the entry to store, if there is one. A repeat stores its order again, to complete a partial write.</summary>
    /// <param name="version">The <see cref="CartLog.Version"/> that the page showed.</param>
    public static CartEntry? Prepare(CartLog log, string version, string site, long at)
    {
        var id = CartEntry.IdOfOrder(version);
        if (log.Contains(id))
        {
            return log.PlacedOrders.FirstOrDefault(placed => placed.Id == id);
        }
        return version == log.Version && log.Cart.Quantity > 0 ? CartEntry.ForOrder(version, log, site, at) : null;
    }

    /// <param name="before">The cart that <see cref="Prepare"/> saw.</param>
    /// <param name="after">The cart after its entry was stored. Without an entry, it is the same cart.</param>
    public static CartOutcome Judge(CartLog before, CartLog after, string cartId, string version)
    {
        var id = CartEntry.IdOfOrder(version);
        if (!after.Contains(id))
        {
            return version == after.Version ? CartOutcome.EmptyCart : CartOutcome.CartChanged;
        }
        var placed = after.PlacedOrders.FirstOrDefault(order => order.Id == id);
        if (placed is null && (after.Cancellations.Contains(version) || after.CancelledOrders.Any(order => order.Id == id)))
        {
            return CartOutcome.Cancelled;
        }
        // Of the compacted orders, only the last one is still known to count.
        placed ??= after.LastOrder?.Id == id ? after.LastOrder : null;
        var isRefilled = before.Contains(id) && after.Cart.Quantity > 0;
        return placed is null || isRefilled ? CartOutcome.AlreadyOrdered : CartOutcome.Ordered(Order.From(cartId, placed));
    }
}
