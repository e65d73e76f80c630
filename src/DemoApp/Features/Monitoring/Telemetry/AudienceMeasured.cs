using System.Diagnostics.Metrics;
using DemoApp.Features.Audience;
using DemoApp.Platform.Telemetry;
using static DemoApp.Platform.Telemetry.Observed;

namespace DemoApp.Features.Monitoring.Telemetry;

/// <summary>What the attendees of this replica got last, and what became of their writes.</summary>
internal sealed class AudienceMeasured(AudienceView audience) : IMeasured
{
    public void AddTo(Meter meter)
    {
        meter.Gauge("demoapp.audience.attendees", null, "Attendees, by the site and the outcome of their last request.",
            () => audience.Current.Sites.SelectMany(site => Outcomes(site.Outcomes), (site, each) =>
                Of(each.Count, Site(site.Site), Label("outcome", each.Outcome))));
        meter.Gauge(
            "demoapp.audience.writes", null, "Acknowledged writes: here, not_here or lost; those that came late are also counted as here.",
            () => Writes(audience.Current.Writes).Select(each => Of(each.Count, Label("state", each.State))));
    }

    private static IEnumerable<(string Outcome, int Count)> Outcomes(OutcomeCounts counts) =>
        [("ok", counts.Ok), ("not_reachable", counts.Refused), ("no_answer", counts.Silent), ("other", counts.Other)];

    private static IEnumerable<(string State, long Count)> Writes(WriteCounts writes) =>
        [("here", writes.Here), ("not_here", writes.NotHere), ("late", writes.Late), ("lost", writes.Lost)];
}
