using StackExchange.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>
/// Marks under the keys of version 1, which may lie on another shard than the cart. They are copied when their attendee comes, and expire
/// by themselves. While both versions run, each finds the marks of the other.
/// </summary>
internal static class LegacyMarks
{
    /// <summary>Also stores the mark of a new write under the old key, for replicas of version 1. Fire and forget.</summary>
    public static void Mark(IDatabaseAsync database, string id, Claim claim)
    {
        var key = ShopKeys.OlderWrites(id, claim.Site);
        database.SortedSetAddAsync(key, claim.Last, claim.Last, flags: CommandFlags.FireAndForget);
        database.KeyExpireAsync(key, ShopKeys.Life, flags: CommandFlags.FireAndForget);
    }

    /// <summary>Is idempotent. Returns false while marks may still arrive from another site; the caller then repeats it.</summary>
    public static async Task<bool> MoveAsync(IDatabase database, AttendeeWrite write)
    {
        // The write under way has no mark yet.
        var acknowledged = write.Claims.Select((claim, i) => i == write.Here ? claim with { Last = claim.Last - 1 } : claim);
        var complete = await Task.WhenAll(acknowledged.Where(claim => claim.Last > 0).Select(claim => MoveAsync(database, write.Id, claim)));
        return complete.All(each => each);
    }

    private static async Task<bool> MoveAsync(IDatabase database, string id, Claim claim)
    {
        var (older, newer) = (ShopKeys.OlderWrites(id, claim.Site), ShopKeys.Writes(id, claim.Site));
        var marks = await Task.WhenAll(
            database.SortedSetRangeByScoreAsync(older, claim.First, claim.Last),
            database.SortedSetRangeByScoreAsync(newer, claim.First, claim.Last));
        await Task.WhenAll(AddAsync(newer, marks[0].Except(marks[1])), AddAsync(older, marks[1].Except(marks[0])));
        return marks[0].Union(marks[1]).Count() == claim.Count;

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
