using StackExchange.Redis;

namespace DemoApp.Features.Shop.Writes;

/// <summary>A mark is the number of a write, stored after it in the same batch. A database that has the mark also has the write.</summary>
internal static class WriteMarks
{
    /// <summary>Adds the write's mark. Now and then it also renews the expiry and removes old marks.</summary>
    public static Task AddAsync(IBatch batch, AttendeeWrite write)
    {
        var marked = batch.SortedSetAddAsync(write.MarksKey, write.Number, write.Number);
        if (write.MarksForOlder)
        {
            LegacyMarks.Mark(batch, write.Id, write.Claims[write.Here]);
        }
        if (!write.KeepMarks && !write.Passes(Claim.Window / 2))
        {
            return marked;
        }
        var expiry = batch.KeyExpireAsync(write.MarksKey, ShopKeys.Life);
        var trimmed = batch.SortedSetRemoveRangeByScoreAsync(write.MarksKey, double.NegativeInfinity, write.Number - (2 * Claim.Window));
        return Task.WhenAll(marked, expiry, trimmed);
    }

    /// <summary>Counts the marks that the database has for each of the attendee's claims.</summary>
    public static Task<long[]> CountAsync(IBatch batch, AttendeeWrite write) =>
        Task.WhenAll(write.Claims.Select(claim => CountAsync(batch, write.Id, claim)));

    private static Task<long> CountAsync(IBatch batch, string id, Claim claim) =>
        claim.Last == 0 ? Task.FromResult(0L) : batch.SortedSetLengthAsync(ShopKeys.Writes(id, claim.Site), claim.First, claim.Last);
}
