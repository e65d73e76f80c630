namespace DemoApp.Features.Audience;

/// <summary>What one replica tells the others about its attendees.</summary>
internal sealed record AudienceShare(IReadOnlyList<OutcomeGroup> Outcomes, WriteLedger Writes)
{
    /// <summary>Keeps the share within a ConfigMap.</summary>
    private const int MaxAttendees = 2000;

    public static AudienceShare Empty { get; } = new([], WriteLedger.Empty);

    public static AudienceShare Create(IEnumerable<(string Key, AttendeeOutcome Last)> attendees, WriteLedger writes)
    {
        var groups =
            from attendee in attendees.OrderByDescending(attendee => attendee.Last.At).Take(MaxAttendees)
            group attendee by (attendee.Last.Site, attendee.Last.Outcome) into alike
            let times = alike.DistinctBy(attendee => attendee.Key).ToDictionary(attendee => attendee.Key, attendee => attendee.Last.At)
            select new OutcomeGroup(alike.Key.Site, alike.Key.Outcome, times);
        return new([.. groups], writes.ToShared());
    }

    public IEnumerable<(string Key, AttendeeOutcome Last)> ListAttendees() =>
        from alike in Outcomes
        from attendee in alike.Times
        select (attendee.Key, new AttendeeOutcome(alike.Outcome, alike.Site, attendee.Value));
}

/// <summary>The attendees whose last request had the same outcome at the same site.</summary>
/// <param name="Times">The time of that request, by the attendee's key.</param>
internal sealed record OutcomeGroup(string Site, Outcome Outcome, IReadOnlyDictionary<string, DateTimeOffset> Times);
