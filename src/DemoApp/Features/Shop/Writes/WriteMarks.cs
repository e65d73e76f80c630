using DemoApp.Features.Audience;
using StackExchange.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>A mark is the number of a write, stored after it in the same batch. A database that has the mark also has the write.</summary>
internal static class WriteMarks
{
    /// <summary>The most that a trim leaves, and what arrives until the next one.</summary>
    public const int MaxStored = Kept + (Claim.Window / 2);

    /// <summary>Failed writes may have left marks too, so more are kept than a page looks for.</summary>
    private const int Kept = 2 * Claim.Window;

    public static Task AddAsync(IBatch batch, AttendeeWrite write)
    {
        var key = ShopKeys.Writes(write.Id, write.Site);
        return Task.WhenAll(batch.SortedSetAddAsync(key, write.Number, write.Number), batch.KeyExpireAsync(key, ShopKeys.Life));
    }

    /// <summary>Returns, for each claim, how many of its latest writes have a mark in the database.</summary>
    public static Task<long[]> CountAsync(IBatch batch, string id, Claim[] claims) =>
        Task.WhenAll(claims.Select(claim => CountAsync(batch, id, claim)));

    /// <summary>Removes the oldest marks.</summary>
    public static Task TrimAsync(IBatch batch, string id, Claim[] claims) => Task.WhenAll(
        claims.Where(claim => claim.Issued > Kept)
            .Select(claim => batch.SortedSetRemoveRangeByRankAsync(ShopKeys.Writes(id, claim.Site), 0, -Kept - 1)));

    /// <summary>Returns the marks of each claim's site.</summary>
    public static Task<RedisValue[][]> ReadAsync(IBatch batch, string id, Claim[] claims) =>
        Task.WhenAll(claims.Select(claim => batch.SortedSetRangeByRankAsync(ShopKeys.Writes(id, claim.Site))));

    /// <summary>Returns the numbers of the claim's latest writes that are not among the marks.</summary>
    public static IEnumerable<long> FindMissing(Claim claim, RedisValue[] marks) =>
        claim.Latest.SelectMany(range => Enumerable.Sequence(range.First, range.Last, 1)).Except(marks.Select(mark => (long)mark));

    private static Task<long> CountAsync(IBatch batch, string id, Claim claim)
    {
        var key = ShopKeys.Writes(id, claim.Site);
        if (claim.Latest is [var only])
        {
            return batch.SortedSetLengthAsync(key, only.First, only.Last);
        }
        return SumAsync(claim.Latest.Select(range => batch.SortedSetLengthAsync(key, range.First, range.Last)));
    }

    private static async Task<long> SumAsync(IEnumerable<Task<long>> counts) => (await Task.WhenAll(counts)).Sum();
}
