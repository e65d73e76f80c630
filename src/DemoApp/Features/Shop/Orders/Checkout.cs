using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Writes;
using DemoApp.Redis;
using StackExchange.Redis;

namespace DemoApp.Features.Shop.Orders;

/// <param name="IsWritten">Whether the order was stored, for the first time or again.</param>
/// <param name="ChangedTo">The cart's version, if that cart was not ordered because the page showed another.</param>
internal readonly record struct CheckoutResult(CartOutcome Outcome, bool IsWritten = false, string? ChangedTo = null);

/// <summary>
/// Orders the cart that the page showed, or nothing. It needs no lock: orders of the same cart are one order, and of two different ones
/// that sell the same item, <see cref="CartReplay"/> cancels the later.
/// </summary>
internal sealed class Checkout(CartMaintenance maintenance, TimeProvider time)
{
    /// <param name="version">The <see cref="CartLog.Version"/> that the page showed.</param>
    public async Task<CheckoutResult> PlaceAsync(TestdbSite site, AttendeeWrite write, string version, CancellationToken cancellationToken)
    {
        var fields = await site.CallAsync((database, _) => database.HashGetAllAsync(write.CartKey), isOrder: true, cancellationToken);
        var log = CartLog.Read(fields);
        write.Session.Observe(log);

        var id = CartEntry.IdOfOrder(version);
        var order = log.PlacedOrders.FirstOrDefault(placed => placed.Id == id);
        var isRepeat = log.Contains(id);
        if (order is null)
        {
            if (isRepeat)
            {
                return Judge(log, write.Id, version, isRepeat);
            }
            if (version != log.Version)
            {
                return new(CartOutcome.CartChanged, ChangedTo: log.Version);
            }
            if (log.Cart.Quantity == 0)
            {
                return new(CartOutcome.EmptyCart);
            }
            order = CartEntry.ForOrder(version, log, site.Config.Name, write.Session.NextTime(time.GetUtcNow()));
        }

        // The order is decided outside of the pipeline, so every attempt writes the same.
        fields = await site.CallAsync((database, _) => WriteAsync(database, write, order), isOrder: true, cancellationToken);
        write.History.AddChange(new(write.Number, order.At));
        log = CartLog.Read(fields);
        maintenance.AfterRead(site, write, log);
        return Judge(log, write.Id, version, isRepeat) with { IsWritten = true };
    }

    /// <param name="log">The cart, which contains the order.</param>
    private static CheckoutResult Judge(CartLog log, string cartId, string version, bool isRepeat)
    {
        if (log.Cancellations.Contains(version))
        {
            return new(CartOutcome.Cancelled);
        }
        return isRepeat && log.Cart.Quantity > 0
            ? new(CartOutcome.AlreadyOrdered, ChangedTo: log.Version)
            : new(CartOutcome.Ordered(Order.NumberOf(cartId, version)));
    }

    private static async Task<HashEntry[]> WriteAsync(IDatabase database, AttendeeWrite write, CartEntry order)
    {
        var batch = database.CreateBatch();
        var sold = batch.HashSetAsync(write.CartKey, order.Field.Name, order.Field.Value, When.NotExists);
        var expiry = batch.KeyExpireAsync(write.CartKey, ShopKeys.Life);
        var listed = OrderList.AddAsync(batch, write.Id, order);
        var marked = WriteMarks.AddAsync(batch, write);
        var cart = batch.HashGetAllAsync(write.CartKey);
        batch.Execute();

        await Task.WhenAll(sold, expiry, listed, marked, cart);
        return await cart;
    }
}
