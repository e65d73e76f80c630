using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Orders;
using DemoApp.Features.Shop.Writes;
using DemoApp.Platform.Errors;
using DemoApp.Redis;
using StackExchange.Redis;
using Order = DemoApp.Features.Shop.Orders.Order;

namespace DemoApp.Features.Shop;

/// <summary>
/// The shop's Redis commands. A request sends its commands in one batch, which is one round trip. The pipeline may run a batch again, so
/// every value that is written is decided outside of it (README.md). Failures pass through to FailuresMiddleware.
/// </summary>
internal sealed class ShopStore(AttendeeWrites writes, CartMaintenance maintenance, TimeProvider time)
{
    private readonly VisitCounter visits = new();

    /// <summary>Reads everything that the page shows, and counts the visit.</summary>
    /// <param name="write">Null for a caller without a cookie, who has no cart and no writes.</param>
    public async Task<ShopState> VisitAsync(TestdbSite site, AttendeeWrite? write, bool isCounted, CancellationToken cancellationToken)
    {
        if (write is { HasOlderMarks: true })
        {
            write.HasOlderMarks = !await site.CallAsync((database, _) => LegacyMarks.MoveAsync(database, write), cancellationToken);
        }

        // The first attempt counts the visit. So a retry writes the same total, and a request that the breaker rejects counts nothing.
        var total = isCounted ? new Lazy<SortedSetEntry>(() => visits.Increment(site.Config.Name)) : null;
        var (page, request) = await site.CallWithFactsAsync(
            (database, route) => ReadPageAsync(database, route, total?.Value, write), isOrder: false, cancellationToken);

        var log = CartLog.Read(page.Cart);
        var orders = write is null ? page.Orders : OrderList.WithoutCancelled(page.Orders, write.Id, log);
        var state = new ShopState(VisitCounter.Sum(page.Visits), Order.Latest(orders), page.Route, page.Elapsed) { Request = request };
        if (write is null)
        {
            return state;
        }
        write.History.AddView(write.Number);
        maintenance.AfterRead(site, write, log);
        return state with
        {
            Cart = log.Cart,
            CartVersion = log.Version,
            Writes = writes.Report(write, page.Route, page.Marks, log.EarliestTime),
            CancelledOrders = [.. log.Cancellations.Select(request => Order.NumberOf(write.Id, request))],
            News = CartOutcome.FindRecent(log, write.Id, time.GetUtcNow()),
        };
    }

    /// <summary>Changes the cart.</summary>
    /// <param name="needsCart">A plain form does not need it, because it redirects to the page.</param>
    /// <returns>The cart after the change, which is null if it was not read, and what happened to the request.</returns>
    /// <exception cref="BadHttpRequestException">429: the cart has too many changes that cannot be compacted yet.</exception>
    public async Task<(Cart? Cart, RequestFacts Request)> ChangeAsync(
        TestdbSite site, AttendeeWrite write, CartChange change, string requestId, bool needsCart, CancellationToken cancellationToken)
    {
        maintenance.BeforeChange(site, write);
        var at = write.Session.NextTime(time.GetUtcNow());
        var field = CartEntry.ForChange(requestId, change, at);
        var (fields, request) = await site.CallWithFactsAsync(
            (database, _) => WriteChangeAsync(database, write, field, needsCart), isOrder: false, cancellationToken);
        write.History.AddChange(new(write.Number, at));
        if (!needsCart)
        {
            return (null, request);
        }
        var log = CartLog.Read(fields);
        maintenance.AfterRead(site, write, log);
        return (log.Cart, request);
    }

    /// <summary>Sends a page's kinds of writes to a key that it deletes at once.</summary>
    public static Task TryWritesAsync(TestdbSite site, CancellationToken cancellationToken) => site.CallAsync(
        async (database, _) =>
        {
            RedisKey key = $"shop:check:{site.Config.Name}";
            await Task.WhenAll(
                database.SortedSetAddAsync(key, "a", 1, SortedSetWhen.GreaterThan), database.KeyExpireAsync(key, ShopKeys.Life));
            return await database.KeyDeleteAsync(key);
        },
        cancellationToken);

    private async Task<PageReply> ReadPageAsync(IDatabase database, TestdbRoute route, SortedSetEntry? total, AttendeeWrite? write)
    {
        var started = time.GetTimestamp();
        var batch = database.CreateBatch();
        var counted = Task.CompletedTask;
        if (total is { } visit)
        {
            // GT keeps the larger score, so a total that arrives late or twice never lowers the count.
            counted = Task.WhenAll(
                batch.SortedSetAddAsync(ShopKeys.Visits, visit.Element, visit.Score, SortedSetWhen.GreaterThan),
                batch.KeyExpireAsync(ShopKeys.Visits, ShopKeys.Life));
        }
        var totals = batch.SortedSetRangeByRankWithScoresAsync(ShopKeys.Visits);
        var orders = batch.SortedSetRangeByRankAsync(ShopKeys.Orders, 0, Order.Read - 1, StackExchange.Redis.Order.Descending);
        var marked = Task.CompletedTask;
        var marks = Task.FromResult<long[]>([]);
        var cart = Task.FromResult<HashEntry[]>([]);
        if (write is not null)
        {
            marked = WriteMarks.AddAsync(batch, write);
            // The cart is read after the marks, so it has every change whose mark was counted.
            marks = WriteMarks.CountAsync(batch, write.Id, write.Claims);
            cart = batch.HashGetAllAsync(write.CartKey);
        }
        batch.Execute();

        await Task.WhenAll(counted, totals, orders, marked, marks, cart);
        return new(await totals, await orders, await cart, await marks, route, time.GetElapsedTime(started));
    }

    private static async Task<HashEntry[]> WriteChangeAsync(IDatabase database, AttendeeWrite write, HashEntry field, bool readsCart)
    {
        var batch = database.CreateBatch();
        // The field is named after the request, and the cart counts each request once.
        var changed = batch.HashSetAsync(write.CartKey, field.Name, field.Value, When.NotExists);
        var expiry = batch.KeyExpireAsync(write.CartKey, ShopKeys.Life);
        var marked = WriteMarks.AddAsync(batch, write);
        var cart = readsCart ? batch.HashGetAllAsync(write.CartKey) : Task.FromResult<HashEntry[]>([]);
        batch.Execute();

        await Task.WhenAll(changed, expiry, marked, cart);
        return await cart;
    }

    /// <param name="Marks">For each site, how many of the attendee's writes the database has.</param>
    private sealed record PageReply(
        SortedSetEntry[] Visits, RedisValue[] Orders, HashEntry[] Cart, long[] Marks, TestdbRoute Route, TimeSpan Elapsed);
}
