using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Writes;
using StackExchange.Redis;

namespace DemoApp.Features.Shop.Orders;

/// <summary>
/// Places one order: it reads the cart, and sells what it read. The first attempt decides what is sold and records that in the cart, so a
/// retry places the same order under the same number, even after the cart was emptied.
/// </summary>
internal sealed class Checkout(string site, AttendeeWrite write, string requestId, ChangeClock clock)
{
    private const int MaxOrders = 1000;

    private readonly string number = Order.NumberOf(write.Id, requestId);
    private readonly RedisValue field = CartEntry.FieldOf(requestId, new(CartAction.Order, null, 0));
    private string? decidedSale;

    /// <returns>Whether there was anything to sell, and the cart's fields afterwards.</returns>
    public async Task<(bool IsPlaced, HashEntry[] Cart)> RunAsync(IDatabase database)
    {
        var fields = await database.HashGetAllAsync(write.CartKey);
        var log = CartLog.Read(fields);
        // A hedge may run at the same time, and both must sell the same.
        if (log.SoldBy(requestId) is { } recorded)
        {
            Interlocked.CompareExchange(ref decidedSale, recorded, null);
        }
        else if (log.Cart.Quantity > 0)
        {
            Interlocked.CompareExchange(ref decidedSale, Sale(log.Cart), null);
        }
        return decidedSale is null ? (false, fields) : (true, await SellAsync(database, decidedSale));
    }

    private async Task<HashEntry[]> SellAsync(IDatabase database, RedisValue sale)
    {
        var (at, order) = Read(sale);
        var batch = database.CreateBatch();
        var sold = batch.HashSetAsync(write.CartKey, field, sale, When.NotExists);
        var placed = batch.SortedSetAddAsync(ShopKeys.Orders, order.ToMember(), at);
        var trimmed = batch.SortedSetRemoveRangeByRankAsync(ShopKeys.Orders, 0, -MaxOrders - 1);
        var ordersExpiry = batch.KeyExpireAsync(ShopKeys.Orders, ShopKeys.Life);
        var cartExpiry = batch.KeyExpireAsync(write.CartKey, ShopKeys.Life);
        var marked = WriteMarks.AddAsync(batch, write);
        var cart = batch.HashGetAllAsync(write.CartKey);
        batch.Execute();
        await Task.WhenAll(sold, placed, trimmed, ordersExpiry, cartExpiry, marked, cart);
        if (CartLog.Read(await cart).SoldBy(requestId) is { } first && first != sale)
        {
            // The same request came twice at once. The other one recorded its sale first, so its order counts.
            var (decidedAt, theirs) = Read(first);
            await Task.WhenAll(
                theirs == order ? Task.CompletedTask : database.SortedSetRemoveAsync(ShopKeys.Orders, order.ToMember()),
                database.SortedSetAddAsync(ShopKeys.Orders, theirs.ToMember(), decidedAt));
        }
        return await cart;
    }

    private string Sale(Cart cart)
    {
        FormattableString sale = $"{clock.Next()}|{string.Join(',', cart.Lines.Select(line => $"{line.Product.Id}:{line.Quantity}"))}";
        return FormattableString.Invariant(sale);
    }

    private (long At, Order Order) Read(RedisValue sale)
    {
        var entry = CartEntry.Read(new(field, sale), 0)
            ?? throw new InvalidOperationException($"{field} of {write.CartKey} is not an order: {sale}");
        Span<int> quantities = stackalloc int[Catalog.Catalogue.Products.Length];
        CartLines.Apply(entry.Lines.Span, 1, quantities);
        var cart = CartLines.Cart(quantities);
        return (entry.At, new(number, site, cart.Quantity, cart.Total));
    }
}
