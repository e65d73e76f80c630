using DemoApp.Features.Shop.Carts;
using DemoApp.Features.Shop.Orders;
using DemoApp.Features.Shop.Writes;
using DemoApp.Redis;
using StackExchange.Redis;
using Order = DemoApp.Features.Shop.Orders.Order;

namespace DemoApp.Features.Shop;

/// <summary>
/// The shop's Redis commands. A request sends its commands in one batch, which is one round trip. The pipeline may run a batch again, so
/// every value that is written is decided outside of it (docs/writes.md). Failures pass through to FailuresMiddleware.
/// </summary>
internal sealed partial class ShopStore(AttendeeWrites writes, TimeProvider time, ILogger<ShopStore> logger)
{
    /// <summary>A form post reads the cart only this often, to compact it for callers who never load the page.</summary>
    private const int WritesPerCartRead = 16;

    private readonly VisitCounter visits = new();
    private readonly ChangeClock clock = new(time);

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
        var page = await site.CallAsync((database, route) => ReadPageAsync(database, route, total?.Value, write), cancellationToken);

        var state = new ShopState(VisitCounter.Sum(page.Visits), Order.Latest(page.Orders), page.Route, page.Elapsed);
        if (write is null)
        {
            return state;
        }
        var log = ReadCart(site, write, page.Cart);
        return state with
        {
            Cart = log.Cart,
            Writes = writes.Report(write, page.Route, page.Marks),
            News = RecentCartChange.Of(log, write.Id, time.GetUtcNow()),
        };
    }

    /// <summary>Changes the cart.</summary>
    /// <param name="needsCart">A form post does not need it, because it redirects to the page.</param>
    /// <returns>The cart after the change, or null if it was not read.</returns>
    public async Task<Cart?> ChangeAsync(
        TestdbSite site, AttendeeWrite write, CartChange change, string requestId, bool needsCart, CancellationToken cancellationToken)
    {
        var entry = new HashEntry(CartEntry.FieldOf(requestId, change), clock.Next());
        var readsCart = needsCart || write.Passes(WritesPerCartRead);
        var fields = await site.CallAsync((database, _) => WriteChangeAsync(database, write, entry, readsCart), cancellationToken);
        return readsCart ? ReadCart(site, write, fields).Cart : null;
    }

    /// <summary>Orders what is in the cart. Returns false if it is empty.</summary>
    public async Task<bool> OrderAsync(TestdbSite site, AttendeeWrite write, string requestId, CancellationToken cancellationToken)
    {
        var checkout = new Checkout(site.Config.Name, write, requestId, clock);
        var (isPlaced, fields) = await site.CallAsync((database, _) => checkout.RunAsync(database), isOrder: true, cancellationToken);
        ReadCart(site, write, fields);
        return isPlaced;
    }

    private async Task<PageReply> ReadPageAsync(IDatabase database, TestdbRoute route, SortedSetEntry? total, AttendeeWrite? write)
    {
        var started = time.GetTimestamp();
        var batch = database.CreateBatch();
        var counted = Task.CompletedTask;
        if (total is { } visit)
        {
            // GT keeps the larger score, so a total that arrives late or twice never lowers the count.
            counted = batch.SortedSetAddAsync(ShopKeys.Visits, visit.Element, visit.Score, SortedSetWhen.GreaterThan);
        }
        var totals = batch.SortedSetRangeByRankWithScoresAsync(ShopKeys.Visits);
        var orders = batch.SortedSetRangeByRankAsync(ShopKeys.Orders, 0, Order.Read - 1, StackExchange.Redis.Order.Descending);
        var marked = Task.CompletedTask;
        var marks = Task.FromResult<long[]>([]);
        var cart = Task.FromResult<HashEntry[]>([]);
        if (write is not null)
        {
            marked = WriteMarks.AddAsync(batch, write);
            marks = WriteMarks.CountAsync(batch, write);
            cart = batch.HashGetAllAsync(write.CartKey);
        }
        batch.Execute();

        await Task.WhenAll(counted, totals, orders, marked, marks, cart);
        return new(await totals, await orders, await cart, await marks, route, time.GetElapsedTime(started));
    }

    private static async Task<HashEntry[]> WriteChangeAsync(IDatabase database, AttendeeWrite write, HashEntry entry, bool readsCart)
    {
        var batch = database.CreateBatch();
        // The field is named after the request, so a repeated request finds it there and changes nothing.
        var changed = batch.HashSetAsync(write.CartKey, entry.Name, entry.Value, When.NotExists);
        var expiry = write.KeepCart ? batch.KeyExpireAsync(write.CartKey, ShopKeys.Life) : Task.CompletedTask;
        var marked = WriteMarks.AddAsync(batch, write);
        var cart = readsCart ? batch.HashGetAllAsync(write.CartKey) : Task.FromResult<HashEntry[]>([]);
        batch.Execute();

        await Task.WhenAll(changed, expiry, marked, cart);
        return await cart;
    }

    /// <summary>Parses the cart, and compacts it in the background if it has become long.</summary>
    private CartLog ReadCart(TestdbSite site, AttendeeWrite write, HashEntry[] fields)
    {
        var log = CartLog.Read(fields);
        if (log.IsLong && write.Attendee.BeginShortening())
        {
            _ = CompactAsync(site, write, log.Fold());
        }
        return log;
    }

    private async Task CompactAsync(TestdbSite site, AttendeeWrite write, CartFold fold)
    {
        try
        {
            // This is no batch: a full database would reject the HSET but run the HDEL, and the cart would lose those changes.
            await site.CallAsync(
                async (database, _) =>
                {
                    await database.HashSetAsync(write.CartKey, fold.Field, fold.Lines);
                    return await database.HashDeleteAsync(write.CartKey, fold.Gone);
                },
                CancellationToken.None);
        }
        catch (Exception error)
        {
            Log.NotCompacted(logger, error);
        }
        finally
        {
            write.Attendee.EndShortening();
        }
    }

    /// <param name="Marks">For each site, how many of the attendee's writes the database has.</param>
    private sealed record PageReply(
        SortedSetEntry[] Visits, RedisValue[] Orders, HashEntry[] Cart, long[] Marks, TestdbRoute Route, TimeSpan Elapsed);

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Debug, Message = "A cart was not compacted; its next read tries again")]
        public static partial void NotCompacted(ILogger logger, Exception error);
    }
}
