using System.Collections.Immutable;

namespace DemoApp.Features.Audience;

/// <summary>The audience at one moment.</summary>
/// <param name="Attendees">Remembered now.</param>
/// <param name="Outcomes">Of every attendee's last request.</param>
/// <param name="Sites">The same by the site of that request.</param>
internal sealed record AudienceSnapshot(
    DateTimeOffset At, int Attendees, OutcomeCounts Outcomes, ImmutableArray<SiteOutcomes> Sites, WriteCounts Writes)
{
    /// <summary>Each attendee's last outcome, newest first. The wall has a tile for each.</summary>
    public ImmutableArray<AttendeeOutcome> Latest { get; init; } = [];
}

/// <param name="Ok">How many attendees got the shop.</param>
/// <param name="Refused">How many got 500.</param>
/// <param name="Silent">How many got 504.</param>
/// <param name="Other">How many got another error.</param>
internal readonly record struct OutcomeCounts(int Ok, int Refused, int Silent, int Other)
{
    public static OutcomeCounts From(IEnumerable<AttendeeOutcome> outcomes) =>
        outcomes.Aggregate(default(OutcomeCounts), (counts, last) => counts.With(last.Outcome));

    public OutcomeCounts With(Outcome outcome) => outcome switch
    {
        Outcome.Ok => this with { Ok = Ok + 1 },
        Outcome.Refused => this with { Refused = Refused + 1 },
        Outcome.Silent => this with { Silent = Silent + 1 },
        _ => this with { Other = Other + 1 },
    };
}

/// <param name="Site">The shop's cluster.</param>
/// <param name="Outcomes">What the attendees got whose last request went there.</param>
internal sealed record SiteOutcomes(string Site, OutcomeCounts Outcomes);

/// <param name="Acknowledged">How many writes were answered with success.</param>
/// <param name="NotHere">Missing at the last look, and not counted as lost. Looked for in the database of their own site where that was
/// asked.</param>
/// <param name="Late">Were missing at a look and came, wherever that was seen most.</param>
/// <param name="Lost">Missing in the database of their own site for longer than the setting <c>Audience:LostAfter</c>.</param>
internal readonly record struct WriteCounts(long Acknowledged, long NotHere, long Late, long Lost)
{
    /// <summary>The acknowledged writes that are neither missing nor lost.</summary>
    public long Here => Math.Max(0, Acknowledged - NotHere - Lost);

    /// <summary>Further writes that are missing according to cookies. A process that has gone may have acknowledged them.</summary>
    internal long Uncounted { get; init; }
}
