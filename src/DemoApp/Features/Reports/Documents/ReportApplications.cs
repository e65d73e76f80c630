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

    public static readonly ImmutableArray<string> Head =
        ["application", "reconnected after", "longest wait", "unanswered", "errors", "connections", "commands/s", "cluster"];

    public static readonly ImmutableArray<string> FailoverHead = ["application", "from", "to", "failed over, UTC", "failed back, UTC"];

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

    private static string FormatCount(int? count) => count is { } known ? known.ToString(CultureInfo.InvariantCulture) : NotKnown;
}
