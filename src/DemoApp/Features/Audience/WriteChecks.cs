namespace DemoApp.Features.Audience;

/// <summary>How many of the attendees' writes were looked for.</summary>
/// <param name="ByKey">The part of the total for each key of a <see cref="LedgerEntry"/>. A shared copy may lack some keys.</param>
internal sealed record WriteChecks(long Total, IReadOnlyDictionary<string, long> ByKey)
{
    public static WriteChecks None { get; } = new(0, new Dictionary<string, long>());

    /// <summary>Each check covers the attendee's earlier writes too, so only the largest one of each attendee counts.</summary>
    public static WriteChecks Merge(params IReadOnlyCollection<WriteChecks> parts)
    {
        var byKey = parts.SelectMany(part => part.ByKey).ToLookup(check => check.Key, check => check.Value);
        var repeated = byKey.Sum(counts => counts.Sum() - counts.Max());
        return new(parts.Sum(part => part.Total) - repeated, byKey.ToDictionary(counts => counts.Key, counts => counts.Max()));
    }

    public WriteChecks ToShared() =>
        this with { ByKey = ByKey.OrderByDescending(check => check.Value).Take(WriteLedger.MaxShared).ToDictionary() };
}
