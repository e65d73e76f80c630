using System.Collections.Immutable;

namespace DemoApp.Features.Audience;

/// <summary>Counts the roster when asked; nothing is kept, so nothing can be stale.</summary>
internal sealed class AudienceView(AttendeeRoster roster, TimeProvider time)
{
    public AudienceSnapshot Current
    {
        get
        {
            var attendees = roster.All();
            var all = default(OutcomeCounts);
            var sites = new SortedDictionary<string, OutcomeCounts>(StringComparer.Ordinal);
            foreach (var attendee in attendees)
            {
                if (attendee.Last is { } last)
                {
                    all = all.With(last.Outcome);
                    sites[last.Site] = sites.GetValueOrDefault(last.Site).With(last.Outcome);
                }
            }
            // The shop in the console's frame has no outcome, because nobody in the room holds it.
            var inRoom = attendees.Count(attendee => attendee.Last is not null);
            return new(time.GetUtcNow(), inRoom, all, [.. sites.Select(site => new SiteOutcomes(site.Key, site.Value))],
                WriteLedger.Count(Ledger));
        }
    }

    public WriteLedger Ledger => new(roster.Acknowledged, [.. roster.All().SelectMany(Entries)]);

    /// <summary>How many replicas are known to serve the room. This view has only the attendees of one.</summary>
    public int Replicas { get; set; } = 1;

    /// <summary>Counts the writes that were looked for since then, each once.</summary>
    public long CountChecked(DateTimeOffset since) => roster.All().Sum(attendee => attendee.Records
        .Where(record => record.CheckedAt >= since).GroupBy(record => record.MadeAt).Sum(site => site.Max(record => record.Writes)));

    /// <summary>The last outcomes, newest first: a tile each on the wall.</summary>
    public ImmutableArray<AttendeeOutcome> Latest() =>
        [.. roster.All().Select(attendee => attendee.Last).OfType<AttendeeOutcome>().OrderByDescending(last => last.At)];

    /// <summary>A write is looked for in several databases. That of its own site decides, if it was asked.</summary>
    private static IEnumerable<LedgerEntry> Entries(Attendee attendee) =>
        from record in attendee.Records
        group record by record.MadeAt into site
        let deciding = site.FirstOrDefault(record => record.Own && record.SeenAt == site.Key) ?? site.MinBy(record => record.Missing)
        let acknowledged = attendee.Acknowledged(site.Key)
        select new LedgerEntry(
            $"{attendee.Id} {site.Key}", acknowledged.Count, deciding.Issued, deciding.Missing, deciding.Lost,
            site.Max(record => record.Late))
        {
            FromFrame = acknowledged.FromFrame,
        };
}
