using DemoApp.Features.Audience;
using StackExchange.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>
/// Marks under the keys of version 1, which may lie on another shard than the cart. They are copied when their attendee comes, and expire
/// by themselves.
/// </summary>
internal static class LegacyMarks
{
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
        SortedSetEntry[] missing = [.. marks[0].Except(marks[1]).Select(mark => new SortedSetEntry(mark, (double)mark))];
        if (missing.Length > 0)
        {
            await Task.WhenAll(database.SortedSetAddAsync(newer, missing), database.KeyExpireAsync(newer, ShopKeys.Life));
        }
        return marks[0].Union(marks[1]).Count() == range.Count;
    }
}
