using DemoApp.Features.Shop.Orders;

namespace DemoApp.Features.Shop.Carts;

/// <summary>
/// The newest change of a cart while it is news. It is read from the cart itself, so the page says what testdb has, and says it without
/// script and whichever replica answers.
/// </summary>
/// <param name="Product">Place in the catalogue; -1 for an order.</param>
/// <param name="Quantity">Of an addition: so many more. Else the new quantity; 0: removed.</param>
/// <param name="Order">Its number; null for another change.</param>
internal sealed record RecentCartChange(CartEntryKind Kind, int Product, int Quantity, string? Order)
{
    private const long ChangeMilliseconds = 10_000;

    /// <summary>Longer: one looks for it among the orders of the others.</summary>
    private const long OrderMilliseconds = 60_000;

    public static RecentCartChange? Of(CartLog log, string cartId, DateTimeOffset now)
    {
        if (log.Newest is not { } newest)
        {
            return null;
        }
        var isOrder = newest.Kind == CartEntryKind.Order;
        var age = now.ToUnixTimeMilliseconds() - newest.At;
        return age > (isOrder ? OrderMilliseconds : ChangeMilliseconds) ? null
            : new(newest.Kind, newest.Product, newest.Quantity, isOrder ? Orders.Order.NumberOf(cartId, log.RequestOf(newest)) : null);
    }
}
