using System.Collections.Immutable;
using System.Globalization;
using DemoApp.Features.Live;
using DemoApp.Redis.Applications;

namespace DemoApp.Features.Reports.Documents;

/// <summary>How the applications that use testdb came through a run, the same in every format.</summary>
internal static class ReportApplications
{
    public const string Title = "Applications at testdb";
    private const string NotKnown = "not known";

    /// <summary>An application that is back later than this after the run stays told of as not back.</summary>
    private static readonly TimeSpan Latest = TimeSpan.FromMinutes(2);

    public static readonly ImmutableArray<string> Head =
        ["application", "back after testdb", "longest wait", "unanswered", "errors", "connections", "commands/s", "cluster"];

    /// <summary>Those that met an outage of their testdb between two times.</summary>
    public static ImmutableArray<ApplicationView> Of(IEnumerable<ApplicationStatus> known, DateTimeOffset from, DateTimeOffset until) =>
    [
        .. known.Where(one => one.Outage?.Site is { } outage && outage.BeganAt <= until && (outage.EndedAt is null || outage.EndedAt > from))
            .Select(ApplicationView.Of),
    ];

    /// <summary>
    /// The record of a run that has ended, with what was learnt of its applications since: some are back long after testdb. Null: nothing new,
    /// or it is too late.
    /// </summary>
    public static Report? Follow(Report ended, IEnumerable<ApplicationStatus> known, DateTimeOffset now)
    {
        if (ended.EndedAt is not { } end || now - end > Latest)
        {
            return null;
        }
        var later = Of(known, ended.BeganAt, end);
        // What fails again meanwhile is told by the next run.
        var isOver = !later.IsEmpty && later.All(one => one.Outage is { EndedAt: not null });
        return isOver && !later.Select(Fate).SequenceEqual(ended.Applications.Select(Fate)) ? ended with { Applications = later } : null;
    }

    /// <summary>Our own page alone has figures enough; beside others it is what they are compared with.</summary>
    public static bool AreWorthATable(Report report) => report.Applications.Any(one => !one.IsOwn);

    public static IEnumerable<string[]> Rows(Report report) => Compared(report).Select(one => (string[])
    [
        one.Name, one.BackAfterSeconds is { } back ? ReportWords.Duration(back) : "not yet",
        one.Outage?.LongestWaitSeconds is { } wait ? ReportWords.Duration(wait) : NotKnown, Told(one.Outage?.Unanswered), Told(one.Outage?.Errors),
        $"{one.Connections}", one.CommandsPerSecond is { } rate ? rate.ToString("0.#", CultureInfo.InvariantCulture) : "", one.Site,
    ]);

    /// <summary>What made the difference, by application.</summary>
    public static IEnumerable<(string Name, string Finding)> Findings(Report report) =>
        Compared(report).Where(one => one.Finding is not null).DistinctBy(one => (one.Name, one.Finding)).Select(one => (one.Name, one.Finding!));

    /// <summary>By cluster, our own page first; where there is only that, it is compared with nobody.</summary>
    private static IEnumerable<ApplicationView> Compared(Report report) => report.Applications.GroupBy(one => one.Site)
        .Where(site => site.Any(one => !one.IsOwn)).SelectMany(site => site.OrderByDescending(one => one.IsOwn));

    /// <summary>Without what changes all the time.</summary>
    private static (string, string, double?, ApplicationOutageView?, string?) Fate(ApplicationView one) =>
        (one.Site, one.Name, one.BackAfterSeconds, one.Outage, one.Finding);

    private static string Told(int? count) => count is { } known ? known.ToString(CultureInfo.InvariantCulture) : NotKnown;
}
