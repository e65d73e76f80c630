using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace DemoApp.Features.Audience;

/// <summary>What one replica knows of the attendees' writes.</summary>
/// <param name="Acknowledged">How many it has answered with success.</param>
internal sealed record WriteLedger(long Acknowledged, ImmutableArray<LedgerEntry> Entries)
{
    /// <summary>Keeps a shared ledger within a ConfigMap.</summary>
    private const int MaxShared = 1000;

    public static WriteLedger Empty { get; } = new(0, []);

    /// <summary>
    /// Every replica that serves an attendee sees the same missing writes, so they count once, as the latest request found them. No more
    /// count than were acknowledged, because a cookie can claim anything.
    /// </summary>
    public static WriteCounts Count(params IReadOnlyCollection<WriteLedger> ledgers)
    {
        var (notHere, late, lost) = (0L, 0L, 0L);
        foreach (var entries in ledgers.SelectMany(ledger => ledger.Entries).GroupBy(entry => entry.Key))
        {
            var acknowledged = entries.Sum(entry => entry.Acknowledged);
            var missing = Math.Min(entries.MaxBy(entry => (entry.Issued, -entry.Missing)).Missing, acknowledged);
            var gone = Math.Min(entries.Max(entry => entry.Lost), missing);
            lost += gone;
            notHere += missing - gone;
            late += Math.Min(entries.Max(entry => entry.Late), acknowledged);
        }
        return new(ledgers.Sum(ledger => ledger.Acknowledged), notHere, late, lost);
    }

    /// <summary>Hashes the keys, because an attendee's id opens their cart.</summary>
    public WriteLedger ToShared() => this with
    {
        Entries =
        [
            .. Entries.OrderByDescending(entry => (entry.Missing, entry.Late)).Take(MaxShared)
                .Select(entry => entry with { Key = Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(entry.Key)), 0, 6) }),
        ],
    };
}

/// <summary>One attendee's writes at one site. <see cref="WriteRecord"/> describes the counts.</summary>
internal readonly record struct LedgerEntry(string Key, long Acknowledged, long Issued, long Missing, long Lost, long Late);
