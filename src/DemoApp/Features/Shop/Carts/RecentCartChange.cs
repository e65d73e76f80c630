namespace DemoApp.Features.Shop.Carts;

/// <summary>
/// The latest change to a cart, which the page confirms for a short time. It comes from the cart in testdb, so the confirmation needs no
/// script and works on any replica.
/// </summary>
/// <param name="Product">The index in the catalogue; -1 for an order.</param>
/// <param name="Quantity">The number added, or else the new quantity; 0 means removed.</param>
/// <param name="Order">Its number; null for another change, and for an order that was not placed.</param>
internal sealed record RecentCartChange(CartEntryKind Kind, int Product, int Quantity, string? Order)
{
    private const long ChangeMilliseconds = 10_000;

    /// <summary>An order is marked for longer, because the attendee has to find it in the list.</summary>
    private const long OrderMilliseconds = 60_000;

    public static RecentCartChange NotOrdered { get; } = new(CartEntryKind.Order, -1, 0, null);

    public static RecentCartChange? Of(CartLog log, string cartId, DateTimeOffset now)
    {
        if (log.Newest is not { } newest)
        {
            return null;
        }
        var isOrder = newest.Kind == CartEntryKind.Order;
        var age = now.ToUnixTimeMilliseconds() - newest.At;
        if (age > (isOrder ? OrderMilliseconds : ChangeMilliseconds))
        {
            return null;
        }
        if (!isOrder)
        {
            return new(newest.Kind, newest.Product, newest.Quantity, null);
        }
        // A cancelled order has a notice of its own.
        return log.CancelledOrders.Contains(newest) ? null : new(newest.Kind, -1, 0, Orders.Order.NumberOf(cartId, newest.Request));
    }
}
