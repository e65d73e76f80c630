using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Applications;
using DemoApp.Features.Reports.Model;

namespace DemoApp.Features.Reports.Documents;

/// <summary>Prepares a report's section on applications, which all formats share.</summary>
internal static class ReportApplications
{
    public const string Title = "Apps connected to testdb";
    public const string FailoverTitle = "Client-side failover";
    private const string NotKnown = "unknown";

    /// <summary>Later reconnects and failbacks are left out. With their defaults, failover clients take up to three minutes.</summary>
    private static readonly TimeSpan FollowUpWindow = TimeSpan.FromMinutes(4);

    public static readonly ImmutableArray<string> Head =
        ["application", "reconnected after", "longest wait", "unanswered", "errors", "connections", "commands/s", "cluster"];

    public static readonly ImmutableArray<string> FailoverHead = ["application", "from", "to", "failed over, UTC", "failed back, UTC"];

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

    /// <summary>The table needs another application, because the shop's figures appear elsewhere in the report.</summary>
    public static bool AreWorthATable(Report report) => report.Applications.Any(one => !one.IsOwn);

    public static IEnumerable<string[]> Rows(Report report) => Compared(report).Select(one => (string[])
    [
        one.Name, one.BackAfterSeconds is { } back ? ReportWords.Duration(back) : one.Outage is null ? "no outage" : "not yet",
        one.Outage?.LongestWaitSeconds is { } wait ? ReportWords.Duration(wait) : NotKnown,
        FormatCount(one.Outage?.Unanswered), FormatCount(one.Outage?.Errors),
        $"{one.Connections}", one.CommandsPerSecond is { } rate ? rate.ToString("0.#", CultureInfo.InvariantCulture) : "", one.Site,
    ]);

    public static string[][] FailoverRows(Report report) =>
    [
        .. from one in report.Applications
           let failover = one.Failover
           where failover is not null
           let back = failover.ReturnedAt is { } at ? ReportWords.Clock(at) : "not yet"
           select new[] { one.Name, one.Site, failover.To, ReportWords.Clock(failover.MovedAt), back },
    ];

    /// <summary>Returns each application's distinct findings.</summary>
    public static IEnumerable<(string Name, string Finding)> Findings(Report report) =>
        Compared(report).Where(one => one.Finding is not null).DistinctBy(one => (one.Name, one.Finding)).Select(one => (one.Name, one.Finding!));

    /// <summary>Groups by cluster with the shop first, and omits clusters that only the shop uses.</summary>
    private static IEnumerable<ApplicationView> Compared(Report report) => report.Applications.GroupBy(one => one.Site)
        .Where(site => site.Any(one => !one.IsOwn)).SelectMany(site => site.OrderByDescending(one => one.IsOwn));

    /// <summary>Selects the fields to compare, leaving out those that change with every poll.</summary>
    private static (string, string, double?, ApplicationOutageView?, string?, ApplicationFailover?, bool) Outcome(ApplicationView one) =>
        (one.Site, one.Name, one.BackAfterSeconds, one.Outage, one.Finding, one.Failover, one.CommandsPerSecond is null);

    private static string FormatCount(int? count) => count is { } known ? known.ToString(CultureInfo.InvariantCulture) : NotKnown;
}
