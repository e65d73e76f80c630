using System.Collections.Concurrent;
using DemoApp.Features.Shop.Carts;
using DemoApp.Platform.Background;
using DemoApp.Platform.Errors;
using DemoApp.Redis;
using DemoApp.Redis.Routes;
using Polly.RateLimiting;
using StackExchange.Redis;

namespace DemoApp.Features.Shop.Orders;

/// <summary>
/// In the background, compares the orders that pages show with their carts. Replication cancels an order without any request of its owner,
/// who may never return.
/// </summary>
internal sealed partial class OrderListAudit(TimeProvider time, ILogger<OrderListAudit> logger)
{
    private const int MaxCarts = 100;

    /// <summary>A repair moves older orders to the top, which may need one too.</summary>
    private const int MaxRounds = 20;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    private readonly ErrorBoundary boundary = new(logger);

    /// <summary>The timestamp from which each site's next audit is due. It is <see cref="long.MaxValue"/> while one runs.</summary>
    private readonly ConcurrentDictionary<string, long> dueAt = new();

    public void StartIfDue(TestdbSite site)
    {
        var due = dueAt.GetOrAdd(site.Config.Name, long.MinValue);
        if (time.GetTimestamp() >= due && dueAt.TryUpdate(site.Config.Name, long.MaxValue, due))
        {
            _ = boundary.RunAsync("the audit of the latest orders", () => RunAsync(site), CancellationToken.None);
        }
    }

    private async Task RunAsync(TestdbSite site)
    {
        try
        {
            var hasRepaired = true;
            for (var round = 0; hasRepaired && round < MaxRounds; round++)
            {
                hasRepaired = await AuditAsync(site);
            }
        }
        catch (Exception error) when (error is OutageException or RateLimiterRejectedException || ConnectionPool.IsCommandFailure(error))
        {
            Log.Failed(logger, error);
        }
        finally
        {
            dueAt[site.Config.Name] = time.GetTimestamp() + (long)(Interval.TotalSeconds * time.TimestampFrequency);
        }
    }

    /// <summary>Each round trip is a call of its own, so that the audit meets the timeout wherever a page does.</summary>
    /// <returns>Whether the list needed a repair.</returns>
    private static async Task<bool> AuditAsync(TestdbSite site)
    {
        var top = await CallAsync(database => database.SortedSetRangeByRankWithScoresAsync(
            ShopKeys.Orders, 0, PageReply.MaxOrders - 1, StackExchange.Redis.Order.Descending));
        var since = top.Length < PageReply.MaxOrders ? 0 : top[^1].Score;
        var ids = await CallAsync(database => database.SortedSetRangeByScoreAsync(ShopKeys.OrderCarts, since, take: MaxCarts));
        var carts = await CallAsync(database => Task.WhenAll(ids.Select(id => database.HashGetAllAsync(ShopKeys.Cart(id.ToString())))));

        RedisValue[] members = [.. top.Select(order => order.Element)];
        var outdated = ids.Zip(carts, (id, fields) => (Id: id.ToString(), Log: CartLog.Read(fields)))
            .Where(cart => OrderList.Disagrees(members, since, cart.Id, cart.Log)).ToArray();
        return outdated.Length > 0 && await CallAsync(async database =>
        {
            await Task.WhenAll(outdated.Select(cart => OrderList.RepairAsync(database, cart.Id, cart.Log)));
            return true;
        });

        Task<T> CallAsync<T>(Func<IDatabase, Task<T>> commands) where T : notnull =>
            site.CallAsync((database, _) => commands(database), CancellationToken.None);
    }

    private static partial class Log
    {
        [LoggerMessage(Level = LogLevel.Debug, Message = "The audit of the latest orders failed; a later page starts it again")]
        public static partial void Failed(ILogger logger, Exception error);
    }
}
