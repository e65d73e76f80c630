using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Serialization;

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
        var (notHere, late, lost, uncounted) = (0L, 0L, 0L, 0L);
        foreach (var entries in ledgers.SelectMany(ledger => ledger.Entries).GroupBy(entry => entry.Key))
        {
            var acknowledged = entries.Sum(entry => entry.Acknowledged);
            var claimed = entries.MaxBy(entry => (entry.Issued, -entry.Missing)).Missing;
            var missing = Math.Min(claimed, acknowledged);
            uncounted += Math.Max(0, claimed - missing - entries.Sum(entry => entry.FromFrame));
            var gone = Math.Min(entries.Max(entry => entry.Lost), missing);
            lost += gone;
            notHere += missing - gone;
            late += Math.Min(entries.Max(entry => entry.Late), acknowledged);
        }
        return new(ledgers.Sum(ledger => ledger.Acknowledged), notHere, late, lost) { Uncounted = uncounted };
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
internal readonly record struct LedgerEntry(string Key, long Acknowledged, long Issued, long Missing, long Lost, long Late)
{
    /// <inheritdoc cref="Acknowledgements.FromFrame"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public long FromFrame { get; init; }
}
