using DemoApp.Redis;
using StackExchange.Redis;

namespace DemoApp.Features.Shop;

/// <summary>Sends a page's kinds of writes to a key that it deletes at once, so that no page waits for their code to compile.</summary>
internal static class WarmUpWrites
{
    public static Task SendAsync(TestdbSite site, CancellationToken cancellationToken) => site.CallAsync(
        async (database, _) =>
        {
            RedisKey key = $"shop:check:{Guid.NewGuid():N}";
            await Task.WhenAll(
                database.SortedSetAddAsync(key, "a", 1, SortedSetWhen.GreaterThan), database.KeyExpireAsync(key, ShopKeys.Life));
            return await database.KeyDeleteAsync(key);
        },
        cancellationToken);
}
