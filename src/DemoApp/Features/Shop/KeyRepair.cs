using DemoApp.Redis;
using DemoApp.Redis.Connections;
using DemoApp.Redis.Probing;
using StackExchange.Redis;

namespace DemoApp.Features.Shop;

/// <summary>
/// Finds and deletes the keys with which somebody has broken the lab's shop. It connects by itself, because the site's breaker is open
/// while writes fail. Each method returns null if the site's local database does not answer.
/// </summary>
internal sealed class KeyRepair(TestdbSites sites, TestdbOptions options, TimeProvider time, ILogger<KeyRepair> logger)
{
    private const int BatchSize = 500;

    /// <summary>Finds the shop's keys that hold a value of another type.</summary>
    public Task<string[]?> FindBrokenAsync(string site, CancellationToken ct) => UseAsync<string[]?>(site, FindBrokenAsync, ct);

    public Task<string[]?> DeleteBrokenAsync(string site, CancellationToken ct) => UseAsync<string[]?>(
        site,
        async database =>
        {
            var broken = await FindBrokenAsync(database);
            await Task.WhenAll(broken!.Select(key => database.KeyDeleteAsync(key)));
            return broken;
        },
        ct);

    /// <summary>Returns whether the attendees' data takes less memory than this.</summary>
    public Task<bool?> IsShopDataSmallerAsync(string site, long bytes, CancellationToken ct) => UseAsync<bool?>(
        site,
        async database =>
        {
            var used = 0L;
            await foreach (var keys in Scan(database).Where(IsShopData).Chunk(BatchSize).WithCancellation(ct))
            {
                var sizes = await Task.WhenAll(keys.Select(key => database.ExecuteAsync("MEMORY", "USAGE", key)));
                used += sizes.Sum(size => (long?)size ?? 0);
            }
            return used < bytes;
        },
        ct);

    /// <returns>The number of deleted keys.</returns>
    public Task<long?> DeleteOthersAsync(string site, CancellationToken ct) => UseAsync<long?>(
        site,
        async database =>
        {
            var deleted = 0L;
            await foreach (var keys in Scan(database).Where(key => !IsShopData(key)).Chunk(BatchSize).WithCancellation(ct))
            {
                deleted += (await Task.WhenAll(keys.Select(key => database.KeyDeleteAsync(key)))).Count(existed => existed);
            }
            return deleted;
        },
        ct);

    private static async Task<string[]?> FindBrokenAsync(IDatabase database)
    {
        List<string> broken = [];
        await foreach (var keys in Scan(database, ShopKeys.All).Select(key => key.ToString()).Chunk(BatchSize))
        {
            var types = await Task.WhenAll(keys.Select(key => database.KeyTypeAsync(key)));
            broken.AddRange(keys.Where((key, index) => types[index] != RedisType.None && !MayHaveType(key, types[index])));
        }
        return [.. broken.Order(StringComparer.Ordinal)];
    }

    private static bool MayHaveType(string key, RedisType type)
    {
        if (!IsShopData(key))
        {
            // The probe's key works only while it does not exist. Any other key is not the shop's.
            return key != CommandProbes.Key;
        }
        return type == (ShopKeys.IsCart(key) ? RedisType.Hash : RedisType.SortedSet);
    }

    private static bool IsShopData(RedisKey key) => key == ShopKeys.Visits || ShopKeys.IsAttendeeData(key.ToString());

    private static IAsyncEnumerable<RedisKey> Scan(IDatabase database, string pattern = "*") =>
        database.Multiplexer.GetServers()[0].KeysAsync(pattern: pattern, pageSize: BatchSize);

    private async Task<T?> UseAsync<T>(string site, Func<IDatabase, Task<T>> use, CancellationToken ct)
    {
        await using var connection = new TestdbConnection(sites.Find(site)!.Config.Access, 1, options, time, logger);
        try
        {
            return await connection.ReplaceAsync(ct) is null ? await use(connection.Database!).WaitAsync(ct) : default;
        }
        catch (Exception e) when (e is RedisException or TimeoutException)
        {
            return default;
        }
    }
}
