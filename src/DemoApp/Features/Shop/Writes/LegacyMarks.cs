using DemoApp.Features.Audience;
using StackExchange.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>
/// Marks under the keys of version 1, which may lie on another shard than the cart. They are copied when their attendee comes, and expire
/// by themselves. While both versions run, each finds the marks of the other.
/// </summary>
internal static class LegacyMarks
{
    /// <summary>Also stores the mark of a new write under the old key, for replicas of version 1. Fire and forget.</summary>
    public static void Mark(IDatabaseAsync database, AttendeeWrite write)
    {
        var key = ShopKeys.OlderWrites(write.Id, write.Site);
        database.SortedSetAddAsync(key, write.Number, write.Number, flags: CommandFlags.FireAndForget);
        database.KeyExpireAsync(key, ShopKeys.Life, flags: CommandFlags.FireAndForget);
    }

    /// <summary>Is idempotent. Returns false while marks may still arrive from another site; the caller then repeats it.</summary>
    public static async Task<bool> MoveAsync(IDatabase database, AttendeeWrite write)
    {
        var moves = from claim in write.Claims from range in claim.Latest select MoveAsync(database, write.Id, claim.Site, range);
        return (await Task.WhenAll(moves)).All(isComplete => isComplete);
    }

    private static async Task<bool> MoveAsync(IDatabase database, string id, string site, NumberRange range)
    {
        var (older, newer) = (ShopKeys.OlderWrites(id, site), ShopKeys.Writes(id, site));
        var marks = await Task.WhenAll(
            database.SortedSetRangeByScoreAsync(older, range.First, range.Last),
            database.SortedSetRangeByScoreAsync(newer, range.First, range.Last));
        await Task.WhenAll(AddAsync(newer, marks[0].Except(marks[1])), AddAsync(older, marks[1].Except(marks[0])));
        return marks[0].Union(marks[1]).Count() == range.Count;

        async Task AddAsync(RedisKey key, IEnumerable<RedisValue> missing)
        {
            SortedSetEntry[] added = [.. missing.Select(mark => new SortedSetEntry(mark, (double)mark))];
            if (added.Length > 0)
            {
                await Task.WhenAll(database.SortedSetAddAsync(key, added), database.KeyExpireAsync(key, ShopKeys.Life));
            }
        }
    }
}
