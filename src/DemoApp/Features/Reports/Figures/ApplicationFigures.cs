using System.Collections.Immutable;
using DemoApp.Features.Applications;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Figures;

/// <summary>Chooses the applications that belong in a report.</summary>
internal static class ApplicationFigures
{
    /// <summary>Later reconnects and failbacks are left out. With their defaults, failover clients take up to three minutes.</summary>
    private static readonly TimeSpan FollowUpWindow = TimeSpan.FromMinutes(4);

    /// <summary>Returns the applications that had an outage or a failover in the given period, with only those.</summary>
    public static ImmutableArray<ApplicationView> Of(IEnumerable<ApplicationStatus> known, DateTimeOffset from, DateTimeOffset until)
    {
        var during = known.Select(one => one with
        {
            Outage = one.Outage is { Site: var outage } && Overlaps(outage.BeganAt, outage.EndedAt) ? one.Outage : null,
            Failover = one.Failover is { } failover && Overlaps(failover.MovedAt, failover.ReturnedAt) ? failover : null,
        });
        return [.. during.Where(one => one.Outage is not null || one.Failover is not null).Select(ApplicationView.Of)];

        bool Overlaps(DateTimeOffset begin, DateTimeOffset? end) => begin <= until && !(end <= from);
    }

    /// <summary>
    /// Updates a finished report with applications that reconnected or failed back after it. Returns null if nothing changed or it is late.
    /// </summary>
    public static Report? Follow(Report ended, IEnumerable<ApplicationStatus> known, DateTimeOffset now)
    {
        if (ended.EndedAt is not { } end || now - end > FollowUpWindow)
        {
            return null;
        }
        var later = Of(known, ended.BeganAt, end);
        // A new outage belongs to the next run's report.
        var isOver = !later.IsEmpty && later.All(one => one.Outage is not { EndedAt: null })
            && ended.Applications.All(one => one.Outage is null || later.Any(next => next.Site == one.Site && next.Outage is not null));
        return isOver && !later.Select(Outcome).SequenceEqual(ended.Applications.Select(Outcome))
            ? ended with { Applications = later } : null;
    }

    /// <summary>Selects the fields to compare, leaving out those that change with every poll.</summary>
    private static (string, string, double?, ApplicationOutageView?, string?, ApplicationFailover?, bool) Outcome(ApplicationView one) =>
        (one.Site, one.Name, one.BackAfterSeconds, one.Outage, one.Finding, one.Failover, one.CommandsPerSecond is null);
}
